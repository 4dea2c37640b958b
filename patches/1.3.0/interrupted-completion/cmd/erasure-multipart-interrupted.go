// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "context"

// A drive completes an upload in steps: it truncates the upload's xl.meta, fills it with the
// object's metadata, and moves it to the object. A crash can stop each drive at another step.

// isObjectMetadata says whether a completion has overwritten this copy of an upload's metadata.
// An open upload describes its parts in files of their own.
func isObjectMetadata(fi FileInfo) bool {
	return len(fi.Parts) > 0 || fi.Deleted
}

// ignoreCompletedCopies counts a drive on which the completion has begun as one without the upload.
func ignoreCompletedCopies(metas []FileInfo, errs []error) {
	for i, fi := range metas {
		if errs[i] == nil && isObjectMetadata(fi) {
			metas[i], errs[i] = FileInfo{}, errFileNotFound
		}
	}
}

// uploadHasEnded says whether an upload without a quorum is beyond help. For a write that
// includes one on exactly half of the drives: the other half may have committed it, and would refuse
// a second commit of the same data directory.
func (er erasureObjects) uploadHasEnded(ctx context.Context, dir string, write bool) bool {
	// With its data the drive does not parse the file, so a truncated one is no error of the drive.
	files, answers := readAllRawFileInfo(ctx, er.getDisks(), minioMetaMultipartBucket, dir, true)
	return ctx.Err() == nil && tooFewUploadCopies(files, answers, write)
}

// tooFewUploadCopies assumes that each drive that does not answer has the upload.
func tooFewUploadCopies(files []RawFileInfo, answers []error, write bool) bool {
	possible, quorum := 0, (len(files)+1)/2
	for i, file := range files {
		if isAway(answers[i]) {
			possible++
			continue
		}
		var xl xlMetaV2
		if answers[i] != nil || xl.LoadOrConvert(file.Buf) != nil {
			continue
		}
		fi, err := xl.ToFileInfo(minioMetaMultipartBucket, "", "", false, true)
		if err != nil || isObjectMetadata(fi) {
			continue
		}
		possible++
		if quorum = fi.ReadQuorum(0); write {
			quorum = fi.WriteQuorum(0)
		}
	}
	return possible < quorum
}
