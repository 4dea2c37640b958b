// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

//go:build go1.25

package api

import (
	"net/http"

	"github.com/minio/console/models"
)

// requireServerInfo guards what the console answers without the server, which thus checks no
// permission. It lets the server decide whether the session has admin:ServerInfo.
func requireServerInfo(r *http.Request, session *models.Principal) *CodedAPIError {
	client, err := NewMinioAdminClient(r.Context(), session)
	if err == nil {
		_, err = client.ServerInfo(r.Context())
	}
	if err != nil {
		return ErrorWithContext(r.Context(), err)
	}
	return nil
}

// sameOriginOnly rejects changes that another origin's page requests. Cookies ignore ports, so an HTML
// object that an administrator opens on the S3 port would otherwise act with the console's session.
func sameOriginOnly(next http.Handler) http.Handler {
	return http.NewCrossOriginProtection().Handler(next)
}
