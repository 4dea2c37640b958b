// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package s3select

import (
	"fmt"
	"io"
)

const (
	// maxJSONDepth is the limit that the decoder of documents has by itself.
	maxJSONDepth = 100
	// maxJSONValues limits a record. Decoded, a value of two bytes takes forty.
	maxJSONValues = 1_000_000
)

// jsonLimits fails at a record that is too deep or has too many values, before a decoder gets all of it.
type jsonLimits struct {
	io.ReadCloser
	depth, values   int
	quoted, escaped bool
	err             error
}

func (r *jsonLimits) Read(p []byte) (int, error) {
	if r.err != nil {
		return 0, r.err
	}
	n, err := r.ReadCloser.Read(p)
	for _, c := range p[:n] {
		switch {
		case r.escaped:
			r.escaped = false
		case c == '"':
			r.quoted = !r.quoted
		case r.quoted:
			r.escaped = c == '\\'
		case c == '}' || c == ']':
			if r.depth = max(r.depth-1, 0); r.depth == 0 {
				r.values = 0
			}
		case c == '{' || c == '[' || c == ',':
			if r.values++; c != ',' {
				r.depth++
			}
			if r.depth > maxJSONDepth || r.values > maxJSONValues {
				r.err = fmt.Errorf("a record has more than %d levels or %d values", maxJSONDepth, maxJSONValues)
				return 0, r.err
			}
		}
	}
	return n, err
}
