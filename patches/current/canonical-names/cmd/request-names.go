// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"net/http"
	"strings"

	"github.com/google/uuid"
	"github.com/minio/minio-go/v7/pkg/s3utils"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/mux"
)

// isBucketName says whether a client may mean this bucket. Paths, and the server's own volumes, are no buckets.
func isBucketName(name string) bool {
	return s3utils.CheckValidBucketName(name) == nil
}

// isPathElement says whether an ID stays directly inside the directory that it is joined to.
func isPathElement(id string) bool {
	return IsValidObjectName(id) && !strings.Contains(id, SlashSeparator)
}

// isStoredFolderName says whether a key is the name under which the drives keep another key: "a__XLDIR__" for "a/".
func isStoredFolderName(key string) bool {
	return HasSuffix(key, globalDirSuffix)
}

// checkNewKey refuses a write that would replace a folder object. A move between pools may use the stored name.
func checkNewKey(bucket, key string, opts ObjectOptions) error {
	if isStoredFolderName(key) && !opts.DataMovement {
		return ObjectNameInvalid{Bucket: bucket, Object: key}
	}
	return nil
}

// parseIssuedUUID takes only the spelling that the server returns. Policies and inline data compare version IDs
// as text, and the drives take zeros for the null version.
func parseIssuedUUID(id string) (uuid.UUID, error) {
	parsed, err := uuid.Parse(id)
	if err == nil && (parsed == uuid.Nil || parsed.String() != id) {
		return uuid.Nil, errInvalidArgument
	}
	return parsed, err
}

// checkNames applies to the bucket and key of a URL, and to those of a copy source.
func checkNames(bucket, key string) APIErrorCode {
	switch {
	case isMinioMetaBucketName(bucket):
		return ErrAllAccessDisabled
	case isStoredFolderName(key):
		return ErrInvalidObjectName
	}
	return ErrNone
}

// rejectOddNames checks the names that the router gives to an S3 handler. The generic check exempts browsers.
func rejectOddNames(handler http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		code := checkNames(mux.Vars(r)["bucket"], requestedKey(r))
		if code == ErrNone && hasSpaceBE(r.Form.Get(xhttp.VersionID)) {
			code = ErrInvalidVersionID
		}
		if code != ErrNone && r.Method == http.MethodHead {
			writeErrorResponseHeadersOnly(w, errorCodes.ToAPIErr(code))
			return
		}
		if code != ErrNone {
			writeErrorResponse(r.Context(), w, errorCodes.ToAPIErr(code), r.URL)
			return
		}
		handler(w, r)
	}
}

// hasOddAdminBucket checks the parameter of all admin routes. mc passes on a trailing slash.
func hasOddAdminBucket(r *http.Request) bool {
	for _, bucket := range r.Form["bucket"] {
		if bucket = strings.TrimSuffix(bucket, SlashSeparator); bucket != "" && !isBucketName(bucket) {
			return true
		}
	}
	return false
}

// leavesArchive says whether the path of an archive's member has a segment "..". Other cleaning is usual for tar.
func leavesArchive(member string) bool {
	return strings.Contains(SlashSeparator+member+SlashSeparator, "/../")
}
