// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/minio/madmin-go/v3"
)

func TestListedTiersHaveNoSecret(t *testing.T) {
	const secret = "not for listings"
	tiers := NewTierConfigMgr()
	tiers.Tiers = map[string]madmin.TierConfig{
		"S3":        {Type: madmin.S3, S3: &madmin.TierS3{SecretKey: secret}},
		"MINIO":     {Type: madmin.MinIO, MinIO: &madmin.TierMinIO{SecretKey: secret}},
		"GCS":       {Type: madmin.GCS, GCS: &madmin.TierGCS{Creds: secret}},
		"KEY":       {Type: madmin.Azure, Azure: &madmin.TierAzure{AccountKey: secret}},
		"PRINCIPAL": {Type: madmin.Azure, Azure: &madmin.TierAzure{SPAuth: madmin.ServicePrincipalAuth{ClientSecret: secret}}},
	}
	if listed, err := json.Marshal(tiers.ListTiers()); err != nil || strings.Contains(string(listed), secret) {
		t.Errorf("got %s, %v", listed, err)
	}
	if tiers.Tiers["PRINCIPAL"].Azure.SPAuth.ClientSecret != secret {
		t.Error("the listing has changed the stored secret")
	}
}
