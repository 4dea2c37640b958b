// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// An upload can skip part numbers, so a part's number is not its position in ObjectInfo.Parts.

import (
	"cmp"
	"math"

	"github.com/minio/minio/internal/crypto"
	"github.com/minio/sio"
)

// partPosition returns the index of a part in o.Parts, or -1. Part 1 of an object with one part is the whole object.
func (o *ObjectInfo) partPosition(number int) int {
	if number == 1 && len(o.Parts) <= 1 {
		return 0
	}
	return objectPartIndex(o.Parts, number)
}

// partNumberIn returns the number of the part that a read asks for, or 0 for none.
func (opts *ObjectOptions) partNumberIn(o *ObjectInfo) int {
	switch {
	case !opts.PartByPosition || opts.PartNumber == 0 || len(o.Parts) == 0:
		return opts.PartNumber
	case opts.PartNumber > len(o.Parts):
		return math.MaxInt
	}
	return o.Parts[opts.PartNumber-1].Number
}

// uploadedSize returns a part's size without compression and encryption.
// The replica of an SSE-C object has the size of the ciphertext as its ActualSize.
func (o *ObjectInfo) uploadedSize(part ObjectPartInfo) int64 {
	if o.IsCompressed() {
		return max(part.ActualSize, 0)
	}
	if crypto.SSEC.IsEncrypted(o.UserDefined) && crypto.IsMultiPart(o.UserDefined) {
		if size, err := sio.DecryptedSize(uint64(part.Size)); err == nil {
			return int64(size)
		}
	}
	return cmp.Or(max(part.ActualSize, 0), part.Size)
}

// rangeOfPart returns a part's bytes within the object. That of an absent part cannot be satisfied.
func (o *ObjectInfo) rangeOfPart(number int) *HTTPRangeSpec {
	position := o.partPosition(number)
	if position < 0 {
		return &HTTPRangeSpec{Start: math.MaxInt64, End: -1}
	}
	span := HTTPRangeSpec{End: -1}
	for _, part := range o.Parts[:position] {
		span.Start += o.uploadedSize(part)
	}
	if position < len(o.Parts)-1 {
		span.End = span.Start + o.uploadedSize(o.Parts[position]) - 1
	}
	return &span
}

// within drops the suffix range of an empty object, which no Content-Range can express.
func (h *HTTPRangeSpec) within(o *ObjectInfo) *HTTPRangeSpec {
	if h != nil && h.IsSuffixLength {
		if size, err := o.GetActualSize(); err == nil && size == 0 {
			return nil
		}
	}
	return h
}
