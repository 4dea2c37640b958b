// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// What an admin request may do with one bucket, or learn about it.

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio/internal/auth"
	"github.com/minio/minio/internal/logger"
	"github.com/minio/pkg/v3/policy"
)

type adminScopeKey struct{}

// scopedTo tells validateAdminReq which bucket or key the handler will use.
func scopedTo(ctx context.Context, name string) context.Context {
	return context.WithValue(ctx, adminScopeKey{}, name)
}

func adminScope(ctx context.Context) string {
	name, _ := ctx.Value(adminScopeKey{}).(string)
	return name
}

// keyOrDefault is the key whose status a request asks for.
func keyOrDefault(r *http.Request) string {
	if GlobalKMS == nil {
		return r.Form.Get("key-id")
	}
	return cmp.Or(r.Form.Get("key-id"), GlobalKMS.DefaultKey)
}

// exportedTargets leaves out the secret keys, unless the caller may also export those of the accounts.
func exportedTargets(ctx context.Context, r *http.Request, stored *madmin.BucketTargets) *madmin.BucketTargets {
	caller := logger.GetReqInfo(ctx)
	if globalIAMSys.IsAllowed(argsOf(r, caller.Cred, caller.Owner, policy.ExportIAMAction, "", "")) {
		return stored
	}
	targets := slices.Clone(stored.Targets)
	for i, target := range targets {
		if target.Credentials != nil {
			targets[i].Credentials = &madmin.Credentials{AccessKey: target.Credentials.AccessKey}
		}
	}
	return &madmin.BucketTargets{Targets: targets}
}

// hideUnpermitted removes from an account's view of a bucket what its own request would not get.
func hideUnpermitted(r *http.Request, cred auth.Credentials, owner bool, bucket *madmin.BucketAccessInfo) {
	args := argsOf(r, cred, owner, policy.GetBucketQuotaAdminAction, "", "")
	args.AdminScope = bucket.Name
	details := bucket.Details
	if (details.Quota != nil && *details.Quota != madmin.BucketQuota{}) && !globalIAMSys.IsAllowed(args) {
		details.Quota = &madmin.BucketQuota{}
	}
	may := func(action policy.Action) bool {
		args.Action, args.BucketName = action, bucket.Name
		return globalIAMSys.IsAllowed(args)
	}
	if bucket.PrefixUsage != nil && !may(policy.ListBucketAction) {
		bucket.PrefixUsage = nil
	}
	if details.Tagging != nil && !may(policy.GetBucketTaggingAction) {
		details.Tagging = nil
	}
	if (details.Versioning || details.VersioningSuspended) && !may(policy.GetBucketVersioningAction) {
		details.Versioning, details.VersioningSuspended = false, false
	}
	details.Replication = details.Replication && may(policy.GetReplicationConfigurationAction)
	details.Locking = details.Locking && may(policy.GetBucketObjectLockConfigurationAction)
}
