// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package csv

import (
	"bytes"
	"errors"
)

// AWS has the same limit for a record.
const quotedRecordLimit = 1 << 20

func firstRune(text string) rune {
	for _, first := range text {
		return first
	}
	return -1
}

// endsInQuotes follows whole lines as the parser does, for which a stray quote is text.
func (args *ReaderArgs) endsInQuotes(lines []byte, quoted bool) bool {
	quote, escape, comma := firstRune(args.QuoteCharacter), firstRune(args.QuoteEscapeCharacter), firstRune(args.FieldDelimiter)
	for line := range bytes.Lines(lines) {
		text := bytes.Runes(bytes.TrimSuffix(bytes.TrimSuffix(line, []byte("\n")), []byte("\r")))
		if !quoted && len(text) > 0 && text[0] == firstRune(args.CommentCharacter) {
			continue
		}
		for i := 0; i < len(text); i++ {
			last := i == len(text)-1
			switch {
			case !quoted:
				quoted = text[i] == quote && (i == 0 || text[i-1] == comma)
			case text[i] == escape && escape != quote, text[i] == quote && !last && text[i+1] == quote:
				i++
			case text[i] == quote:
				quoted = !last && text[i+1] != comma
			}
		}
	}
	return quoted
}

// completeRecord extends a block that ends at a line break inside a quoted field.
func (r *Reader) completeRecord(block []byte) ([]byte, error) {
	limit := len(block) + quotedRecordLimit
	for quoted := r.args.endsInQuotes(block, false); quoted; {
		if len(block) > limit {
			return nil, errCSVParsingError(errors.New("a quoted field has no end"))
		}
		line, err := r.buf.ReadBytes('\n')
		if block = append(block, line...); err != nil {
			return block, err
		}
		quoted = r.args.endsInQuotes(line, true)
	}
	return block, nil
}
