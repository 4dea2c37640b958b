// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"encoding/xml"

	"github.com/minio/minio/internal/auth"
)

type callerIdentity struct {
	XMLName xml.Name `xml:"https://sts.amazonaws.com/doc/2011-06-15/ GetCallerIdentityResponse"`
	Arn     string   `xml:"GetCallerIdentityResult>Arn"`
	UserID  string   `xml:"GetCallerIdentityResult>UserId"`
	Account string   `xml:"GetCallerIdentityResult>Account"`
}

func newCallerIdentity(caller auth.Credentials) callerIdentity {
	const account = "000000000000" // The server has no account IDs.
	return callerIdentity{Arn: "arn:aws:iam::" + account + ":user/" + cmp.Or(caller.ParentUser, caller.AccessKey), UserID: caller.AccessKey, Account: account}
}
