// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"fmt"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio/internal/auth"
)

// healDisabledAccount disables a user or service account on the other sites.
func (c *SiteReplicationSys) healDisabledAccount(ctx context.Context, creds auth.Credentials) {
	item := madmin.SRIAMItem{
		Type: madmin.SRIAMItemIAMUser,
		IAMUser: &madmin.SRIAMUser{
			AccessKey: creds.AccessKey,
			UserReq:   &madmin.AddOrUpdateUserReq{Status: madmin.AccountDisabled},
		},
	}
	if creds.IsServiceAccount() {
		item = madmin.SRIAMItem{
			Type: madmin.SRIAMItemSvcAcc,
			SvcAccChange: &madmin.SRSvcAccChange{
				Update: &madmin.SRSvcAccUpdate{AccessKey: creds.AccessKey, Status: auth.AccountOff},
			},
		}
	}
	if err := c.IAMChangeHook(ctx, item); err != nil {
		replLogOnceIf(ctx,
			fmt.Errorf("unable to disable %s on the other sites: %w", creds.AccessKey, err),
			"heal-user-"+creds.AccessKey)
	}
}
