// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// differsFromCurrent looks at one drive's copy of a key.
func (s keySpelling) differsFromCurrent(file *xlMetaV2) bool {
	if len(file.versions) == 0 {
		return false
	}
	current, err := file.ToFileInfo("", "", "", false, false)
	return err == nil && s.differs(notedSpelling(current.Metadata))
}

// checkWrite fails if a write would replace the object of another key. Only if a drive suggests that does
// it need a read quorum, so a damaged object can be overwritten.
func (s keySpelling) checkWrite(ctx context.Context, bucket, object string, files keyFiles) error {
	if s == anySpelling || !slices.ContainsFunc(files(), s.differsFromCurrent) {
		return nil
	}
	return s.checkStored(ctx, bucket, object, "")
}

// checkPut is checkWrite, except for the ordinary PUT that reads nothing. It leaves that to the drives, with
// the flag Fresh in its commits. The flag is not stored, and other builds ignore it in a commit.
func (s keySpelling) checkPut(ctx context.Context, bucket, object string, files keyFiles, commits []FileInfo) error {
	if s != withoutSlash || ordersVersions(bucket) {
		return s.checkWrite(ctx, bucket, object, files)
	}
	for i := range commits {
		commits[i].Fresh = true
	}
	return nil
}

var errWrittenWithSlash = errors.New("the key was written with a leading slash")

func replacesSlashedKey(commit FileInfo, stored *xlMetaV2) bool {
	return commit.Fresh && withoutSlash.differsFromCurrent(stored)
}

// settleSlashRefusals lets a quorum decide if some drives have refused a commit: they may be outdated, or the object
// may have expired. Then they commit, too. After an error, the caller undoes the commits of the other drives.
func settleSlashRefusals(ctx context.Context, bucket, object string, metadata []FileInfo, errs []error, commits []func() error) error {
	// Only its text comes back from another node.
	refused := func(err error) bool { return err != nil && err.Error() == errWrittenWithSlash.Error() }
	if !slices.ContainsFunc(errs, refused) {
		return nil
	}
	if err := withoutSlash.checkStored(ctx, bucket, object, ""); err != nil {
		return err
	}
	for i, err := range errs {
		if refused(err) {
			metadata[i].Fresh = false
			errs[i] = commits[i]()
		}
	}
	return nil
}

// checkForcedKeys fails if the directory that a forced delete removes holds an object that the request does not name.
func (z *erasureServerPools) checkForcedKeys(ctx context.Context, bucket, prefix string, spelling keySpelling) error {
	if isMinioMetaBucketName(bucket) {
		return nil
	}
	key, isFolder := strings.CutSuffix(prefix, SlashSeparator)
	if owner, isMetadata := strings.CutSuffix(key, SlashSeparator+xlStorageFormatFile); isMetadata {
		if copies, _, err := readKey(ctx, z.setsOf(owner), bucket, owner); err != nil || len(copies) > 0 {
			return cmp.Or(err, error(InvalidArgument{Bucket: bucket, Object: prefix, Err: fmt.Errorf(
				"this is the metadata of the object %q: delete that key if you mean it", decodeDirObject(owner))}))
		}
	}
	if !isFolder && !spelling.hasSlash() {
		return nil
	}
	if key == "" {
		return ObjectNameInvalid{Bucket: bucket, Object: prefix}
	}
	copies, _, err := readKey(ctx, z.setsOf(key), bucket, key)
	if err != nil {
		return err
	}
	for _, version := range copies {
		if isFolder {
			return InvalidArgument{Bucket: bucket, Object: prefix, Err: fmt.Errorf(
				"a forced delete of this folder would also remove the object %q: delete the folder's keys without force, or omit the final slash to remove both", key)}
		}
		if err := spelling.check(version.ToObjectInfo(bucket, key, true)); err != nil {
			return err
		}
	}
	if !spelling.hasSlash() {
		return nil
	}

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	below := make(chan itemOrErr[ObjectInfo])
	if err := z.Walk(ctx, bucket, key+SlashSeparator, below, WalkOptions{}); err != nil {
		return err
	}
	folder := strings.TrimSuffix(string(spelling), SlashSeparator) + SlashSeparator
	for version := range below {
		if version.Err != nil {
			return version.Err
		}
		// The folder object is beside the directory, and stays.
		if decodeDirObject(version.Item.Name) != key+SlashSeparator && !strings.HasPrefix(version.Item.UserDefined[slashKey], folder) {
			if err := spelling.check(version.Item); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}
