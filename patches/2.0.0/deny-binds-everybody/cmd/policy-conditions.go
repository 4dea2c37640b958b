// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"encoding/json"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/tags"
	"github.com/minio/minio/internal/amztime"
	"github.com/minio/minio/internal/auth"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
	"github.com/minio/pkg/v3/policy/condition"
)

// addConditionValues adds what upstream leaves out.
func addConditionValues(values map[string][]string, r *http.Request, kind authType) {
	if kind == authTypeStreamingSignedTrailer || kind == authTypeStreamingUnsignedTrailer && isRequestSignatureV4(r) {
		values["signatureversion"], values["authType"] = []string{signV4Algorithm}, []string{"REST-HEADER"}
	}
	if text := r.Header.Get(xhttp.AmzObjectLockRetainUntilDate); text != "" {
		if until, err := amztime.ISO8601Parse(text); err == nil {
			values["object-lock-remaining-retention-days"] = []string{strconv.Itoa(int(math.Ceil(time.Until(until).Hours() / 24)))}
		}
	}
	if r.Header[administrationHeader] != nil {
		values[administrationHeader] = []string{"true"}
	}
}

// conditionsOfKey names the version that a delete removes. A bulk delete has it in its body.
func conditionsOfKey(r *http.Request, region string, cred auth.Credentials, action policy.Action, versionID string) map[string][]string {
	values := getConditionValues(r, region, cred)
	if action == policy.DeleteObjectAction || action == policy.DeleteObjectVersionAction {
		values["versionid"][0] = versionID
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
		if strings.HasPrefix(name, "X-Amz-") && name != xhttp.AmzObjectTagging && name != "X-Amz-Signature-Age" {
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

// mayFanOut checks each key that a form writes. The form's own key is none of them.
func mayFanOut(r *http.Request, form http.Header, cred auth.Credentials, bucket string, entries []minio.PutObjectFanOutEntry) bool {
	args := argsOf(r, cred, cred.AccessKey == globalActiveCred.AccessKey, policy.PutObjectFanOutAction, bucket, "")
	args.Also, args.ConditionValues = policy.PutObjectAction, conditionsOfForm(r, form, cred)
	for _, entry := range entries {
		if args.ObjectName = entry.Key; !IsValidObjectName(entry.Key) || !globalIAMSys.IsAllowed(args) {
			return false
		}
	}
	return true
}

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
		for _, unchecked := range []policy.Action{policy.ReplicateTagsAction, policy.GetObjectVersionForReplicationAction} {
			if one.Effect == policy.Deny && one.Actions.Contains(unchecked) {
				return policy.Errorf("%s is not supported in a Deny", unchecked)
			}
		}
		if one.Effect == policy.Deny && len(one.Conditions.Without(condition.ExistingObjectTag)) < len(one.Conditions) {
			reads := len(one.Actions) > 0
			for action := range one.Actions {
				reads = reads && strings.HasPrefix(string(action), "s3:GetObject")
			}
			if !reads {
				return policy.Errorf("s3:ExistingObjectTag in a Deny is supported only for actions that read an object")
			}
		}
	}
	return nil
}

// checkNegations rejects the operators that the server evaluates otherwise than AWS. Stored policies keep their meaning.
func checkNegations(text []byte) error {
	var document struct {
		Statement []struct {
			Effect    policy.Effect
			Condition map[string]map[string]any
		}
	}
	_ = json.Unmarshal(text, &document)
	for _, one := range document.Statement {
		for operator, keys := range one.Condition {
			// The server negates the result for the whole set instead of each value.
			if _, plain, qualified := strings.Cut(operator, ":"); qualified && strings.Contains(plain, "Not") {
				return policy.Errorf("%s is not supported: write %s for 'no value matches'", operator, plain)
			}
			// These comparisons are false for a missing key.
			delete(keys, string(condition.AWSCurrentTime))
			delete(keys, string(condition.AWSEpochTime))
			if one.Effect == policy.Deny && len(keys) > 0 && (operator == "NumericNotEquals" || operator == "DateNotEquals") {
				return policy.Errorf("%s is not supported in a Deny", operator)
			}
		}
	}
	return nil
}
