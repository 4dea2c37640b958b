// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package jwt

import (
	"encoding/base64"
	"strings"
	"testing"
)

func TestDeepClaimsAreNotDecoded(t *testing.T) {
	encode := func(text string) string { return base64.RawURLEncoding.EncodeToString([]byte(text)) }
	for claims, accepted := range map[string]bool{
		`{"a":` + strings.Repeat("[", 5000) + strings.Repeat("]", 5000) + "}": false,
		`{"a":` + strings.Repeat("[", 63) + strings.Repeat("]", 63) + "}":     true,
		`{"a":"\"` + strings.Repeat("[", 5000) + `"}`:                         true,
	} {
		token := encode(`{"alg":"HS512","typ":"JWT"}`) + "." + encode(claims) + ".AAAA"
		if _, err := ParseUnverifiedMapClaims([]byte(token), NewMapClaims(), make([]byte, base64BufferSize)); (err == nil) != accepted {
			t.Errorf("claims of %d bytes: %v", len(claims), err)
		}
	}
}
