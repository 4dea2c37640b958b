// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"net/http"

	"github.com/minio/minio/internal/auth"
	"github.com/minio/pkg/v3/policy"
)

// mayRunBatchJob says whether the caller could do to the local objects what the job does.
func mayRunBatchJob(r *http.Request, cred auth.Credentials, job *BatchJobRequest) bool {
	allowed := true
	require := func(bucket string, prefixes []string, actions ...policy.Action) {
		if len(prefixes) == 0 {
			prefixes = []string{""}
		}
		for _, prefix := range prefixes {
			for _, action := range actions {
				allowed = allowed && globalIAMSys.IsAllowed(policy.Args{
					AccountName: cred.AccessKey, Groups: cred.Groups, Claims: cred.Claims, IsOwner: cred.AccessKey == globalActiveCred.AccessKey,
					Action: action, BucketName: bucket, ObjectName: prefix + "*", Below: true, ConditionValues: getConditionValues(r, "", cred),
				})
			}
		}
	}
	if expire := job.Expire; expire != nil {
		require(expire.Bucket, expire.Prefix, policy.DeleteObjectAction, policy.DeleteObjectVersionAction)
	}
	if rotate := job.KeyRotate; rotate != nil {
		require(rotate.Bucket, []string{rotate.Prefix}, policy.PutObjectAction)
	}
	if copying := job.Replicate; copying != nil && copying.RemoteToLocal() {
		require(copying.Target.Bucket, []string{pathJoin(copying.Target.Prefix, SlashSeparator)}, policy.PutObjectAction)
	} else if copying != nil {
		require(copying.Source.Bucket, copying.Source.Prefix, policy.GetObjectAction)
	}
	return allowed
}
