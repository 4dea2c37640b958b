// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// startOver prepares the report of a job that is resumed. The job lists all keys again, because the key that it
// has finished last says nothing about smaller ones: its prefixes have any order, and its workers run in parallel.
// revisits says whether it meets the finished keys again.
func (ri *batchJobInfo) startOver(revisits bool) {
	ri.mu.Lock()
	defer ri.mu.Unlock()
	ri.ObjectsFailed, ri.DeleteMarkersFailed, ri.BytesFailed = 0, 0, 0
	if revisits {
		ri.Objects, ri.DeleteMarkers, ri.BytesTransferred = 0, 0, 0
	}
}
