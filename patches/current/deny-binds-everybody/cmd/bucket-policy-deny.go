// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/minio/minio/internal/auth"
	"github.com/minio/pkg/v3/policy"
)

const (
	// denyHeader, in each response to GetBucketPolicy, tells this build from those that ignore a Deny.
	denyHeader = "X-Oracle1-Deny"
	// administrationHeader asks to read or write a bucket's settings with the permission to export or import them.
	administrationHeader = "X-Oracle1-Administration"
)

// settingsActions maps what the admin API can do as well, whatever the bucket's policy says, to the permission for that.
var settingsActions = func() map[policy.Action]policy.Action {
	actions := map[policy.Action]policy.Action{}
	for _, action := range []policy.Action{
		policy.HeadBucketAction, policy.GetBucketLocationAction, policy.GetBucketPolicyAction, policy.GetBucketCorsAction,
		policy.GetBucketNotificationAction, policy.GetBucketLifecycleAction, policy.GetBucketObjectLockConfigurationAction,
		policy.GetBucketTaggingAction, policy.GetBucketEncryptionAction, policy.GetBucketVersioningAction, policy.GetReplicationConfigurationAction,
	} {
		actions[action] = policy.ExportBucketMetadataAction
	}
	for _, action := range []policy.Action{
		policy.PutBucketPolicyAction, policy.DeleteBucketPolicyAction, policy.PutBucketCorsAction, policy.DeleteBucketCorsAction,
		policy.PutBucketNotificationAction, policy.PutBucketLifecycleAction, policy.PutBucketObjectLockConfigurationAction,
		policy.PutBucketTaggingAction, policy.PutBucketEncryptionAction, policy.PutBucketVersioningAction, policy.PutReplicationConfigurationAction,
	} {
		actions[action] = policy.ImportBucketMetadataAction
	}
	return actions
}()

// onVersion has AWS's names for the actions on a named version.
var onVersion = map[policy.Action]policy.Action{
	policy.GetObjectAction:           policy.GetObjectVersionAction,
	policy.GetObjectVersionAction:    policy.GetObjectAction, // GetObjectAttributes asks by that name.
	policy.GetObjectTaggingAction:    policy.GetObjectVersionTaggingAction,
	policy.PutObjectTaggingAction:    policy.PutObjectVersionTaggingAction,
	policy.DeleteObjectTaggingAction: policy.DeleteObjectVersionTaggingAction,
}

func versionAction(args policy.Args) policy.Action {
	if version := args.ConditionValues["versionid"]; args.Below || len(version) > 0 && version[0] != "" {
		return onVersion[args.Action]
	}
	return ""
}

func argsOf(r *http.Request, cred auth.Credentials, owner bool, action policy.Action, bucket, object string) policy.Args {
	return policy.Args{
		AccountName: cred.AccessKey, Groups: cred.Groups, Claims: cred.Claims, IsOwner: owner,
		Action: action, BucketName: bucket, ObjectName: object, ConditionValues: getConditionValues(r, "", cred),
	}
}

func withoutPrincipal(one policy.BPStatement) policy.Statement {
	return policy.Statement{
		Effect: one.Effect, Actions: one.Actions, NotActions: one.NotActions,
		Resources: one.Resources, NotResources: one.NotResources, Conditions: one.Conditions,
	}
}

// loadedPolicy reads no drive, and copies no settings.
func (sys *BucketMetadataSys) loadedPolicy(bucket string) (stored *policy.BucketPolicy, loaded bool) {
	sys.RLock()
	defer sys.RUnlock()
	if stored = sys.metadataMap[bucket].policyConfig; stored == nil {
		_, loaded = sys.metadataMap[bucket]
	}
	return stored, loaded || stored != nil
}

// policyFor returns nil for a bucket without a policy, and an error if that is unknown.
func policyFor(action policy.Action, bucket string) (*policy.BucketPolicy, error) {
	if globalBucketMetadataSys == nil || bucket == "" || !strings.HasPrefix(string(action), "s3:") {
		return nil, nil
	}
	stored, loaded := globalBucketMetadataSys.loadedPolicy(bucket)
	// These are usual for a bucket that does not exist, and must stay cheap.
	if loaded || action == policy.CreateBucketAction || action == policy.HeadBucketAction || action == policy.GetBucketLocationAction {
		return stored, nil
	}
	if isMinioMetaBucketName(bucket) || isReservedOrInvalidBucket(bucket, false) {
		return nil, nil
	}
	// Settings that are loaded for a missing bucket would stay in memory.
	if api := newObjectLayerFn(); api != nil {
		if _, err := api.GetBucketInfo(GlobalContext, bucket, BucketOptions{NoMetadata: true}); isErrBucketNotFound(err) {
			return nil, nil
		}
	}
	stored, err := globalPolicySys.Get(bucket)
	if errors.As(err, &BucketPolicyNotFound{}) || isErrBucketNotFound(err) {
		return nil, nil
	}
	return stored, err
}

