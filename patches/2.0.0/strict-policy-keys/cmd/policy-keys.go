// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"cmp"
	"encoding/json"
	"strings"

	"github.com/minio/pkg/v3/policy"
)

// checkNewPolicy rejects a policy that has been parsed, but would not be enforced as it is written.
func checkNewPolicy[P any](text []byte, parsed *P) error {
	return cmp.Or(checkPolicyKeys(text), checkNegations(text), checkRepeatedKeys(json.NewDecoder(bytes.NewReader(text))), checkStorable(parsed))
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
	var document struct{ Statement []map[string]json.RawMessage }
	_ = json.Unmarshal(text, &document)
	for _, statement := range document.Statement {
		for key := range statement {
			switch strings.ToLower(key) {
			case "sid", "effect", "principal", "action", "resource", "notresource", "condition":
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
