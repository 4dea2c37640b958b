// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"slices"

	"github.com/minio/madmin-go/v3"
)

// healedEverywhere says whether each drive was checked, and has the version whole.
func healedEverywhere(result madmin.HealResultItem) bool {
	return !slices.ContainsFunc(result.After.Drives, func(drive madmin.HealDriveInfo) bool { return drive.State != madmin.DriveStateOk })
}

// decisiveHeal returns the pool whose result the operator must see, or -1 if no drive has the version.
func decisiveHeal(results []madmin.HealResultItem, errs []error) (pool int) {
	const absent, maybeAbsent, healed, partlyHealed, failed = 0, 1, 2, 3, 4
	unchecked := func(drive madmin.HealDriveInfo) bool {
		return drive.State != madmin.DriveStateOk && drive.State != madmin.DriveStateMissing
	}
	ranks := make([]int, len(errs))
	for i, err := range errs {
		switch {
		case err == nil && healedEverywhere(results[i]):
			ranks[i] = healed
		case err == nil:
			ranks[i] = partlyHealed
		case !isErrObjectNotFound(err) && !isErrVersionNotFound(err):
			ranks[i] = failed
		case slices.ContainsFunc(results[i].After.Drives, unchecked):
			ranks[i] = maybeAbsent
		}
	}
	if slices.Max(ranks) == absent {
		return -1
	}
	return slices.Index(ranks, slices.Max(ranks))
}
