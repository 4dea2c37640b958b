// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"net/http"

	"github.com/minio/minio/internal/auth"
	"github.com/minio/pkg/v3/policy"
)

// userOf returns the user to whom credentials belong.
func userOf(cred auth.Credentials) string {
	return cmp.Or(cred.ParentUser, cred.AccessKey)
}

// mayForKeysOf checks an action on the keys and tokens of a user. For its own, a user needs no Allow.
// A Deny still counts, and so does the policy of the key or token that asks.
func mayForKeysOf(r *http.Request, cred auth.Credentials, owner bool, action policy.Action, user string) bool {
	args := argsOf(r, cred, owner, action, "", "")
	args.DenyOnly = user == userOf(cred)
	if globalIAMSys.IsAllowed(args) {
		return true
	}
	if user != cred.AccessKey || cred.ParentUser != "" || newGlobalAuthZPluginFn() != nil {
		return false
	}
	// IsAllowed refuses everything to a user without policies.
	policies, err := globalIAMSys.PolicyDBGet(user)
	return err == nil && len(policies) == 0 && !globalIAMSys.deniedByUnreadable(args)
}

// maySeeKey lets each key see itself.
func maySeeKey(r *http.Request, cred auth.Credentials, owner bool, key auth.Credentials) bool {
	return key.AccessKey == cred.AccessKey && key.ParentUser != "" || mayForKeysOf(r, cred, owner, policy.ListServiceAccountsAdminAction, key.ParentUser)
}

// mayRevokeFor is for removing keys and tokens. Root's are removed only by root.
func mayRevokeFor(r *http.Request, cred auth.Credentials, owner bool, user string) bool {
	return (owner || user != globalActiveCred.AccessKey) && mayForKeysOf(r, cred, owner, policy.RemoveServiceAccountAdminAction, user)
}

type ownerCheckKey struct{}

// ifOwnerIs makes the removal of a key depend on its stored owner. The node may have missed that the key was made anew.
func ifOwnerIs(ctx context.Context, permitted func(parent string) bool) context.Context {
	return context.WithValue(ctx, ownerCheckKey{}, permitted)
}

// checkStoredOwner is called under the key's lock. A key that cannot be loaded stays removable.
func (sys *IAMSys) checkStoredOwner(ctx context.Context, key string) error {
	permitted, found := ctx.Value(ownerCheckKey{}).(func(string) bool)
	stored := map[string]UserIdentity{}
	if found && sys.store.loadUser(ctx, key, svcUser, stored) == nil && !permitted(stored[key].Credentials.ParentUser) {
		return errIAMActionNotAllowed
	}
	return nil
}
