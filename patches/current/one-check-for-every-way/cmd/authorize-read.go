// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"

	"github.com/minio/minio/internal/logger"
	"github.com/minio/pkg/v3/policy"
)

// admitRead authenticates a request that is about to open an object, and refuses it if the object's tags cannot allow it.
// The handler then calls authorizeWithTags for the version that it has opened.
func admitRead(ctx context.Context, r *http.Request, store ObjectLayer, bucket, object, versionID string, actions ...policy.Action) APIErrorCode {
	info := logger.GetReqInfo(ctx)
	info.BucketName, info.ObjectName = bucket, object
	if code := authenticateRequest(ctx, r, actions[0]); code != ErrNone {
		return code
	}
	code := authorizeWithTags(ctx, r, ObjectInfo{Bucket: bucket, Name: object}, actions...)
	if code != ErrAccessDenied {
		return code
	}
	stored, err := store.GetObjectInfo(ctx, bucket, object, ObjectOptions{VersionID: versionID, NoAuditLog: true})
	if err != nil || stored.UserTags == "" {
		return code
	}
	return authorizeWithTags(ctx, r, stored, actions...)
}

// mayReadTags says whether the response to an authorized GET or HEAD may have the object's tags.
// Replication compares them, and its permission has been checked.
func mayReadTags(ctx context.Context, r *http.Request, version ObjectInfo) bool {
	return replicates(r, policy.GetObjectAction) || authorizeWithTags(ctx, r, version, policy.GetObjectTaggingAction) == ErrNone
}

// mayList says whether the caller of an authenticated request for an object may learn that it is missing.
func mayList(ctx context.Context, r *http.Request) bool {
	info := logger.GetReqInfo(ctx)
	// A grant on the objects alone has always been enough.
	return authorizeWithTags(ctx, r, ObjectInfo{Bucket: info.BucketName}, policy.ListBucketAction) == ErrNone || authorizeRequest(ctx, r, policy.ListBucketAction) == ErrNone
}
