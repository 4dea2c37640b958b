// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"syscall"
)

// errWalkFailed makes a drive silent for the rest of a listing. It is no StorageErr, since another
// drive cannot continue a stream that has begun.
var errWalkFailed = errors.New("the drive cannot read a directory")

// isShortage tells the errors that pass, and say nothing about the file.
func isShortage(err error) bool {
	return IsErr(err, errTooManyOpenFiles, context.DeadlineExceeded, syscall.EMFILE, syscall.ENFILE, syscall.ENOMEM)
}

// isReadFailure adds the errors of a damaged drive. Those may last, so below its base they end no
// walk: a comparison of the drives would never get past them.
func isReadFailure(err error) bool {
	return isShortage(err) || IsErr(err, errFaultyDisk, syscall.EIO, syscall.EUCLEAN)
}

// unreadMetadata stands in for an xl.meta that a walk cannot read. Like a damaged one it matches
// no other copy, and is no evidence that the key is absent.
func unreadMetadata() []byte {
	return []byte("unreadable")
}

// omitEndMarkAfter keeps the stream of a failed walk from looking complete. Its channel must be closed.
func (w *metacacheWriter) omitEndMarkAfter(err error) {
	if err != errWalkFailed {
		return
	}
	if w.streamWg.Wait(); w.streamErr == nil {
		w.mw.Flush()
		w.streamErr = err
	}
}
