// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"fmt"
)

// revokeOnAllNodes also revokes the tokens that this node has not seen since its start. It revokes
// what it can, and then reports what it could not.
func (sys *IAMSys) revokeOnAllNodes(ctx context.Context, parent, kind string) error {
	ctx, stored := context.WithoutCancel(ctx), map[string]UserIdentity{}
	// A refresh of LDAP groups must not write a token back. Without the lock, the revocation is still due.
	if unlock, err := lockTokens(ctx, parent); err == nil {
		defer unlock()
	}
	err := sys.store.loadUsers(ctx, stsUser, stored)
	var keys []string
	cache := sys.store.lock()
	for key, account := range stored {
		if account.Credentials.ParentUser == parent {
			cache.iamSTSAccountsMap[key] = account
		}
	}
	for key, account := range cache.iamSTSAccountsMap {
		if account.Credentials.ParentUser == parent {
			keys = append(keys, key)
		}
	}
	sys.store.unlock()
	err = cmp.Or(sys.store.RevokeTokens(ctx, parent, kind), err)
	for _, key := range keys {
		for _, peer := range globalNotificationSys.LoadUser(ctx, key, true) {
			if peer.Err != nil {
				iamLogIf(ctx, fmt.Errorf("%s may accept a revoked token of %s until it returns: %w", peer.Host.String(), parent, peer.Err))
			}
		}
	}
	return err
}
