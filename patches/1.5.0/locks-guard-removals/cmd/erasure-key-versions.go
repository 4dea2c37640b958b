// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"slices"

	"github.com/google/uuid"
)

// storedVersion is one pool's copy of a version.
type storedVersion struct {
	FileInfo
	set *erasureObjects
}

// id returns the version ID as a request names it.
func (v storedVersion) id() string { return cmp.Or(v.VersionID, nullVersionID) }

// setsOf returns the erasure set of a key in each pool.
func (z *erasureServerPools) setsOf(object string) []*erasureObjects {
	sets := make([]*erasureObjects, len(z.serverPools))
	for i, pool := range z.serverPools {
		sets[i] = pool.getHashedSet(object)
	}
	return sets
}

// readKey returns all copies of a key's versions in the order in which reads prefer them: newest
// first, then by pool. Free versions, which only name a tier's object to remove, are returned apart.
// It fails if a set cannot tell whether a version exists.
func readKey(ctx context.Context, sets []*erasureObjects, bucket, object string) (copies, free []storedVersion, err error) {
	for _, set := range sets {
		versions, err := set.readVersions(ctx, bucket, object)
		if err != nil {
			return nil, nil, err
		}
		for _, fi := range versions {
			if fi.TierFreeVersion() {
				free = append(free, storedVersion{fi, set})
			} else {
				copies = append(copies, storedVersion{fi, set})
			}
		}
	}
	slices.SortStableFunc(copies, func(a, b storedVersion) int { return b.ModTime.Compare(a.ModTime) })
	return copies, free, nil
}

// readVersions returns the versions of a key that have a quorum in this set.
func (er *erasureObjects) readVersions(ctx context.Context, bucket, object string) ([]FileInfo, error) {
	files, errs := readAllRawFileInfo(ctx, er.getDisks(), bucket, object, false)
	var answers []*xlMetaV2
	for i, file := range files {
		meta := new(xlMetaV2)
		if isAbsence(errs[i]) || errs[i] == nil && meta.LoadOrConvert(file.Buf) == nil {
			answers = append(answers, meta)
		}
	}
	if !decides(len(answers), len(files)) {
		return nil, toObjectErr(errErasureReadQuorum, bucket, object)
	}

	votes := countVersionVotes(answers, len(files))
	if slices.ContainsFunc(answers, func(meta *xlMetaV2) bool { return len(meta.versions) != len(votes) }) {
		er.addPartial(bucket, object, "") // The scanner does not heal a version whose expiry looks due.
	}
	var versions []FileInfo
	for _, vote := range votes {
		fi, err := er.readVotedVersion(ctx, bucket, object, vote)
		switch {
		case err == nil:
			versions = append(versions, fi)
		case !isErrObjectNotFound(err) && !isErrVersionNotFound(err) && !vote.header.FreeVersion():
			return nil, err
		}
	}
	return versions, nil
}

// versionVote is what the drives of a set say about one version ID.
type versionVote struct {
	header  xlMetaV2VersionHeader
	holders int
	agreed  *xlMetaV2 // A file with the copy that a quorum shares, or nil.
	index   int       // The position of that copy in the file.
}

// countVersionVotes returns, newest first, a vote for each version except those that most drives lack.
func countVersionVotes(answers []*xlMetaV2, drives int) (votes []*versionVote) {
	byID := make(map[[16]byte]*versionVote)
	equal := make(map[xlMetaV2VersionHeader]int)
	for _, meta := range answers {
		for i, version := range meta.versions {
			header := version.header
			vote := byID[header.VersionID]
			if vote == nil {
				vote = &versionVote{header: header}
				byID[header.VersionID], votes = vote, append(votes, vote)
			}
			vote.holders++
			if equal[header]++; isWriteQuorum(int(header.EcM), equal[header], drives) {
				vote.header, vote.agreed, vote.index = header, meta, i
			}
		}
	}
	votes = slices.DeleteFunc(votes, func(vote *versionVote) bool { return isMajority(len(answers)-vote.holders, drives) })
	slices.SortStableFunc(votes, func(a, b *versionVote) int {
		return cmp.Or(cmp.Compare(b.header.ModTime, a.header.ModTime), cmp.Compare(a.index, b.index))
	})
	return votes
}

// readVotedVersion decodes the agreed copy. If the drives differ, it decides as a client's read does.
func (er *erasureObjects) readVotedVersion(ctx context.Context, bucket, object string, vote *versionVote) (FileInfo, error) {
	if vote.agreed != nil {
		version, err := vote.agreed.getIdx(vote.index)
		if err != nil {
			return FileInfo{}, err
		}
		return version.ToFileInfo(bucket, object, true)
	}
	id := nullVersionID
	if vote.header.VersionID != uuid.Nil {
		id = uuid.UUID(vote.header.VersionID).String()
	}
	return er.readOneVersion(ctx, bucket, object, id)
}

func (er *erasureObjects) readOneVersion(ctx context.Context, bucket, object, id string) (FileInfo, error) {
	fi, _, _, err := er.getObjectFileInfo(ctx, bucket, object, ObjectOptions{VersionID: id}, false)
	return fi, err
}

// removeCopies removes copies of one key, given in the order of readKey. The pool with the newest
// copy comes last, so that a failure uncovers no older one. The caller holds the key's lock.
func removeCopies(ctx context.Context, bucket, object string, copies []storedVersion, opts ObjectOptions) error {
	var sets []*erasureObjects
	bySet := make(map[*erasureObjects][]ObjectToDelete)
	for _, version := range copies {
		if bySet[version.set] == nil {
			sets = append(sets, version.set)
		}
		bySet[version.set] = append(bySet[version.set], ObjectToDelete{ObjectV: ObjectV{ObjectName: object, VersionID: version.id()}})
	}
	if !opts.DataMovement {
		if err := checkCopiesRemoval(bucket, copies); err != nil {
			return err
		}
	}
	opts.NoAuditLog = true
	for _, set := range slices.Backward(sets) {
		var ids []string
		for _, version := range bySet[set] {
			ids = append(ids, version.VersionID)
		}
		if err := set.saveLockedCopies(ctx, bucket, object, ids...); err != nil {
			return err
		}
		_, errs := set.DeleteObjects(ctx, bucket, bySet[set], opts)
		for _, err := range errs {
			if err != nil {
				return err
			}
		}
	}
	return nil
}
