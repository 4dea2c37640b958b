// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "testing"

func TestOvertakenReadOfTheLinkSecretIsNotCached(t *testing.T) {
	var cached siteReplicatorCred
	cached.load(func() (string, error) {
		cached.Set("")
		return "old", nil
	})
	if cached.IsValid() {
		t.Error("the old secret is cached")
	}
	cached.load(func() (string, error) { return "new", nil })
	if cached.secretKey != "new" {
		t.Errorf("%q is cached", cached.secretKey)
	}
}
