// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/minio/minio/internal/auth"
	"github.com/minio/pkg/v3/policy"
	"github.com/minio/pkg/v3/policy/condition"
)

// notFromClaims has the keys that describe the request. A token's claim of such a name must not replace their value.
var notFromClaims = func() map[string]bool {
	names := map[string]bool{condition.AWSPrincipalType.Name(): true}
	for _, key := range condition.AllSupportedKeys {
		if strings.HasPrefix(string(key), "s3:") {
			names[key.Name()] = true
		}
	}
	return names
}()

// addCaller adds the claims of the caller's token, and the groups of its user.
func (values conditionValues) addCaller(cred auth.Credentials, user string) {
	for claim, value := range cred.Claims {
		name := strings.ToLower(strings.TrimPrefix(claim, "ldap"))
		if text, ok := value.(string); ok && !notFromClaims[name] {
			values[name] = []string{text}
		}
	}
	if len(cred.Claims) > 0 {
		// A claim with the exact name comes before other spellings, and may be a list.
		for _, key := range condition.JWTKeys {
			if texts := textsOf(cred.Claims[key.Name()]); texts != nil {
				values[key.Name()] = texts
			}
		}
	}
	if values["groups"] == nil && len(cred.Groups) > 0 {
		values["groups"] = cred.Groups
	}
	if user != "" && user != globalActiveCred.AccessKey && globalIAMSys.Initialized() {
		if groups := globalIAMSys.store.groupsOf(user); groups != nil {
			values[condition.LocalGroups] = groups
		}
	}
}

// textsOf returns the strings of a JSON value that is one, or a list.
func textsOf(claim any) (texts []string) {
	switch claim := claim.(type) {
	case string:
		return []string{claim}
	case []any:
		for _, item := range claim {
			if text, ok := item.(string); ok {
				texts = append(texts, text)
			}
		}
	}
	return texts
}

// groupsOf returns the enabled groups of a user of the built-in identity provider.
func (store *IAMStoreSys) groupsOf(user string) (groups []string) {
	cache := store.rlock()
	defer store.runlock()
	for group := range cache.iamUserGroupMemberships[user] {
		if cache.iamGroupsMap[group].Status != statusDisabled {
			groups = append(groups, group)
		}
	}
	return groups
}

// deniesLifetime is for the logins that a policy can name only by the action "*".
func deniesLifetime(lifetime time.Duration, policies ...string) bool {
	values := map[string][]string{condition.STSDurationSeconds.Name(): {strconv.Itoa(int(lifetime.Seconds()))}}
	return slices.ContainsFunc(globalIAMSys.GetCombinedPolicy(policies...).Statements, func(one policy.Statement) bool {
		return one.Effect == policy.Deny && one.Actions.Contains(policy.AllSTSActions) &&
			len(one.Conditions.Without(condition.STSDurationSeconds)) == 0 && len(one.Conditions) > 0 && one.Conditions.Evaluate(values)
	})
}
