// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package hash

import (
	"encoding/binary"
	"testing"
)

func TestStoredPartCountIsNotBelieved(t *testing.T) {
	for _, parts := range []uint64{2, 1 << 40, 1 << 61, 1 << 62, 1<<64 - 1} {
		stored := binary.AppendUvarint(nil, uint64(ChecksumCRC32|ChecksumMultipart|ChecksumIncludesMultipart))
		stored = binary.AppendUvarint(append(stored, 1, 2, 3, 4), parts)
		if sums, _ := ReadCheckSums(stored, 2); sums != nil || ReadPartCheckSums(stored) != nil {
			t.Errorf("%d parts without their checksums are read", parts)
		}
	}
}
