// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// Requests that clients send beside their real work.

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

// checkObjectACLRequest also accepts the permission for the object. Its ACL is a constant, which s3cmd copies.
func checkObjectACLRequest(ctx context.Context, r *http.Request, onBucket, onObject policy.Action, bucket, object string) APIErrorCode {
	code := checkRequestAuthType(ctx, r, onBucket, bucket, "")
	if code == ErrAccessDenied && getRequestAuthType(r) != authTypeAnonymous {
		return checkRequestAuthType(ctx, r, onObject, bucket, object)
	}
	return code
}

// offerNoUpload answers an account that may not list uploads, and looks for one to resume before it
// writes a key. minio-js gives up on a 403. The empty list reveals nothing.
func offerNoUpload(ctx context.Context, w http.ResponseWriter, r *http.Request, bucket string) bool {
	key := r.Form.Get("prefix")
	if !IsValidObjectName(key) || checkRequestAuthType(ctx, r, policy.PutObjectAction, bucket, key) != ErrNone {
		return false
	}
	writeSuccessResponseXML(w, encodeResponse(generateListMultipartUploadsResponse(bucket, ListMultipartsInfo{Prefix: key, MaxUploads: maxUploadsList}, "")))
	return true
}

// failedCondition names the header, by which s3fs tells that a key exists.
func failedCondition(header string) APIError {
	failure := errorCodes.ToAPIErr(ErrPreconditionFailed)
	failure.Condition = header
	return failure
}

func pageOfBuckets(buckets []BucketInfo, query url.Values) ListBucketsResponse {
	prefix, next := query.Get("prefix"), ""
	buckets = slices.DeleteFunc(slices.Clone(buckets), func(bucket BucketInfo) bool {
		return !strings.HasPrefix(bucket.Name, prefix) || bucket.Name <= query.Get("continuation-token")
	})
	slices.SortFunc(buckets, func(a, b BucketInfo) int { return cmp.Compare(a.Name, b.Name) })
	if most, _ := strconv.Atoi(query.Get("max-buckets")); most > 0 && most < len(buckets) {
		buckets, next = buckets[:most], buckets[most-1].Name
	}
	page := generateListBucketsResponse(buckets)
	page.Prefix, page.ContinuationToken = prefix, next
	return page
}

func setChecksumTypeOfPart(w http.ResponseWriter, r *http.Request, object ObjectInfo, part int) {
	if part > 0 {
		if whole, _ := object.decryptChecksums(0, r.Header); whole[xhttp.AmzChecksumType] != "" {
			w.Header().Set(xhttp.AmzChecksumType, whole[xhttp.AmzChecksumType])
		}
	}
}
