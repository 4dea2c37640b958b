// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package policy

import "github.com/minio/pkg/v3/policy/condition"

// ConditionKeys are the names of condition keys.
type ConditionKeys []condition.KeyName

// Remaining returns a statement's conditions on other keys. A Deny that has any on these keys does not apply.
func (keys ConditionKeys) Remaining(effect Effect, all condition.Functions) (others condition.Functions, applies bool) {
	if len(keys) == 0 {
		return all, true
	}
	others = all.Without(keys...)
	return others, effect == Allow || len(others) == len(all)
}
