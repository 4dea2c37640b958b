// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package wildcard

// matchFromStar matches a pattern that begins with a star. It follows all ways to match at once, so
// each byte of the pattern costs at most one pass over str.
func matchFromStar(str, pattern string, simple bool) bool {
	// The lengths of the prefixes of str that match the pattern so far, ascending.
	ends := make([]int, 1, 256)
	for i := 0; i < len(pattern) && len(ends) > 0; i++ {
		symbol, first, last := pattern[i], ends[0], ends[len(ends)-1]
		switch {
		case symbol == '?' && simple && last == len(str):
			return true
		case symbol != '*':
			next := ends[:0]
			for _, end := range ends {
				if end < len(str) && (symbol == '?' || symbol == str[end]) {
					next = append(next, end+1)
				}
			}
			ends = next
		case i == 0 || pattern[i-1] != '*':
			ends = ends[:0]
			for end := first; end <= len(str); end++ {
				ends = append(ends, end)
			}
		}
	}
	return len(ends) > 0 && ends[len(ends)-1] == len(str)
}
