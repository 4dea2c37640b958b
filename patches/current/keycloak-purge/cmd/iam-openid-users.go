// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"maps"
	"slices"

	"github.com/minio/minio/internal/auth"
	"github.com/minio/minio/internal/jwt"
)

// keysAndTokens includes the tokens that this node has not seen since its start.
func (sys *IAMSys) keysAndTokens(ctx context.Context) (found []UserIdentity) {
	accounts := map[string]UserIdentity{}
	iamLogIf(ctx, sys.store.loadUsers(ctx, stsUser, accounts))
	cache := sys.store.rlock()
	defer sys.store.runlock()
	maps.Copy(accounts, cache.iamSTSAccountsMap)
	maps.Copy(accounts, cache.iamUsersMap)
	return slices.DeleteFunc(slices.Collect(maps.Values(accounts)), func(account UserIdentity) bool {
		return account.Credentials.ParentUser == "" || account.Credentials.IsExpired()
	})
}

func credentialsOf(accounts []UserIdentity) (found []auth.Credentials) {
	for _, account := range accounts {
		found = append(found, account.Credentials)
	}
	return found
}

func anyParent(string, *jwt.MapClaims) bool { return true }

// isOpenIDParent says whether the owner of a key or token logged in with OpenID Connect. Its name
// derives from subject and issuer, as in AssumeRoleWithSSO. Older releases did not hash it.
func isOpenIDParent(parent string, claims *jwt.MapClaims) bool {
	subject, _ := claims.Lookup(subClaim)
	issuer, _ := claims.Lookup(issClaim)
	name := "openid:" + subject + ":" + issuer
	sum := sha256.Sum256([]byte(name))
	return parent == name || parent == base64.RawURLEncoding.EncodeToString(sum[:])
}

// removeLeavers ends their sessions first, because a session can create keys.
func (sys *IAMSys) removeLeavers(ctx context.Context, users []string) {
	for _, user := range users {
		iamLogIf(ctx, sys.revokeOnAllNodes(ctx, user, ""))
	}
	_ = sys.store.DeleteUsers(ctx, users)
}
