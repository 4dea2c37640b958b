// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package kms

// A static key can be replaced. The keys before it follow on lines of their own, and only decrypt.
// All have one name, because buckets, policies and stored objects refer to it.

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
)

type keyRing struct {
	secretKey
	previous []secretKey
}

// Decrypt finds the key by trying each: the ciphertext is authenticated, and has no key version.
func (r keyRing) Decrypt(ctx context.Context, req *DecryptRequest) ([]byte, error) {
	for _, key := range append([]secretKey{r.secretKey}, r.previous...) {
		attempt := *req
		attempt.Ciphertext = slices.Clone(req.Ciphertext) // Parsing an old format overwrites it.
		if plaintext, err := key.Decrypt(ctx, &attempt); !errors.Is(err, ErrDecrypt) {
			return plaintext, err
		}
	}
	return nil, ErrDecrypt
}

// parseKeyRing reads the current key, and any previous ones. A line without a colon continues a key.
func parseKeyRing(text string) (*KMS, error) {
	var entries []string
	for line := range strings.Lines(text) {
		if len(entries) == 0 || strings.Contains(line, ":") {
			entries = append(entries, "")
		}
		entries[len(entries)-1] += line
	}
	if len(entries) < 2 {
		return ParseSecretKey(text)
	}
	current, err := ParseSecretKey(entries[0])
	if err != nil {
		return nil, err
	}
	ring := keyRing{secretKey: current.conn.(secretKey)}
	for i, entry := range entries[1:] {
		previous, err := ParseSecretKey(entry)
		if err == nil && previous.DefaultKey != current.DefaultKey {
			err = errors.New("it must have the name of the first key")
		}
		if err != nil {
			return nil, fmt.Errorf("kms: static key number %d: %w", i+2, err)
		}
		ring.previous = append(ring.previous, previous.conn.(secretKey))
	}
	current.conn = ring
	return current, nil
}

// CurrentKey returns a KMS that lacks the previous keys, or nil if there are none.
func (k *KMS) CurrentKey() *KMS {
	ring, has := k.conn.(keyRing)
	if !has {
		return nil
	}
	current, _ := NewBuiltin(ring.keyID, ring.key)
	return current
}
