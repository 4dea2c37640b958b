// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "github.com/minio/pkg/v3/policy"

// builtinPolicy returns the definition that applies while no file overwrites it, or nil.
func builtinPolicy(name string) *policy.Policy {
	for _, builtin := range policy.DefaultPolicies {
		if builtin.Name == name {
			return &builtin.Definition
		}
	}
	return nil
}
