// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/minio/pkg/v3/policy"
)

// checkNewPolicy rejects a policy that has been parsed, but would not be enforced as it is written.
func checkNewPolicy[P any](text []byte, parsed *P) error {
	return cmp.Or(checkPolicyKeys(text), checkConditions(text), checkRepeatedKeys(json.NewDecoder(bytes.NewReader(text))), checkStorable(parsed))
}

// checkStorable fails if the other nodes could not read the policy.
func checkStorable[P any](parsed *P) error {
	stored, err := json.Marshal(parsed)
	if err == nil {
		err = json.Unmarshal(stored, new(P))
	}
	if err != nil {
		return policy.Errorf("the policy cannot be stored: %v", err)
	}
	return nil
}

// checkRepeatedKeys reads one value. The parser would keep only the last of two equal keys.
func checkRepeatedKeys(decoder *json.Decoder) error {
	opening, err := decoder.Token()
	if _, nested := opening.(json.Delim); !nested {
		return err
	}
	for seen := map[json.Token]bool{}; decoder.More(); {
		if opening == json.Delim('{') {
			key, _ := decoder.Token()
			if seen[key] {
				return policy.Errorf("the key '%v' is repeated: merge its values", key)
			}
			seen[key] = true
		}
		if err := checkRepeatedKeys(decoder); err != nil {
			return err
		}
	}
	_, err = decoder.Token()
	return err
}

func checkPolicyKeys(text []byte) error {
	// The parser stops after one document, and the checks here would read none.
	if !json.Valid(text) {
		return policy.Errorf("the policy must be one JSON document")
	}
	var document struct{ Statement []map[string]json.RawMessage }
	_ = json.Unmarshal(text, &document)
	if len(document.Statement) == 0 { // An access key would get all permissions of its user.
		var fields map[string]json.RawMessage
		_ = json.Unmarshal(text, &fields)
		for key := range fields {
			if !slices.Contains([]string{"version", "id", "statement"}, strings.ToLower(key)) {
				return policy.Errorf("unknown key '%s' in a policy without statements", key)
			}
		}
	}
	for _, statement := range document.Statement {
		seen := map[string]bool{}
		for key := range statement {
			// The parser ignores their case.
			if seen[strings.ToLower(key)] {
				return policy.Errorf("the key '%s' is repeated: merge its values", key)
			}
			seen[strings.ToLower(key)] = true
			switch strings.ToLower(key) {
			case "sid", "effect", "principal", "action", "condition":
			case "resource", "notresource":
				var resources policy.ResourceSet
				_ = json.Unmarshal(statement[key], &resources)
				for one := range resources {
					// The parser takes the first star for the ARN.
					if strings.HasPrefix(one.String(), "*") && strings.Trim(one.Pattern, "*") != "" {
						return policy.Errorf("'%v' is no ARN: begin it with %s", one, policy.ResourceARNPrefix)
					}
				}
			case "notaction":
				var actions policy.ActionSet
				_ = json.Unmarshal(statement[key], &actions)
				if actions.Contains(policy.GetObjectVersionAction) && !actions.Contains(policy.GetObjectAction) {
					return policy.Errorf("s3:GetObjectVersion includes s3:GetObject: name both in NotAction, or neither")
				}
				for action := range actions {
					if !action.IsValid() && !policy.AdminAction(action).IsValid() && !policy.KMSAction(action).IsValid() && !policy.STSAction(action).IsValid() {
						return policy.Errorf("unsupported action '%v' in NotAction", action)
					}
				}
			default:
				return policy.Errorf("unknown key '%s' in a statement", key)
			}
		}
	}
	return nil
}
