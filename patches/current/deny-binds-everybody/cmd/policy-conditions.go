// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"encoding/json"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/minio/minio-go/v7/pkg/tags"
	"github.com/minio/minio/internal/auth"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
	"github.com/minio/pkg/v3/policy/condition"
)

// conditionsOfKey adds what depends on the action. A bulk delete has its versions in the body, and a copy reads that of its source.
func conditionsOfKey(r *http.Request, region string, cred auth.Credentials, action policy.Action, versionID string) map[string][]string {
	if action != policy.CreateBucketAction {
		region = ""
	}
	values := getConditionValues(r, region, cred)
	switch action {
	case policy.DeleteObjectAction, policy.DeleteObjectVersionAction, policy.BypassGovernanceRetentionAction:
		values["versionid"][0] = canonicalVersion(versionID)
	case policy.GetObjectAction:
		if values[xhttp.AmzCopySource] != nil {
			_, values["versionid"][0] = sourceOfCopy(r)
		}
	}
	return values
}

// conditionsOfForm takes from the fields of a form what other uploads have in their headers.
func conditionsOfForm(r *http.Request, form http.Header, cred auth.Credentials) map[string][]string {
	judged := *r
	judged.Header = http.Header{}
	for name, values := range r.Header {
		if !strings.HasPrefix(name, "X-Amz-") {
			judged.Header[name] = values
		}
	}
	for name, values := range form {
		if strings.HasPrefix(name, "X-Amz-") && name != xhttp.AmzObjectTagging {
			judged.Header[name] = values
		}
	}
	if parsed, err := tags.ParseObjectXML(strings.NewReader(form.Get(postPolicyBucketTagging))); err == nil {
		judged.Header.Set(xhttp.AmzObjectTagging, parsed.String())
	}
	values := getConditionValues(&judged, "", cred)
	values["authType"], values["signatureversion"] = []string{"POST"}, []string{signV4Algorithm}
	if _, isV2 := form[xhttp.AmzSignatureV2]; isV2 {
		values["signatureversion"] = []string{signV2Algorithm}
	} else if signed, err := time.Parse(iso8601Format, form.Get(xhttp.AmzDate)); err == nil {
		values["signatureAge"] = []string{strconv.FormatInt(time.Since(signed).Milliseconds(), 10)}
	}
	return values
}

var changesTags = policy.NewActionSet(
	policy.PutObjectTaggingAction, policy.PutObjectVersionTaggingAction, policy.DeleteObjectTaggingAction, policy.DeleteObjectVersionTaggingAction,
)

// checkEnforceable rejects a new bucket policy that would not work as on AWS.
func checkEnforceable(text []byte, parsed *policy.BucketPolicy) error {
	var document struct {
		Statement []struct{ Principal any }
	}
	_ = json.Unmarshal(text, &document)
	for _, one := range document.Statement {
		if kinds, _ := one.Principal.(map[string]any); len(kinds) > 1 {
			return policy.Errorf("only the Principal * is supported")
		}
	}
	for _, one := range parsed.Statements {
		if len(one.Principal.AWS) != 1 || !one.Principal.AWS.Contains("*") {
			return policy.Errorf("only the Principal * is supported: name users in a condition on aws:username, or give them an IAM policy")
		}
		for _, unchecked := range uncheckedActions {
			if one.Effect == policy.Deny && one.Actions.Contains(unchecked) {
				return policy.Errorf("%s is not supported in a Deny", unchecked)
			}
		}
		if one.Effect == policy.Deny && len(one.Conditions.Without(condition.ExistingObjectTag)) < len(one.Conditions) {
			reads := len(one.Actions) > 0
			for action := range one.Actions {
				reads = reads && (strings.HasPrefix(string(action), "s3:GetObject") || changesTags.Contains(action))
			}
			if !reads {
				return policy.Errorf("s3:ExistingObjectTag in a Deny is supported only for actions that read an object or change its tags")
			}
		}
	}
	return nil
}
