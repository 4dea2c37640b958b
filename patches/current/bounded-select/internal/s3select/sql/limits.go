// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package sql

import (
	"fmt"
	"net/http"
	"strings"
)

const (
	// maxQueryLength is the limit of AWS.
	maxQueryLength = 256 << 10
	// maxNesting limits open brackets, and NOT in a row. The parser recurses for each.
	maxNesting = 64
	// maxRowMemory limits the values that a query takes from one row. It can name a large one many times.
	maxRowMemory = 32 << 20
	// valueMemory is roughly what a value costs beside its text.
	valueMemory = 32
	// MaxResultSize limits one record of the result.
	MaxResultSize = 1 << 20
)

// ErrRecordTooLarge ends a query whose record would need too much memory.
var ErrRecordTooLarge error = &s3Error{
	code:       "OverMaxRecordSize",
	message:    "The length of a record in the input or result is greater than maxCharsPerRecord of 1 MB.",
	statusCode: http.StatusBadRequest,
}

func errQueryTooLarge(format string, limit int) error {
	return &s3Error{code: "ExpressionTooLong", message: fmt.Sprintf(format, limit), statusCode: http.StatusBadRequest}
}

// checkQuerySize runs before the parser, and leaves syntax errors to it.
func checkQuerySize(query string) error {
	if len(query) > maxQueryLength {
		return errQueryTooLarge("The SQL expression has more than %d bytes.", maxQueryLength)
	}
	tokens, err := sqlLexer.Lex(strings.NewReader(query))
	if err != nil {
		return errQueryParseFailure(err)
	}
	for depth, negations := 0, 0; depth <= maxNesting && negations <= maxNesting; {
		token, err := tokens.Next()
		if err != nil {
			return errQueryParseFailure(err)
		}
		if token.EOF() {
			return nil
		}
		switch token.Value {
		case "(", "[":
			depth++
		case ")", "]":
			depth = max(depth-1, 0)
		}
		if negations++; !strings.EqualFold(token.Value, "NOT") {
			negations = 0
		}
	}
	return errQueryTooLarge("The SQL expression is nested more than %d levels deep.", maxNesting)
}

// size returns the bytes of text in a value, and how many values it consists of.
func (v *Value) size() (text, values int) {
	switch content := v.value.(type) {
	case string:
		text = len(content)
	case []byte:
		text = len(content)
	case []Value:
		for i := range content {
			moreText, moreValues := content[i].size()
			text, values = text+moreText, values+moreValues
		}
	}
	return text, values + 1
}

// meteredRow is an input record that counts the memory of the values that are taken from it.
type meteredRow struct {
	Record
	taken int
}

func (e *SelectStatement) metered(input Record) Record {
	e.row = meteredRow{Record: input}
	return &e.row
}

// evalNode is the only way from a row to a value.
func (e *JSONPath) evalNode(r Record, tableAlias string) (*Value, error) {
	value, err := e.lookUp(r, tableAlias)
	if row, ok := r.(*meteredRow); ok && err == nil {
		text, values := value.size()
		if row.taken += text + values*valueMemory; row.taken > maxRowMemory {
			return nil, ErrRecordTooLarge
		}
	}
	return value, err
}

// RecoverInto, deferred, turns a panic into an error. In a goroutine of a query, a panic would end the node.
func RecoverInto(err *error) {
	if cause := recover(); cause != nil {
		*err = fmt.Errorf("the query or its input cannot be processed: %v", cause)
	}
}
