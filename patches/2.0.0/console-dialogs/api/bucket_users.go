// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/minio/pkg/v3/policy"
)

// listUsersWithAccessToBucket names the users whose own policies, or those of their groups, give some access.
func listUsersWithAccessToBucket(ctx context.Context, client MinioAdmin, bucket string) (found []string, _ error) {
	users, err := client.listUsers(ctx)
	if err != nil {
		return nil, err
	}
	policies, err := client.listPolicies(ctx)
	if err != nil {
		return nil, err
	}
	groups, err := client.listGroups(ctx)
	if err != nil {
		return nil, err
	}
	inherited := map[string]string{}
	for _, name := range groups {
		group, err := groupInfo(ctx, client, name)
		if err != nil {
			return nil, err
		}
		for _, member := range group.Members {
			inherited[member] += "," + group.Policy
		}
	}
	for _, user := range slices.Sorted(maps.Keys(users)) {
		var statements []policy.Statement
		for _, name := range strings.Split(users[user].PolicyName+inherited[user], ",") {
			if attached := policies[name]; attached != nil {
				statements = append(statements, attached.Statements...)
			}
		}
		if mayUseBucket(user, bucket, statements) {
			found = append(found, user)
		}
	}
	return found, nil
}

// mayUseBucket tries a key for each granted pattern. It assumes that all conditions favour the user.
func mayUseBucket(user, bucket string, statements []policy.Statement) bool {
	var favourable policy.Policy
	keys := []string{"", "*"}
	for _, statement := range statements {
		if statement.Effect == policy.Allow || len(statement.Conditions) == 0 {
			statement.Conditions = nil
			favourable.Statements = append(favourable.Statements, statement)
		}
		for resource := range statement.Resources {
			if _, key, found := strings.Cut(resource.Pattern, "/"); found && statement.Effect == policy.Allow {
				keys = append(keys, strings.ReplaceAll(key, "${aws:username}", user))
			}
		}
	}
	for _, key := range keys {
		actions := []policy.Action{policy.GetObjectAction, policy.PutObjectAction, policy.DeleteObjectAction, policy.DeleteObjectVersionAction}
		if key == "" {
			actions = []policy.Action{policy.ListBucketAction, policy.PutBucketPolicyAction, policy.PutBucketLifecycleAction, policy.DeleteBucketAction}
		}
		for _, action := range actions {
			if favourable.IsAllowed(policy.Args{Action: action, BucketName: bucket, ObjectName: key, ConditionValues: map[string][]string{"username": {user}}}) {
				return true
			}
		}
	}
	return false
}
