// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package openid

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/minio/minio/internal/arn"
	"github.com/minio/minio/internal/auth"
)

// checkSignedClaims is for the claims of the token alone, before anything adds to them or replaces the expiry.
func (p *providerCfg) checkSignedClaims(claims map[string]any) error {
	if expiry, err := auth.ExpToInt64(claims["exp"]); err != nil || expiry == 0 {
		return errors.New("The token has no valid `exp` claim")
	}

	issuer, _ := claims["iss"].(string)
	tenant, _ := claims["tid"].(string)
	// Entra ID has a placeholder in the document for several tenants, and Google may omit the scheme.
	expected := strings.Replace(p.DiscoveryDoc.Issuer, "{tenantid}", tenant, 1)
	if expected != "" && issuer != expected && (issuer != "accounts.google.com" || expected != "https://"+issuer) {
		return fmt.Errorf("The token's `iss` claim is %q, but the provider's issuer is %q", issuer, expected)
	}

	isOurs := func(claim any) bool {
		list, _ := claim.([]any)
		return claim == any(p.ClientID) || slices.Contains(list, any(p.ClientID))
	}
	switch {
	case claims[audClaim] == nil:
		return errors.New("STS JWT Token has `aud` claim invalid, `aud` must match configured OpenID Client ID")
	case !isOurs(claims[audClaim]) && !isOurs(claims[azpClaim]):
		return errors.New("STS JWT Token has `azp` claim invalid, `azp` must match configured OpenID Client ID")
	}
	return nil
}

// checkSubject keeps the access token of one person from adding claims to the ID token of another.
func checkSubject(token, userInfo map[string]any) error {
	if subject, _ := token["sub"].(string); subject == "" || userInfo["sub"] != any(subject) {
		return errors.New("The access token and the ID token belong to different subjects")
	}
	return nil
}

// replace makes these the only keys of the provider.
func (pk *publicKeys) replace(keys map[string]any) {
	pk.Lock()
	defer pk.Unlock()
	for name := range pk.pkMap {
		if strings.HasPrefix(name, pk.role+" ") {
			delete(pk.pkMap, name)
		}
	}
	for id, key := range keys {
		pk.pkMap[pk.role+" "+id] = key
	}
}

// nextRefreshes has the time before which each provider is not asked for its keys again.
var nextRefreshes sync.Map

// refreshKeys waits for its turn, so that the first token of a new key is accepted also during a flood of invalid ones.
func (r *Config) refreshKeys(role arn.ARN) error {
	_, err, _ := keyRefreshes.Do(role.String(), func() (any, error) {
		if next, found := nextRefreshes.Load(role); found {
			time.Sleep(time.Until(next.(time.Time)))
		}
		nextRefreshes.Store(role, time.Now().Add(time.Second))
		return nil, r.PopulatePublicKey(role)
	})
	return err
}
