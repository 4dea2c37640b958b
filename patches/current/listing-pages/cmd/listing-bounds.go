// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"strings"
	"unicode/utf8"
)

// A listing only compares keys with its prefix and marker, so these need not be valid keys.
// The walk begins in the directory before the prefix's last slash, which startsKeys has checked.

// isListingBound says whether a parameter is such a prefix or marker.
func isListingBound(r *http.Request, name string) bool {
	if r.Method != http.MethodGet || name != "prefix" && name != "marker" && name != "start-after" && name != "key-marker" {
		return false
	}
	bucket, object := request2BucketObjectName(r)
	return bucket != "" && object == "" && !isMinioReservedBucket(bucket)
}

func isListingText(prefix string) bool {
	return utf8.ValidString(prefix) && !strings.ContainsRune(prefix, 0)
}

// startsKeys says whether a key can begin with the prefix, as "a/.b" does with "a/.".
func startsKeys(prefix string) bool { return IsValidObjectPrefix(prefix + "x") }

// checkListingPrefix is checkListObjsArgs for a prefix whose last segment may go on.
func checkListingPrefix(ctx context.Context, bucket, prefix string) error {
	if startsKeys(prefix) {
		prefix = ""
	}
	return checkListObjsArgs(ctx, bucket, prefix, "")
}

// listNothing gives the error of a listing that no key can match.
func (z *erasureServerPools) listNothing(ctx context.Context, bucket, prefix string) error {
	if !isListingText(prefix) {
		return ObjectNameInvalid{Bucket: bucket, Object: prefix}
	}
	err := checkListObjsArgs(ctx, bucket, "", "")
	if err == nil {
		_, err = z.GetBucketInfo(ctx, bucket, BucketOptions{})
	}
	return err
}

// literalMarker protects a key that ends like the markers that the server issues: parseMarker removes only one suffix.
func literalMarker(key string) string {
	if strings.HasSuffix(key, "]") {
		return key + "[minio_cache:" + markerTagVersion + "]"
	}
	return key
}
