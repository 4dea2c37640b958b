// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"net/http"

	"github.com/minio/minio/internal/auth"
)

var errCallerChanged = AdminError{
	Code: "AccessDenied", StatusCode: http.StatusForbidden,
	Message: "The credentials of this request were changed or revoked meanwhile",
}

type callerKey struct{}

// onBehalfOf is for a change with which a caller could outlive its revocation. A request can be held back after its signature was verified.
func onBehalfOf(ctx context.Context, cred auth.Credentials) context.Context {
	return context.WithValue(ctx, callerKey{}, cred)
}

// checkCaller is called under the lock of the account that changes.
func (sys *IAMSys) checkCaller(ctx context.Context) error {
	signed, found := ctx.Value(callerKey{}).(auth.Credentials)
	if !found || signed.AccessKey == globalActiveCred.AccessKey {
		return nil
	}
	now, valid := sys.GetUser(ctx, signed.AccessKey)
	parent, _ := sys.store.GetUser(signed.ParentUser)
	if !valid || now.Credentials.SecretKey != signed.SecretKey || parent.Credentials.Status == auth.AccountOff {
		return errCallerChanged
	}
	return nil
}

// awaitDocument reads the small body of an admin request before its permission is checked, and then checks its
// credentials again. Otherwise, a caller could hold back the body until it has lost either.
func awaitDocument(ctx context.Context, r *http.Request, signed auth.Credentials) APIErrorCode {
	if r.ContentLength == 0 || signed.AccessKey == globalActiveCred.AccessKey || readsToEnd(r) {
		return ErrNone
	}
	if _, read := r.Body.(comparedBody); !read && r.ContentLength <= smallBody.bytes {
		if code := compareBody(ctx, r, r.Body); code != ErrNone {
			return code
		}
	}
	now, _, code := checkKeyValid(r, signed.AccessKey)
	if code == ErrNone && now.SecretKey != signed.SecretKey {
		return ErrAccessDenied
	}
	return code
}

// lockNewKey keeps the parent from being removed, and brings a key of this name into memory if the drives have one.
// The key's lock is not that of an account, which another request may hold as that of its parent.
func (sys *IAMSys) lockNewKey(ctx context.Context, parent, key string) (unlock func(), err error) {
	unlockParent, err := sys.lockAccount(ctx, parent)
	if err != nil {
		return nil, err
	}
	if key == "" {
		return unlockParent, nil
	}
	unlockKey, err := sys.lockAndReload(ctx, pathJoin("new-keys", key), func() error {
		if sys.usersSysType != MinIOUsersSysType {
			// A key may take the name of a user from before LDAP, whose file stays, and whom a request may have loaded.
			return sys.store.UserNotificationHandler(ctx, key, svcUser)
		}
		return sys.store.LoadUser(ctx, key)
	})
	if err != nil {
		unlockParent()
		return nil, err
	}
	return func() { unlockKey(); unlockParent() }, nil
}

// followDeletion handles a peer's notice. It can arrive late, when the name belongs to a new account.
func (sys *IAMSys) followDeletion(ctx context.Context, name string, kind IAMUserType) error {
	if !sys.Initialized() {
		return errServerNotInitialized
	}
	if kind == svcUser {
		if account, known := sys.store.GetUser(name); !known || !account.Credentials.IsServiceAccount() {
			return nil
		}
		return sys.store.UserNotificationHandler(ctx, name, kind)
	}
	if sys.store.loadUser(ctx, name, kind, map[string]UserIdentity{}) == errNoSuchUser {
		return sys.DeleteUser(ctx, name, false) // This node may know keys and groups that the peer did not.
	}
	cache := sys.store.rlock()
	groups := cache.iamUserGroupMemberships[name].ToSlice()
	sys.store.runlock()
	keys, err := sys.store.ListServiceAccounts(ctx, name)
	err = errors.Join(err, sys.store.UserNotificationHandler(ctx, name, kind), sys.store.PolicyMappingNotificationHandler(ctx, name, false, kind))
	for _, group := range groups {
		err = errors.Join(err, sys.store.GroupNotificationHandler(ctx, group))
	}
	for _, key := range keys {
		err = errors.Join(err, sys.store.UserNotificationHandler(ctx, key.AccessKey, svcUser))
	}
	return err
}

func lockTokens(ctx context.Context, parent string) (unlock func(), err error) {
	return lockSettings(ctx, pathJoin("tokens", parent))
}

// setGroups changes the groups of a key or token as it is stored now, which may be long after `seen` was read.
func (sys *IAMSys) setGroups(ctx context.Context, seen auth.Credentials, groups []string) error {
	kind, lock := stsUser, func() (func(), error) { return lockTokens(ctx, seen.ParentUser) }
	if seen.IsServiceAccount() {
		kind, lock = svcUser, func() (func(), error) { return sys.lockAccount(ctx, seen.AccessKey) }
	}
	unlock, err := lock()
	if err != nil {
		return err
	}
	defer unlock()
	// The update takes the time of a token from memory.
	if err := sys.store.UserNotificationHandler(ctx, seen.AccessKey, kind); err != nil {
		return err
	}
	stored, found := sys.store.GetUser(seen.AccessKey)
	if !found || stored.Credentials.ParentUser != seen.ParentUser {
		return nil
	}
	stored.Credentials.Groups = groups
	if err := sys.store.UpdateUserIdentity(ctx, stored.Credentials); err != nil {
		return err
	}
	if kind == svcUser {
		sys.notifyForServiceAccount(ctx, seen.AccessKey)
	} else {
		sys.notifyForUser(ctx, seen.AccessKey, true)
	}
	return nil
}

// absentOnlyIfAll returns the result of the last lookup of a key, unless that found nothing and an earlier one failed.
func absentOnlyIfAll(last error, earlier ...error) error {
	for _, err := range earlier {
		if errors.Is(last, errNoSuchUser) && err != nil {
			last = err
		}
	}
	return last
}
