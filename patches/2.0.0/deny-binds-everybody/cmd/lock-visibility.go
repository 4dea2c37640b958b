// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/pkg/v3/policy"
)

// withPermittedLock hides a retention or a legal hold that the client may not read. It checks a permission only for what the object has.
func withPermittedLock(metadata map[string]string, authorize func(policy.Action) APIErrorCode) map[string]string {
	hideRetention := !objectlock.GetObjectRetentionMeta(metadata).Mode.Valid() || authorize(policy.GetObjectRetentionAction) != ErrNone
	hideHold := !objectlock.GetObjectLegalHoldMeta(metadata).Status.Valid() || authorize(policy.GetObjectLegalHoldAction) != ErrNone
	return objectlock.FilterObjectLockMetadata(metadata, hideRetention, hideHold)
}
