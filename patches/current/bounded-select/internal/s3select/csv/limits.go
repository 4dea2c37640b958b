// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package csv

import (
	"bytes"
	"fmt"
)

// maxFields limits a record. Parsed, an empty field takes about a hundred bytes.
const maxFields = 100_000

// nextSplit returns a block of whole records. Only the last one can be longer than skip bytes.
func (r *Reader) nextSplit(skip int, dst []byte) ([]byte, error) {
	block, err := r.readSplit(skip, dst)
	comma := []byte(string(firstRune(r.args.FieldDelimiter)))
	if len(block) > skip+maxFields && bytes.Count(block[skip:], comma) > maxFields {
		return nil, errCSVParsingError(fmt.Errorf("a record has more than %d fields", maxFields))
	}
	return block, err
}
