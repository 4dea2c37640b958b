// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"slices"
)

// stillSurplus returns the check for one bulk delete of a batch expiry. Since the listing, a write may have
// replaced a null version, or a client may have deleted the versions that the job counts on keeping.
func stillSurplus(api ObjectLayer, listed []expireObjInfo) func(context.Context, ObjectV) error {
	read := func(ctx context.Context, key ObjectInfo, id string) (version ObjectInfo, exists bool, err error) {
		version, err = api.GetObjectInfo(ctx, key.Bucket, key.Name, ObjectOptions{VersionID: cmp.Or(id, nullVersionID), NoLock: true, NoAuditLog: true})
		switch {
		case !version.VersionPurgeStatus.Empty():
			return version, false, nil
		case err == nil || version.DeleteMarker:
			return version, true, nil
		case isMissing(err):
			return version, false, nil
		}
		return version, false, err
	}
	checkedKeys := map[string]bool{}
	return func(ctx context.Context, doomed ObjectV) error {
		at := slices.IndexFunc(listed, func(one expireObjInfo) bool {
			return encodeDirObject(one.Name) == doomed.ObjectName && one.VersionID == doomed.VersionID
		})
		if at < 0 {
			return errInvalidArgument
		}
		surplus := listed[at]
		if !checkedKeys[surplus.Name] {
			for _, id := range surplus.retained {
				if _, exists, err := read(ctx, surplus.ObjectInfo, id); !exists {
					return cmp.Or[error](err, PreConditionFailed{})
				}
			}
			checkedKeys[surplus.Name] = true
		}
		stored, exists, err := read(ctx, surplus.ObjectInfo, surplus.VersionID)
		if exists && !stored.ModTime.Equal(surplus.ModTime) {
			return PreConditionFailed{}
		}
		return err
	}
}
