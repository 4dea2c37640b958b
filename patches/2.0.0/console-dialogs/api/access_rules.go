// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

import (
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/minio/console/models"
	canned "github.com/minio/minio-go/v7/pkg/policy"
	"github.com/minio/pkg/v3/policy"
)

// customAccess stands for anonymous access that the page's three choices cannot express.
const customAccess = "custom"

func listAccessRules(ctx context.Context, session *models.Principal, r *http.Request, bucket string) (*models.ListAccessRulesResponse, *CodedAPIError) {
	client, err := newMinioClient(session, getClientIP(r))
	if err != nil {
		return nil, ErrorWithContext(ctx, err)
	}
	text, err := client.GetBucketPolicy(ctx, bucket)
	if err != nil {
		return nil, ErrorWithContext(ctx, err)
	}
	rules, response := anonymousAccess(text, bucket), &models.ListAccessRulesResponse{}
	for _, prefix := range slices.Sorted(maps.Keys(rules)) {
		response.AccessRules = append(response.AccessRules, &models.AccessRule{Prefix: prefix, Access: rules[prefix]})
	}
	return response, nil
}

// anonymousAccess names, by prefix, what a bucket policy grants. It never names less than that.
func anonymousAccess(text, bucket string) map[string]string {
	rules := map[string]string{}
	if text == "" {
		return rules
	}
	prefixOf := func(pattern string) string {
		_, keys, _ := strings.Cut(pattern, "/")
		return strings.TrimSuffix(keys, "*")
	}
	var simple canned.BucketAccessPolicy
	if json.Unmarshal([]byte(text), &simple) == nil {
		for pattern, access := range canned.GetPolicies(simple.Statements, bucket, "") {
			rules[prefixOf(pattern)] = string(access)
		}
	}
	stored, err := policy.ParseBucketPolicyConfig(strings.NewReader(text), bucket)
	if err != nil {
		return map[string]string{"": customAccess}
	}
	named := slices.Collect(maps.Values(rules))
	for _, statement := range stored.Statements {
		if statement.Effect != policy.Allow || !statement.Principal.Match("") {
			continue
		}
		if len(statement.Resources) == 0 {
			rules[""] = customAccess
		}
		for resource := range statement.Resources {
			// All named rules share the statements for the bucket itself.
			prefix, shown := prefixOf(resource.Pattern), named
			if resource.Pattern != bucket {
				shown = []string{rules[prefix]}
			}
			if !namesCover(shown, statement.Actions) {
				rules[prefix] = customAccess
			}
		}
	}
	return rules
}

// namesCover says whether the page's choices of these names grant all of the actions.
func namesCover(names []string, actions policy.ActionSet) bool {
	var granted []string
	for _, name := range names {
		if access := canned.BucketPolicy(name); access.IsValidBucketPolicy() {
			for _, statement := range canned.SetPolicy(nil, access, "bucket", "") {
				granted = append(granted, statement.Actions.ToSlice()...)
			}
		}
	}
	for action := range actions {
		if !slices.Contains(granted, string(action)) {
			return false
		}
	}
	return len(actions) > 0
}
