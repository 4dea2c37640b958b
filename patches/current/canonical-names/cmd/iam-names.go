// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"net/http"
	"path"
	"slices"
	"strings"

	"github.com/puzpuzpuz/xsync/v3"
)

var errAccountFileTaken = AdminError{
	Code: "XMinioAdminInvalidArgument", StatusCode: http.StatusBadRequest,
	Message: "Another account has this name, except for its slashes",
}

var errNameOfLogin = AdminError{
	Code: "XMinioAdminInvalidArgument", StatusCode: http.StatusBadRequest,
	Message: "A user of an identity provider has this name",
}

var errOddName = AdminError{
	Code: "XMinioAdminInvalidArgument", StatusCode: http.StatusBadRequest,
	Message: "A name cannot have a leading, trailing or doubled slash, a part . or .., or more than 250 bytes. An access key cannot begin with tls: or custom:",
}

// isCanonicalName says whether a name is the only one that leads to its file.
func isCanonicalName(name string) bool {
	return IsValidObjectName(name) && !strings.HasPrefix(name, SlashSeparator)
}

// listedName is the name that a listing of the IAM files gives. Other builds store "a/", "/a" and "a//b"
// without the surplus slashes. A name with a dot segment stays as it is, so it has no file.
func listedName(name string) string {
	if !strings.Contains(name, SlashSeparator) || hasBadPathComponent(name) {
		return name
	}
	return strings.Trim(path.Clean(name), SlashSeparator)
}

// isExternalUserName says whether a login by certificate or plugin would take an account of this name for its own.
func isExternalUserName(name string) bool {
	return strings.HasPrefix(name, "tls"+getKeySeparator()) || strings.HasPrefix(name, "custom"+getKeySeparator())
}

// storedAccessKey returns the key of an account that was read under this name, or "" if the account belongs in
// another file. Very old files have no key.
func storedAccessKey(account UserIdentity, name string) string {
	key := cmp.Or(account.Credentials.AccessKey, listedName(name))
	if listedName(key) != listedName(name) {
		return ""
	}
	return key
}

// loadListedUser loads an account that a listing has found, under the key that it was stored with.
func (iamOS *IAMObjectStore) loadListedUser(ctx context.Context, listed string, userType IAMUserType, m map[string]UserIdentity) error {
	account, err := iamOS.loadUserIdentity(ctx, listed, userType)
	if err == nil {
		m[account.Credentials.AccessKey] = account
	}
	return err
}

// checkAccountFile fails if the file for this name holds another account.
func (iamOS *IAMObjectStore) checkAccountFile(ctx context.Context, name string, userType IAMUserType) error {
	if userType == stsUser && isCanonicalName(name) {
		return nil // The server chooses these keys, and a login should not wait for a read.
	}
	var account UserIdentity
	if err := iamOS.loadIAMConfig(ctx, &account, getUserIdentityPath(name, userType)); err != nil {
		if err == errConfigNotFound || isCanonicalName(name) {
			return nil // A change must be able to replace a damaged file.
		}
		return err
	}
	if holder := storedAccessKey(account, name); holder != "" && holder != name {
		return errAccountFileTaken
	}
	return nil
}

// checkAttachmentFile fails if the list of policies for this name is that of another local user or group.
// A directory or an identity plugin chooses its own names, such as URLs.
func (iamOS *IAMObjectStore) checkAttachmentFile(ctx context.Context, name string, userType IAMUserType, isGroup bool) error {
	switch {
	case isCanonicalName(name+".json") || iamOS.usersSysType != MinIOUsersSysType:
		return nil
	case isGroup:
		return errOddName
	case userType == regUser:
		return iamOS.loadUser(ctx, name, regUser, map[string]UserIdentity{})
	}
	return nil
}

// isNameOfLogin says whether a new local user would become the owner of the keys and sessions of an external one.
func (sys *IAMSys) isNameOfLogin(ctx context.Context, name string) bool {
	const hashedName = 43 // The length of the names that OIDC logins get.
	if _, local := sys.store.GetUser(name); local || len(name) != hashedName && !isExternalUserName(name) {
		return false
	}
	// A login's policies stay attached after its last session.
	if sys.store.loadMappedPolicy(ctx, name, stsUser, false, xsync.NewMapOf[string, MappedPolicy]()) == nil {
		return true
	}
	return slices.ContainsFunc(sys.keysAndTokens(ctx), func(account UserIdentity) bool {
		return account.Credentials.ParentUser == name
	})
}
