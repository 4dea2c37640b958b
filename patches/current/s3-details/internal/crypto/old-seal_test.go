// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package crypto

import (
	"bytes"
	"crypto/sha256"
	"testing"

	"github.com/minio/sio"
)

func TestKeyOfDARE1IsUnsealed(t *testing.T) {
	outer, want := bytes.Repeat([]byte{1}, 32), ObjectKey{2, 3, 4}
	sealed := SealedKey{Algorithm: InsecureSealAlgorithm}
	sealing := sha256.Sum256(append(outer[:32:32], sealed.IV[:]...))
	var text bytes.Buffer
	if _, err := sio.Encrypt(&text, bytes.NewReader(want[:]), sio.Config{MinVersion: sio.Version10, MaxVersion: sio.Version10, Key: sealing[:]}); err != nil {
		t.Fatal(err)
	}
	copy(sealed.Key[:], text.Bytes())
	var got ObjectKey
	if err := got.Unseal(outer, sealed, "SSE-C", "bucket", "key"); err != nil || got != want {
		t.Errorf("got %x, %v", got, err)
	}
}
