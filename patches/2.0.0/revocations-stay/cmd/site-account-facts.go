// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// Linked sites compare an IAM file as independent facts, such as a secret key, a status or one member.
// So a change of one fact on one site never undoes the revocation of another fact elsewhere.

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	jsoniter "github.com/json-iterator/go"
	"github.com/minio/minio/internal/auth"
	"github.com/minio/pkg/v3/policy"
)

// accountKind is the type of an IAM file. A file can only belong to one of an earlier kind.
type accountKind int

const (
	kindUnshared accountKind = iota
	kindPolicy
	kindUser
	kindGroup
	kindKey
	kindUserPolicies
	kindGroupPolicies
	kindSTSPolicies
	kindToken
)

const (
	memberFact   = "member/"
	attachedFact = "attached/"
)

var (
	accountLayouts = map[accountKind]struct{ prefix, suffix, lock string }{
		kindPolicy:        {iamConfigPoliciesPrefix, SlashSeparator + iamPolicyFile, "policies"},
		kindUser:          {iamConfigUsersPrefix, SlashSeparator + iamIdentityFile, "accounts"},
		kindGroup:         {iamConfigGroupsPrefix, SlashSeparator + iamGroupMembersFile, "groups"},
		kindKey:           {iamConfigServiceAccountsPrefix, SlashSeparator + iamIdentityFile, "accounts"},
		kindUserPolicies:  {iamConfigPolicyDBUsersPrefix, ".json", "accounts"},
		kindGroupPolicies: {iamConfigPolicyDBGroupsPrefix, ".json", "groups"},
		kindSTSPolicies:   {iamConfigPolicyDBSTSUsersPrefix, ".json", "mappings"},
		kindToken:         {iamConfigSTSPrefix, SlashSeparator + iamIdentityFile, "accounts"},
	}
	errAccountUnshared = errors.New("the account belongs to this site alone")
	errAccountFacts    = errors.New("the account is incomplete")
)

// kindOfFile also returns the name of the policy, account or group.
func kindOfFile(file string) (accountKind, string) {
	for kind, layout := range accountLayouts {
		if rest, found := strings.CutPrefix(file, layout.prefix); found && path.Clean(file) == file {
			if name, found := strings.CutSuffix(rest, layout.suffix); found && name != "" {
				return kind, name
			}
		}
	}
	return kindUnshared, ""
}

// attaches says whether the file is a list of policies. Such a file is absent while the list is empty.
func (k accountKind) attaches() bool {
	return k == kindUserPolicies || k == kindGroupPolicies || k == kindSTSPolicies
}

// accountFile is the content of an IAM file. Without facts, there is no file.
type accountFile struct {
	Facts   map[string]string `json:"facts,omitempty"`
	Written int64             `json:"written,omitempty"`
}

func nanosOf(t time.Time) int64 {
	if t.Unix() <= 0 {
		return 0
	}
	return t.UnixNano()
}

func jsonText(value any) string {
	text, _ := json.Marshal(value)
	return string(text)
}

func decodeExactly(text string, value any) error {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	return decoder.Decode(value)
}

// policyText is the same for equal policies, whose sets are otherwise written in a random order.
func policyText(p policy.Policy) string {
	var order func(any)
	order = func(node any) {
		switch node := node.(type) {
		case map[string]any:
			for _, child := range node {
				order(child)
			}
		case []any:
			for _, child := range node {
				order(child)
			}
			slices.SortStableFunc(node, func(a, b any) int {
				if _, statement := a.(map[string]any); statement {
					return 0
				}
				return cmp.Compare(jsonText(a), jsonText(b))
			})
		}
	}
	var tree any
	decodeExactly(jsonText(p), &tree)
	order(tree)
	return jsonText(tree)
}

func unverifiedClaims(token string) map[string]any {
	claims := map[string]any{}
	if parts := strings.Split(token, "."); len(parts) == 3 {
		payload, _ := base64.RawURLEncoding.DecodeString(parts[1])
		decodeExactly(string(payload), &claims)
	}
	return claims
}

func identityFacts(kind accountKind, cred auth.Credentials) map[string]string {
	claims := unverifiedClaims(cred.SessionToken)
	if kind == kindToken {
		cred.Claims = nil
		tokenType, _ := claims[tokenRevokeTypeClaim].(string)
		return map[string]string{"parent": cred.ParentUser, "type": tokenType, "credentials": jsonText(cred)}
	}
	facts := map[string]string{"secret": cred.SecretKey, "status": cmp.Or(cred.Status, auth.AccountOn)}
	if kind == kindUser {
		return facts
	}
	limits := map[string]any{}
	for _, name := range []string{iamPolicyClaimNameSA(), policy.SessionPolicyName} {
		if value, found := claims[name]; found {
			limits[name] = value
		}
		delete(claims, name)
	}
	delete(claims, "accessKey")
	delete(claims, sessionPolicyNameExtracted)
	if cred.Expiration.Unix() <= 0 {
		cred.Expiration = timeSentinel
	}
	facts["parent"], facts["policy"], facts["claims"] = cred.ParentUser, jsonText(limits), jsonText(claims)
	facts["expiry"] = cred.Expiration.UTC().Format(time.RFC3339Nano)
	facts["groups"] = jsonText(slices.Sorted(slices.Values(cred.Groups)))
	facts["name"], facts["description"] = cred.Name, cmp.Or(cred.Description, cred.Comment)
	return facts
}

