// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"strings"

	"github.com/minio/minio/internal/logger"
	"github.com/minio/pkg/v3/policy"
)

// mayDeleteBelow says whether the caller may delete all that a forced delete of a folder removes.
// For a whole bucket, s3:ForceDeleteBucket has granted it, so that only a Deny counts.
func mayDeleteBelow(ctx context.Context, r *http.Request, bucket, folder string) bool {
	caller := logger.GetReqInfo(ctx)
	args := argsOf(r, caller.Cred, caller.Owner, policy.DeleteObjectAction, bucket, strings.TrimSuffix(folder, SlashSeparator)+"/*")
	args.Below, args.DenyOnly = true, folder == ""
	allowed := func() bool {
		if caller.Cred.AccessKey == "" {
			return !deniedByBucket(args) && (args.DenyOnly || allowsAnonymousBelow(args))
		}
		return globalIAMSys.IsAllowed(args)
	}
	if !allowed() {
		return false
	}
	args.Action = policy.DeleteObjectVersionAction
	return !globalBucketVersioningSys.Enabled(bucket) && !globalBucketVersioningSys.Suspended(bucket) || allowed()
}

func allowsAnonymousBelow(args policy.Args) bool {
	var public policy.Policy
	if stored, err := globalPolicySys.Get(args.BucketName); err == nil {
		for _, one := range stored.Statements {
			if one.Effect == policy.Allow && one.Principal.Match("") {
				public.Statements = append(public.Statements, withoutPrincipal(one))
			}
		}
	}
	return public.IsAllowed(args)
}
