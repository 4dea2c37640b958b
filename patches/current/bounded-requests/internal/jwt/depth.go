// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package jwt

// maxClaimsDepth is far above what identity providers issue.
const maxClaimsDepth = 64

// nestsTooDeeply checks JSON that is decoded before its signature is known to be good.
func nestsTooDeeply(text []byte) bool {
	depth, quoted := 0, false
	for i := 0; i < len(text) && depth <= maxClaimsDepth; i++ {
		switch c := text[i]; {
		case c == '"':
			quoted = !quoted
		case quoted && c == '\\':
			i++
		case quoted:
		case c == '[' || c == '{':
			depth++
		case c == ']' || c == '}':
			depth--
		}
	}
	return depth > maxClaimsDepth
}
