// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package policy

import (
	"strings"

	"github.com/minio/pkg/v3/policy/condition"
	"github.com/minio/pkg/v3/wildcard"
)

// matchesSome says whether a valid key with this prefix can match. A variable can stand for anything.
func (resourceSet ResourceSet) matchesSome(prefix string) bool {
	for resource := range resourceSet {
		pattern, _, variable := strings.Cut(resource.Pattern, "${")
		if variable {
			pattern += "*"
		}
		if !strings.Contains(resource.Pattern+"/", "/../") && wildcard.MatchAsPatternPrefix(pattern, prefix) {
			return true
		}
	}
	return false
}

// matchesAll says whether one pattern matches every key with this prefix.
func (resourceSet ResourceSet) matchesAll(prefix string, values map[string][]string) bool {
	for resource := range resourceSet {
		if strings.HasSuffix(resource.Pattern, "*") && resource.Match(prefix, values) {
			return true
		}
	}
	return false
}

// AppliesBelow is for a request with Args.Below. A Deny applies if it can match one key or version, an Allow if it matches all keys.
func (statement Statement) AppliesBelow(args Args) bool {
	prefix := args.BucketName + "/" + strings.TrimPrefix(strings.TrimSuffix(args.ObjectName, "*"), "/")
	values := args.ConditionValues
	if statement.Effect == Allow {
		if len(statement.Conditions.Without(condition.ExistingObjectTag)) < len(statement.Conditions) {
			return false // Some key can have other tags.
		}
		return (len(statement.Resources) == 0 || statement.Resources.matchesAll(prefix, values)) &&
			!statement.NotResources.matchesSome(prefix) && statement.Conditions.Evaluate(values)
	}
	return (len(statement.Resources) == 0 || statement.Resources.matchesSome(prefix)) &&
		!statement.NotResources.matchesAll(prefix, values) &&
		statement.Conditions.Without(condition.ExistingObjectTag, condition.S3VersionID).Evaluate(values)
}
