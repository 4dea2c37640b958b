// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// replicationStatusBeats chooses between two copies of a version that differ in nothing else that
// is voted on. It prefers the status that more drives share, then the later one.
func (fi *FileInfo) replicationStatusBeats(other *FileInfo, copies []FileInfo) bool {
	const stamp = ReservedMetadataPrefixLower + ReplicationTimestamp
	own, others := fi.Metadata[stamp], other.Metadata[stamp]
	if own == others || fi.protection() != other.protection() {
		return false
	}
	lead := 0
	for i := range copies {
		if !copies[i].ModTime.Equal(fi.ModTime) {
			continue
		}
		switch copies[i].Metadata[stamp] {
		case own:
			lead++
		case others:
			lead--
		}
	}
	return lead > 0 || lead == 0 && stampOf(fi.Metadata, ReplicationTimestamp).After(stampOf(other.Metadata, ReplicationTimestamp))
}
