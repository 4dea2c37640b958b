// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

import (
	"net/http"
	"regexp"
)

const (
	maxAnonymousBody = 1 << 20
	// maxSessionBody has room for the names of the objects that a user selects to delete or download.
	maxSessionBody = 16 << 20
)

var uploadPath = regexp.MustCompile(`^/api/v1/buckets/[^/]+/objects/upload$`)

// limitBody limits every body but that of an upload, which is streamed.
func limitBody(w http.ResponseWriter, r *http.Request, loggedIn bool) {
	switch {
	case r.Method == http.MethodPost && uploadPath.MatchString(r.URL.EscapedPath()):
	case loggedIn:
		r.Body = http.MaxBytesReader(w, r.Body, maxSessionBody)
	default:
		r.Body = http.MaxBytesReader(w, r.Body, maxAnonymousBody)
	}
}
