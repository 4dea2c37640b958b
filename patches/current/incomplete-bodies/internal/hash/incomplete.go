// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package hash

import (
	"errors"
	"io"
)

// errIncomplete stands for a source's io.ErrUnexpectedEOF. With that error io.ReadFull reports a short
// last block, so readers of blocks take it for the regular end, and no digest or size is compared.
// The text is the same, because the server maps it to IncompleteBody.
var errIncomplete = errors.New(io.ErrUnexpectedEOF.Error())

// readSource repeats errIncomplete, because io.ReadFull drops an error that comes with a full block.
func (r *Reader) readSource(p []byte) (n int, err error) {
	if !r.incomplete {
		n, err = r.src.Read(p)
		r.incomplete = errors.Is(err, io.ErrUnexpectedEOF)
	}
	if r.incomplete {
		err = errIncomplete
	}
	return n, err
}
