// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"net/http"

	"github.com/minio/minio/internal/logger"
	"github.com/minio/pkg/v3/policy"
)

// metadataCheck says whether a listing may show a key's tags or metadata.
// The caller has authenticated the request, so only the policies are asked for each key.
func metadataCheck(ctx context.Context, r *http.Request, bucket string) metaCheckFn {
	reqInfo := logger.GetReqInfo(ctx)
	ofVersions := r.Form.Has("versions")
	return func(object ObjectInfo, action policy.Action) APIErrorCode {
		reqInfo.BucketName, reqInfo.ObjectName = bucket, object.Name
		return authorizeRequest(ctx, withValues(r, func(values conditionValues) {
			values.addStoredTags(object.UserTags)
			if ofVersions {
				values["versionid"][0] = cmp.Or(object.VersionID, nullVersionID)
			}
		}), action)
	}
}

// listedMetadata hides a lock as a HEAD request does.
func listedMetadata(object ObjectInfo, check metaCheckFn) map[string]string {
	return cleanReservedKeys(withPermittedLock(object.UserDefined, func(action policy.Action) APIErrorCode { return check(object, action) }))
}
