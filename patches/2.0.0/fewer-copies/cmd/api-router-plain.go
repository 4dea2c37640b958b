// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"net/http"
	"strings"

	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/mux"
)

// isPlain matches a request in which nothing selects another operation than GetObject or PutObject.
// Any other request takes the full list of routes.
func isPlain(method string) mux.MatcherFunc {
	return func(r *http.Request, _ *mux.RouteMatch) bool {
		if r.Method != method || strings.Contains(r.URL.RawQuery, ";") {
			return false
		}
		for parameter := range strings.SplitSeq(r.URL.RawQuery, "&") {
			name, _, _ := strings.Cut(parameter, "=")
			if name != "" && name != "x-id" && name != xhttp.VersionID && !strings.HasPrefix(name, "X-Amz-") {
				return false
			}
		}
		return r.Header.Values(xhttp.AmzCopySource) == nil && r.Header.Values(xhttp.AmzSnowballExtract) == nil && r.Header.Values(xhttp.AmzWriteOffsetBytes) == nil
	}
}
