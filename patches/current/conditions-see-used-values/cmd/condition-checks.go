// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/minio/pkg/v3/policy"
	"github.com/minio/pkg/v3/policy/condition"
)

// writtenStatement has the conditions as they were written. The library's parser drops some qualifiers.
type writtenStatement struct {
	Effect                policy.Effect
	Action                policy.ActionSet
	Resource, NotResource any
	Condition             map[string]map[string]any
}

// checkConditions rejects the conditions and variables that would not be enforced. Stored policies keep their meaning.
func checkConditions(text []byte) error {
	var document struct{ Statement []writtenStatement }
	_ = json.Unmarshal(text, &document)
	for _, one := range document.Statement {
		if err := one.check(); err != nil {
			return err
		}
	}
	return nil
}

func (one writtenStatement) check() error {
	deny := one.Effect == policy.Deny
	if !deny && len(one.Condition) > 0 && one.Action.Contains(policy.AssumeRoleWithWebIdentityAction) {
		return policy.Errorf("a login needs no Allow, so its condition would limit nothing: write a Deny")
	}
	excluding := one.NotResource
	if deny {
		excluding = one.Resource
	}
	if err := checkVariables(excluding); err != nil {
		return err
	}
	for operator, keys := range one.Condition {
		for key, compared := range keys {
			if err := one.checkOperator(operator, key); err != nil {
				return err
			}
			if err := one.checkKey(key); err != nil {
				return err
			}
			if err := checkVariables(compared); err != nil && deny != strings.Contains(operator, "Not") {
				return err
			}
		}
	}
	return nil
}

// alwaysThere has the keys of which every request has exactly one value.
var alwaysThere = []condition.KeyName{condition.AWSCurrentTime, condition.AWSEpochTime, condition.AWSSourceIP, condition.AWSSecureTransport}

func (one writtenStatement) checkOperator(operator, key string) error {
	mustHoldIfMissing := one.Effect == policy.Deny && !slices.Contains(alwaysThere, condition.KeyName(key))
	// These comparisons are false for a missing key.
	if mustHoldIfMissing && (operator == "NumericNotEquals" || operator == "DateNotEquals") {
		return policy.Errorf("%s is not supported in a Deny", operator)
	}
	qualifier, plain, qualified := strings.Cut(operator, ":")
	if !qualified {
		return nil
	}
	// The server negates the result for the whole set instead of each value.
	if strings.Contains(plain, "Not") {
		return policy.Errorf("%s is not supported: write %s for 'no value matches'", operator, plain)
	}
	if strings.HasPrefix(plain, "String") || plain == "BinaryEquals" {
		return nil
	}
	// The others are stored without their qualifier.
	if mustHoldIfMissing && qualifier == "ForAllValues" {
		return policy.Errorf("%s is not supported in a Deny: write %s, and a second statement with Null", operator, plain)
	}
	for other := range one.Condition {
		if _, found := one.Condition[other][key]; found && other != operator && (other == plain || strings.HasSuffix(other, ":"+plain)) {
			return policy.Errorf("%s and %s on %s cannot both be stored: keep one", operator, other, key)
		}
	}
	return nil
}

func (one writtenStatement) checkKey(key string) error {
	name, tag, _ := strings.Cut(key, "/")
	onExisting := condition.KeyName(name) == condition.ExistingObjectTag
	if onTag := onExisting || condition.KeyName(name) == condition.RequestObjectTag; onTag && tag == "" {
		return policy.Errorf("%s needs the key of a tag: write %s/KEY", name, name)
	} else if !onTag && tag != "" {
		return policy.Errorf("invalid condition key '%s': write %s", key, name)
	}
	if onExisting && one.Action.Contains(policy.ReplicateDeleteAction) {
		return policy.Errorf("%s is not supported for %s", name, policy.ReplicateDeleteAction)
	}
	for _, unchecked := range uncheckedActions {
		if one.Effect == policy.Deny && one.Action.Contains(unchecked) {
			return policy.Errorf("%s is not supported in a Deny", unchecked)
		}
	}
	return nil
}

// uncheckedActions are valid in a policy, but no handler asks for them.
var uncheckedActions = []policy.Action{policy.ReplicateTagsAction, policy.GetObjectVersionForReplicationAction}

var policyVariable = regexp.MustCompile(`\$\{([^}]*)\}`)

// checkVariables is for the places where a text that matches nothing gives more access.
func checkVariables(texts any) error {
	for _, text := range textsOf(texts) {
		for _, found := range policyVariable.FindAllStringSubmatch(text, -1) {
			if !condition.CommonKeysMap[condition.KeyName(found[1])] {
				return policy.Errorf("the policy variable %s is not supported", found[0])
			}
		}
	}
	return nil
}
