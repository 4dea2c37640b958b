// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"

	"github.com/minio/minio/internal/logger"
	"github.com/minio/pkg/v3/policy"
)

// metadataCheck says whether a listing may show a key's tags or metadata.
// The caller has authenticated the request, so only the policies are asked for each key.
func metadataCheck(ctx context.Context, r *http.Request, bucket string) metaCheckFn {
	reqInfo := logger.GetReqInfo(ctx)
	return func(name, tags string, action policy.Action) APIErrorCode {
		if tags != "" {
			return authorizeWithTags(ctx, r, ObjectInfo{Bucket: bucket, Name: name, UserTags: tags}, action)
		}
		reqInfo.BucketName, reqInfo.ObjectName = bucket, name
		return authorizeRequest(ctx, r, action)
	}
}
