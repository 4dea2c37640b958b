// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"crypto/sha256"
	"encoding/base64"

	"github.com/minio/minio/internal/jwt"
)

// openIDParentUsers lists the owners of access keys who logged in with OpenID Connect. Their name
// derives from subject and issuer, as in AssumeRoleWithSSO. Older releases did not hash it.
func (store *IAMStoreSys) openIDParentUsers() map[string]ParentUserInfo {
	cache := store.rlock()
	defer store.runlock()

	return store.parentUsersWith(cache, func(parent string, claims *jwt.MapClaims) bool {
		subject, _ := claims.Lookup(subClaim)
		issuer, _ := claims.Lookup(issClaim)
		name := "openid:" + subject + ":" + issuer
		sum := sha256.Sum256([]byte(name))
		return parent == name || parent == base64.RawURLEncoding.EncodeToString(sum[:])
	})
}
