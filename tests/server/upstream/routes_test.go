// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package cmd

import "net/http"

// Upstream's tests route uploads to their handlers without the middleware that lifts the limit of 1 MiB.
// The server's own router sets each limit again.
func init() {
	globalMiddlewares = append(globalMiddlewares, func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPut {
				setBodyLimit(r, streamedBody)
			}
			next.ServeHTTP(w, r)
		})
	})
}
