// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// The permission to replicate can depend on tags. A request is admitted by the tags that it brings,
// and checked again by those of the stored version that it changes, replaces or deletes.

import (
	"cmp"
	"context"
	"net/http"

	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

// checkStoredTags fails unless the writer of a request with this header may replicate to the stored version.
func (by writer) checkStoredTags(header http.Header, stored ObjectInfo) error {
	header = header.Clone()
	header.Set(xhttp.AmzObjectTagging, stored.UserTags)
	if !by.may(by.args(policy.ReplicateObjectAction, stored.Bucket, stored.Name, by.conditions(header))) {
		return errAuthentication
	}
	return nil
}

type replicaGuardKey struct{}

// withReplicaGuard makes a commit under this context ask check before it replaces a version.
func withReplicaGuard(ctx context.Context, check func(stored ObjectInfo) error) context.Context {
	return context.WithValue(ctx, replicaGuardKey{}, check)
}

// guardReplica is for the context of a handler that writes, before it has authenticated the caller.
func guardReplica(ctx context.Context, r *http.Request) context.Context {
	if !replicates(r, policy.PutObjectAction) {
		return ctx
	}
	return withReplicaGuard(ctx, func(stored ObjectInfo) error {
		by := writerOf(ctx, r)
		return cmp.Or(by.checkStoredTags(r.Header, stored), by.checkResentRetention(r.Header, stored))
	})
}

// guardMember is for one member of an archive.
func guardMember(ctx context.Context, by writer, write objectWrite) context.Context {
	if !write.replica {
		return ctx
	}
	return withReplicaGuard(ctx, func(stored ObjectInfo) error {
		return by.checkStoredTags(write.header, stored)
	})
}

// checkReplicaGuard reads the version only for a request that replicates. A commit holds the key's lock.
func checkReplicaGuard(ctx context.Context, bucket, object, versionID string) error {
	check, guarded := ctx.Value(replicaGuardKey{}).(func(ObjectInfo) error)
	if !guarded || isMinioMetaBucketName(bucket) {
		return nil
	}
	stored, err := newObjectLayerFn().GetObjectInfo(ctx, bucket, decodeDirObject(object), ObjectOptions{VersionID: cmp.Or(versionID, nullVersionID), NoLock: true})
	switch {
	case err == nil:
		return check(stored)
	case isErrObjectNotFound(err) || isErrVersionNotFound(err) || isErrMethodNotAllowed(err):
		return nil
	case isErrReadQuorum(err):
		return check(ObjectInfo{Bucket: bucket, Name: decodeDirObject(object)}) // The replica may be the repair of a lost version.
	}
	return err
}

// checkReplicatedDelete runs under the key's lock. found is what the delete names, if it exists.
func checkReplicatedDelete(ctx context.Context, r *http.Request, found ObjectInfo) error {
	if found.Name == "" || found.DeleteMarker || !replicates(r, policy.DeleteObjectAction) {
		return nil
	}
	return writerOf(ctx, r).checkStoredTags(r.Header, found)
}
