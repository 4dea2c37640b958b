// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"slices"
	"strings"
	"syscall"
)

// errWalkFailed makes a drive silent for the rest of a listing. It is no StorageErr, since another
// drive cannot continue a stream that has begun.
var errWalkFailed = errors.New("the drive cannot read a directory")

// errBaseUnread is errWalkFailed for damage in the walk's own directory, which a retry would meet again.
var errBaseUnread = errors.New("the drive cannot read the listed directory")

// isBaseUnread also knows the error as listPathRaw reports it, and from another node.
func isBaseUnread(err error) bool {
	return err != nil && strings.Contains(err.Error(), errBaseUnread.Error())
}

// isShortage tells the errors that pass, and say nothing about the file.
func isShortage(err error) bool {
	return IsErr(err, errTooManyOpenFiles, context.DeadlineExceeded, syscall.EMFILE, syscall.ENFILE, syscall.ENOMEM)
}

// isReadFailure adds the errors of a damaged drive. Those may last, so below its base they end no
// walk: a comparison of the drives would never get past them.
func isReadFailure(err error) bool {
	return isShortage(err) || IsErr(err, errFaultyDisk, errFileAccessDenied, syscall.EIO, syscall.EUCLEAN, syscall.EACCES)
}

const (
	unreadKeyMark = "unreadable"
	// unreadFolderMark is the metadata of an entry that follows a folder whose content the drive
	// cannot read. Other builds take it for a damaged copy of a folder object.
	unreadFolderMark = "unreadable folder"
)

// unreadFolders has the last such folder of each drive of a listing.
type unreadFolders []string

// peek returns a drive's next entry that is no mark.
func (folders unreadFolders) peek(drive int, r *metacacheReader) (metaCacheEntry, error) {
	for {
		entry, err := r.peek()
		if err != nil || string(entry.metadata) != unreadFolderMark {
			return entry, err
		}
		folders[drive] = entry.name
		r.skip(1)
	}
}

// silence returns errs, with an error for each drive that cannot tell whether it has the name.
func (folders unreadFolders) silence(name string, errs []error) []error {
	for drive, folder := range folders {
		if folder != "" && errs[drive] == nil && strings.HasPrefix(name, folder) {
			errs = slices.Clone(errs)
			errs[drive] = errWalkFailed
		}
	}
	return errs
}

// unreadMetadata stands in for an xl.meta that a walk cannot read. Like a damaged one it matches
// no other copy, and is no evidence that the key is absent.
func unreadMetadata() []byte {
	return []byte(unreadKeyMark)
}

// omitEndMarkAfter keeps the stream of a failed walk from looking complete. Its channel must be closed.
func (w *metacacheWriter) omitEndMarkAfter(err error) {
	if err != errWalkFailed && err != errBaseUnread {
		return
	}
	if w.streamWg.Wait(); w.streamErr == nil {
		w.mw.Flush()
		w.streamErr = err
	}
}
