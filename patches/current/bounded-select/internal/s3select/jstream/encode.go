// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package jstream

import "encoding/json"

// appendJSON encodes all levels into one buffer. With json.Marshal, each level would copy and scan everything below it.
func appendJSON(text []byte, value any) (_ []byte, err error) {
	switch nested := value.(type) {
	case KVS:
		text = append(text, '{')
		for i := 0; err == nil && i < len(nested); i++ {
			if i > 0 {
				text = append(text, ',')
			}
			if text, err = appendJSON(text, nested[i].Key); err == nil {
				text, err = appendJSON(append(text, ':'), nested[i].Value)
			}
		}
		return append(text, '}'), err
	case []any:
		if nested == nil {
			break
		}
		text = append(text, '[')
		for i := 0; err == nil && i < len(nested); i++ {
			if i > 0 {
				text = append(text, ',')
			}
			text, err = appendJSON(text, nested[i])
		}
		return append(text, ']'), err
	}
	leaf, err := json.Marshal(value)
	return append(text, leaf...), err
}
