// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"net/http"

	"github.com/minio/minio/internal/auth"
	xjwt "github.com/minio/minio/internal/jwt"
)

// isNodeToken tells a node's token from the others that root's secret signs. A session token has
// its own access key and any subject. A token for Prometheus has an issuer.
func isNodeToken(claims *xjwt.StandardClaims) bool {
	return claims.AccessKey == globalActiveCred.AccessKey && claims.Issuer == ""
}

// storedAccount returns an authenticated account with the claims that the server has given it.
// Those of a token for the metrics do not count, since the account signs that itself.
func storedAccount(r *http.Request, accessKey string) (cred auth.Credentials, known bool) {
	if accessKey == globalActiveCred.AccessKey {
		return globalActiveCred, true
	}
	user, known := globalIAMSys.GetUser(r.Context(), accessKey)
	if !known {
		return cred, false
	}
	cred = user.Credentials
	claims, code := checkClaimsFromToken(r, cred)
	cred.Claims = claims
	return cred, code == ErrNone
}
