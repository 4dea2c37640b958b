// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package ldap

import (
	"errors"

	ldap "github.com/go-ldap/ldap/v3"
)

// ParseDN parses a name that a request has given. A value may be BER, which is decoded to any depth.
func ParseDN(dn string) (*ldap.DN, error) {
	if len(dn) > 8<<10 {
		return nil, errors.New("the DN is longer than 8 KiB")
	}
	return ldap.ParseDN(dn)
}
