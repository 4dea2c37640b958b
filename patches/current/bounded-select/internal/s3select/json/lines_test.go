// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package json

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

// A server takes this reader only on a CPU without SIMD, such as ARM.
func TestLinesWithoutSIMDAreBoundedAndKeepErrors(t *testing.T) {
	for name, test := range map[string]struct {
		input   io.Reader
		records int
	}{
		"shortest records":         {strings.NewReader(strings.Repeat("0\n", 70_000)), 70_000},
		"many records in one line": {strings.NewReader(strings.Repeat("{}", jsonSplitSize+100)), -1},
		"failed read":              {io.MultiReader(strings.NewReader("{}\n"), iotest.ErrReader(io.ErrClosedPipe)), -1},
	} {
		reader, records := NewPReader(io.NopCloser(test.input), &ReaderArgs{}), 0
		record, err := reader.Read(nil)
		for ; err == nil; records++ {
			record, err = reader.Read(record)
		}
		if reader.Close(); err != io.EOF {
			records = -1
		}
		if records != test.records {
			t.Errorf("%s: %d records, and %v", name, records, err)
		}
	}
}
