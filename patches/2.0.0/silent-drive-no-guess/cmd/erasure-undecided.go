// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "slices"

// isAbsence says whether a drive has answered that it has no such thing.
func isAbsence(err error) bool {
	return IsErr(err, errFileNotFound, errFileVersionNotFound, errVolumeNotFound)
}

// isSilence says whether a drive has told neither what it has nor that it has nothing.
func isSilence(err error) bool {
	return err != nil && !isAbsence(err)
}

// driveVote is what one drive has. The zero value is "nothing".
type driveVote struct {
	version string
	modTime int64
	failure error
}

// halfAgree says whether half of the drives have the same.
func halfAgree(errs []error, has func(drive int) driveVote) bool {
	votes := make(map[driveVote]int, 2)
	for i, err := range errs {
		var vote driveVote
		switch {
		case err == nil:
			vote = has(i)
		case IsErr(err, objectOpIgnoredErrs...):
			continue
		case isSilence(err):
			vote.failure = err // Such as a name that is too long: callers report it.
		}
		if votes[vote]++; decides(votes[vote], len(errs)) {
			return true
		}
	}
	return false
}

// undecided is the error for drives that do not agree. Its type lets clients delete an object
// that stays unreadable although all drives answer.
func undecided(errs []error) error {
	if slices.ContainsFunc(errs, isSilence) {
		return errErasureReadQuorum
	}
	return InsufficientReadQuorum{Err: errErasureReadQuorum, Type: RQInconsistentMeta}
}

// versionUndecided checks the drives' copies of one version.
func versionUndecided(metas []FileInfo, errs []error) error {
	// Copies that differ only in their time are read by their ETag.
	if countErrs(errs, nil) == len(errs) || halfAgree(errs, func(i int) driveVote {
		return driveVote{version: metas[i].VersionID + "/", modTime: metas[i].ModTime.UnixNano()}
	}) {
		return nil
	}
	return undecided(errs)
}

// newestUndecided checks whether the drives' lists of versions tell which one is current.
func newestUndecided(files []*xlMetaV2, errs []error) error {
	first := func(onlyNull bool) func(int) driveVote {
		return func(i int) driveVote {
			if files[i] == nil {
				return driveVote{}
			}
			for _, version := range files[i].versions {
				header := version.header
				if !header.FreeVersion() && (!onlyNull || header.VersionID == [16]byte{}) {
					return driveVote{version: string(header.VersionID[:]), modTime: header.ModTime}
				}
			}
			return driveVote{}
		}
	}
	// When all drives answer, a version that few have is a failed write. Only the null version is
	// replaced in place, so its copies can hide an acknowledged one.
	if halfAgree(errs, first(false)) || !slices.ContainsFunc(errs, isSilence) && halfAgree(errs, first(true)) {
		return nil
	}
	return undecided(errs)
}
