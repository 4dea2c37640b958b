// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"github.com/dustin/go-humanize"
	"github.com/minio/zipindex"
)

const (
	maxZipFiles = 1_000_000
	// maxStoredZipIndex limits the index in an object's metadata, which every listing reads.
	maxStoredZipIndex = 4 * humanize.MiByte
)

// readZipDirectory is zipindex.ReadDir, which reserves memory for the number of files that a ZIP64
// end record states, before it has seen one. So each record that a locator points to is checked.
func readZipDirectory(tail []byte, size int64) (zipindex.Files, error) {
	const offsetInLocator, countInRecord = 8, 32
	start := uint64(size) - uint64(len(tail))
	for rest := tail; ; rest = rest[1:] {
		at := bytes.Index(rest, []byte("PK\x06\x07"))
		if at < 0 || len(rest) < at+offsetInLocator+8 {
			return zipindex.ReadDir(tail, size, nil)
		}
		rest = rest[at:]
		record := tail[min(binary.LittleEndian.Uint64(rest[offsetInLocator:])-start, uint64(len(tail))):]
		if len(record) >= countInRecord+8 && bytes.HasPrefix(record, []byte("PK\x06\x06")) &&
			binary.LittleEndian.Uint64(record[countInRecord:]) > maxZipFiles {
			return nil, fmt.Errorf("the ZIP archive has more than %d files: %w", maxZipFiles, errDataTooLarge)
		}
	}
}