// parseAccountFile takes an expired account for absent. The keys and tokens of root are not shared.
func parseAccountFile(file string, content []byte) (accountFile, error) {
	parser := jsoniter.ConfigCompatibleWithStandardLibrary
	kind, name := kindOfFile(file)
	facts := map[string]string{}
	switch {
	case kind == kindPolicy:
		var doc PolicyDoc
		err := cmp.Or(doc.parseJSON(content), checkStorable(&doc.Policy))
		if err == nil {
			facts["policy"], facts["created"] = policyText(doc.Policy), doc.CreateDate.UTC().Format(time.RFC3339Nano)
		}
		return accountFile{facts, nanosOf(doc.UpdateDate)}, err
	case kind == kindGroup:
		var group GroupInfo
		err := parser.Unmarshal(content, &group)
		facts["status"] = group.Status
		for _, member := range group.Members {
			facts[memberFact+member] = "yes"
		}
		return accountFile{facts, nanosOf(group.UpdatedAt)}, err
	case kind.attaches():
		var attached MappedPolicy
		err := parser.Unmarshal(content, &attached)
		for _, one := range attached.toSlice() {
			facts[attachedFact+one] = "yes"
		}
		return accountFile{facts, nanosOf(attached.UpdatedAt)}, err
	}
	var account UserIdentity
	if err := parser.Unmarshal(content, &account); err != nil || account.Credentials.IsExpired() {
		return accountFile{}, err
	}
	if name == siteReplicatorSvcAcc || account.Credentials.ParentUser == globalActiveCred.AccessKey {
		return accountFile{}, errAccountUnshared
	}
	return accountFile{identityFacts(kind, account.Credentials), nanosOf(account.UpdatedAt)}, nil
}

func (f accountFile) listed(prefix string) (names []string) {
	for _, fact := range slices.Sorted(maps.Keys(f.Facts)) {
		if name, found := strings.CutPrefix(fact, prefix); found {
			names = append(names, name)
		}
	}
	return names
}

func (f accountFile) expiry() time.Time {
	expiry, _ := time.Parse(time.RFC3339Nano, f.Facts["expiry"])
	return expiry
}

// stored is the reverse of parseAccountFile.
func (f accountFile) stored(file string) (any, error) {
	kind, name := kindOfFile(file)
	written := time.Unix(0, f.Written).UTC()
	cred := auth.Credentials{AccessKey: name, SecretKey: f.Facts["secret"], Status: f.Facts["status"]}
	var err error
	switch {
	case kind == kindPolicy:
		doc := PolicyDoc{Version: 1, UpdateDate: written}
		doc.CreateDate, _ = time.Parse(time.RFC3339Nano, f.Facts["created"])
		return &doc, cmp.Or(json.Unmarshal([]byte(f.Facts["policy"]), &doc.Policy), checkStorable(&doc.Policy))
	case kind == kindGroup:
		return GroupInfo{Version: 1, Status: f.Facts["status"], Members: f.listed(memberFact), UpdatedAt: written}, nil
	case kind.attaches():
		return MappedPolicy{Version: 1, Policies: strings.Join(f.listed(attachedFact), ","), UpdatedAt: written}, nil
	case kind == kindToken:
		err = json.Unmarshal([]byte(f.Facts["credentials"]), &cred)
	case kind == kindKey:
		cred.ParentUser, cred.Expiration, cred.Name, cred.Description = f.Facts["parent"], f.expiry(), f.Facts["name"], f.Facts["description"]
		var claims map[string]any
		err = cmp.Or(decodeExactly(f.Facts["groups"], &cred.Groups), decodeExactly(f.Facts["claims"], &claims), decodeExactly(f.Facts["policy"], &claims))
		if err == nil && claims != nil {
			cred.SessionToken, err = auth.JWTSignWithAccessKey(name, claims, cred.SecretKey)
		}
	}
	switch {
	case name == siteReplicatorSvcAcc || name == globalActiveCred.AccessKey || cred.ParentUser == globalActiveCred.AccessKey:
		return nil, errAccountUnshared
	case err != nil || cred.SecretKey == "" || cred.AccessKey != name: // The parser's error can quote a secret.
		return nil, errAccountFacts
	}
	return UserIdentity{Version: 1, Credentials: cred, UpdatedAt: written}, nil
}

// owner returns the file of the user or group that this file belongs to, or "".
func (f accountFile) owner(file string) string {
	switch kind, name := kindOfFile(file); {
	case kind == kindGroupPolicies:
		return getGroupInfoPath(name)
	case kind.attaches():
		return getUserIdentityPath(name, regUser)
	case f.Facts["parent"] != "":
		return getUserIdentityPath(f.Facts["parent"], regUser)
	}
	return ""
}

// ownerOfFact returns the file of a member or of an attached policy, or "". A built-in policy outlives its file.
func ownerOfFact(fact string) string {
	if user, found := strings.CutPrefix(fact, memberFact); found {
		return getUserIdentityPath(user, regUser)
	}
	if name, found := strings.CutPrefix(fact, attachedFact); found && builtinPolicy(name) == nil {
		return getPolicyDocPath(name)
	}
	return ""
}
