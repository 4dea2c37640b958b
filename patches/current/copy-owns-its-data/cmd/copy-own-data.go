// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"

	xhttp "github.com/minio/minio/internal/http"
)

// updatesReplica says whether a copy is onto the source version itself, which is how replication sends metadata.
func updatesReplica(srcOpts, dstOpts ObjectOptions) bool {
	return dstOpts.VersionID != "" && dstOpts.VersionID == srcOpts.VersionID
}

// selfCopyReusesData says whether a copy onto the source's own key can write metadata only.
func selfCopyReusesData(src ObjectInfo, srcOpts, dstOpts ObjectOptions, compress bool) bool {
	switch {
	case src.Legacy:
		return false
	case updatesReplica(srcOpts, dstOpts):
		return true
	case src.IsCompressed() != compress:
		return false
	case dstOpts.Versioned:
		// Versions can share a data directory. Other builds delete a shared tier object too early.
		return srcOpts.VersionID != dstOpts.VersionID && src.TransitionedObject.Status == ""
	default:
		// While versioning is suspended, only the null version may change.
		return srcOpts.VersionID == "" && (src.VersionID == "" || src.VersionID == nullVersionID)
	}
}

// dropStorageState removes the metadata that says where the source of a copy has its data.
func dropStorageState(src ObjectInfo) {
	delete(src.UserDefined, archiveInfoMetadataKey) // The index of a ZIP file has the encryption of its source. A read rebuilds it.
	delete(src.UserDefined, archiveTypeMetadataKey)
	delete(src.UserDefined, xhttp.AmzRestore)
	delete(src.UserDefined, xhttp.AmzRestoreExpiryDays)
	delete(src.UserDefined, xhttp.AmzRestoreRequestDate)
	delete(src.UserDefined, ReservedMetadataPrefixLower+"inline-data")
	if src.UserDefined[xhttp.AmzStorageClass] == src.TransitionedObject.Tier {
		delete(src.UserDefined, xhttp.AmzStorageClass)
	}
}

// checkSourceUnchanged fails if the source of a copy onto its own key is no longer what the caller has read,
// whose metadata would then describe other data. The caller holds the key's lock. The error is a 503, which clients retry.
func checkSourceUnchanged(ctx context.Context, store ObjectLayer, bucket, object string, read ObjectInfo, opts ObjectOptions) error {
	stored, err := store.GetObjectInfo(ctx, bucket, object, ObjectOptions{VersionID: opts.VersionID, NoLock: true, NoAuditLog: true})
	if err == nil && (!stored.ModTime.Equal(read.ModTime) || stored.TransitionedObject != read.TransitionedObject) {
		return InsufficientWriteQuorum{}
	}
	return err
}
