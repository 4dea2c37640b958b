// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"net/http"

	"github.com/minio/minio/internal/hash"
	xhttp "github.com/minio/minio/internal/http"
)

// verifyChecksums covers the requests whose body is not an object.
func verifyChecksums(handlerName string, handler http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		valid := true
		switch handlerName {
		case "PutObject", "PutObjectPart", "PutObjectExtract", "PostPolicyBucket", "NewMultipartUpload", "CopyObjectPart":
		case "CopyObject":
			valid = hash.ChecksumStringToType(r.Header.Get(xhttp.AmzChecksumAlgo)) != hash.ChecksumInvalid
		case "CompleteMultipartUpload":
			valid = !hash.HasFurtherChecksums(r.Header)
		default:
			valid = r.ContentLength == 0 || hash.VerifyBody(r) == nil
		}
		if !valid {
			writeErrorResponse(r.Context(), w, errorCodes.ToAPIErr(ErrInvalidChecksum), r.URL)
			return
		}
		handler(w, r)
	}
}
