// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"maps"
	"slices"
	"testing"

	"github.com/minio/pkg/v3/policy"
)

func TestLockPermissionsAreCheckedOnlyForLockedObjects(t *testing.T) {
	retained := map[string]string{"x-amz-object-lock-mode": "GOVERNANCE", "x-amz-object-lock-retain-until-date": "2100-01-01T00:00:00.000Z"}
	held := map[string]string{"x-amz-object-lock-legal-hold": "ON"}
	for _, one := range []struct {
		metadata map[string]string
		checked  []policy.Action
	}{{nil, nil}, {retained, []policy.Action{policy.GetObjectRetentionAction}}, {held, []policy.Action{policy.GetObjectLegalHoldAction}}} {
		for code, shown := range map[APIErrorCode]map[string]string{ErrNone: one.metadata, ErrAccessDenied: nil} {
			var checked []policy.Action
			got := withPermittedLock(one.metadata, func(action policy.Action) APIErrorCode {
				checked = append(checked, action)
				return code
			})
			if !maps.Equal(got, shown) || !slices.Equal(checked, one.checked) {
				t.Errorf("%v with %v: shows %v after checking %v", one.metadata, code, got, checked)
			}
		}
	}
}
