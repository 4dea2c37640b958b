// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"sync"
)

// tierReloads keeps a slow reload from replacing the result of a later one.
var tierReloads sync.Mutex

// changeTiers changes a copy of the stored tiers, which no request uses until it is saved.
// So the check of a tier blocks only other changes of tiers.
func changeTiers(ctx context.Context, api ObjectLayer, change func(draft *TierConfigMgr) error) error {
	unlock, err := lockSettings(ctx, tierConfigPath)
	if err != nil {
		return err
	}
	defer unlock()
	draft, err := loadTierConfig(ctx, api)
	if errors.Is(err, errConfigNotFound) {
		draft, err = NewTierConfigMgr(), nil
	}
	if err != nil {
		return err
	}
	if err := change(draft); err != nil {
		return err
	}
	ctx = context.WithoutCancel(ctx)
	if err := draft.Save(ctx, api); err != nil {
		return err
	}
	globalNotificationSys.LoadTransitionTierConfig(ctx)
	return globalTierConfigMgr.Reload(ctx, api)
}