// refusal is the error for a request that was not allowed. If the bucket's policy could not be read, it says why.
func refusal(action policy.Action, bucket string) APIErrorCode {
	if _, err := policyFor(action, bucket); err != nil {
		return toAPIErrorCode(GlobalContext, err)
	}
	return ErrAccessDenied
}

// deniedByBucket says whether a Deny in the bucket's policy binds this request.
func deniedByBucket(args policy.Args) bool {
	stored, err := policyFor(args.Action, args.BucketName)
	if err != nil {
		return !exemptFromDeny(args)
	}
	if stored == nil {
		return false
	}
	for i := range stored.Statements {
		if one := &stored.Statements[i]; one.Effect == policy.Deny && denies(one, args) {
			return !exemptFromDeny(args)
		}
	}
	return false
}

func exemptFromDeny(args policy.Args) bool {
	switch args.Action {
	case policy.GetBucketPolicyAction, policy.PutBucketPolicyAction, policy.DeleteBucketPolicyAction:
		if args.IsOwner {
			return true
		}
	}
	// The other site has applied the same policy to its client.
	if args.AccountName == siteReplicatorSvcAcc && globalSiteReplicationSys.isEnabled() {
		return true
	}
	permission, isSetting := settingsActions[args.Action]
	if !isSetting || args.AccountName == "" || args.ConditionValues[administrationHeader] == nil {
		return false
	}
	args.Action, args.BucketName = permission, ""
	return globalIAMSys.IsAllowed(args)
}

func denies(one *policy.BPStatement, args policy.Args) bool {
	if !deniesAction(one, args) || !namesCaller(one.Principal, args) {
		return false
	}
	if _, applies := args.Undecided.Remaining(one.Effect, one.Conditions); !applies {
		return false
	}
	if args.Below {
		return withoutPrincipal(*one).AppliesBelow(args)
	}
	resource := args.BucketName
	if args.ObjectName != "" {
		resource += SlashSeparator + strings.TrimPrefix(args.ObjectName, SlashSeparator)
	}
	values := args.ConditionValues
	if len(one.Resources) > 0 && !one.Resources.Match(resource, values) || one.NotResources.Match(resource, values) {
		return false
	}
	return one.Conditions.Evaluate(values)
}

// deniesAction also knows the other names of a request. Unlike in an Allow, s3:GetObjectVersion does not include s3:GetObject.
func deniesAction(one *policy.BPStatement, args policy.Args) bool {
	other := args.Also
	switch {
	case other != "":
	case args.Action == policy.HeadBucketAction:
		other = policy.ListBucketAction
	case args.Action == policy.PutObjectAction && len(args.ConditionValues["RequestObjectTagKeys"]) > 0:
		other = policy.PutObjectTaggingAction
	default:
		other = versionAction(args)
	}
	if len(one.Actions) == 0 {
		return !one.NotActions.Match(args.Action) && (args.Action != policy.HeadBucketAction || !one.NotActions.Match(other))
	}
	for action := range one.Actions {
		if action.Match(args.Action) || other != "" && action.Match(other) {
			return true
		}
	}
	return false
}

// namesCaller also reads the principals that a new policy cannot have: a user's name or ARN, and an account, which is all users.
func namesCaller(principal policy.Principal, args policy.Args) bool {
	if principal.AWS.Contains("*") || principal.Match(args.AccountName) {
		return true
	}
	for name := range principal.AWS {
		isAccount := strings.HasSuffix(name, ":root") || len(name) == 12 && strings.Trim(name, "0123456789") == ""
		if strings.HasPrefix(name, "arn:") {
			name = name[strings.LastIndex(name, SlashSeparator)+1:]
		}
		if args.AccountName != "" && (isAccount || slices.Contains(args.ConditionValues["username"], name)) {
			return true
		}
	}
	return false
}
