// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "github.com/minio/minio/internal/auth"

// consoleSession is the type of the sessions that the console gets with a user's secret key.
// Any holder of that key may ask for it, because that holder can create access keys anyway.
const consoleSession = "console"

// isOwnLogin says whether a credential stands for the person, and so needs no permission to create access keys.
// An access key or a session of AssumeRole is what a user hands out, and nothing may outlast it.
func isOwnLogin(cred auth.Credentials) bool {
	if cred.IsServiceAccount() {
		return false
	}
	// A user of LDAP or of another provider has only sessions.
	isExternal := cred.Claims[ldapUser] != nil || cred.Claims[subClaim] != nil
	return !cred.IsTemp() || isExternal || cred.Claims[tokenRevokeTypeClaim] == consoleSession
}
