// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"encoding/json"
	"strings"

	"github.com/minio/pkg/v3/policy"
)

// checkPolicyKeys takes a policy that has been parsed, so its syntax is right.
func checkPolicyKeys(text []byte) error {
	var document struct{ Statement []map[string]json.RawMessage }
	_ = json.Unmarshal(text, &document)
	for _, statement := range document.Statement {
		for key := range statement {
			switch strings.ToLower(key) {
			case "sid", "effect", "principal", "action", "notaction", "resource", "notresource", "condition":
			default:
				return policy.Errorf("unknown key '%s' in a statement", key)
			}
		}
	}
	return nil
}
