// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A client's delete without a version ID reaches a replica with one. It needs no more permissions there.

import (
	"context"
	"net/http"

	"github.com/minio/minio/internal/bucket/lifecycle"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

func isReplicatedDelete(r *http.Request) bool {
	return r.Method == http.MethodDelete && isReplicaHeader(r.Header)
}

// bringsMarker says whether a delete names the ID of a new delete marker. checkMarkerIsNew holds it to that.
func bringsMarker(r *http.Request) bool {
	return isReplicatedDelete(r) && r.Header.Get(xhttp.MinIOSourceDeleteMarker) == "true"
}

// carriesPlainDelete is also true for a folder marker, whose only version any delete removes.
// On a backup site, the source may also take back the marker of an erased key, which holds no data.
func carriesPlainDelete(r *http.Request, object, versionID string) bool {
	return bringsMarker(r) || isReplicatedDelete(r) && isDirObject(object) && versionID == nullVersionID ||
		keepVersions && lifecycle.IsErasure(versionID)
}

// checkMarkerIsNew authorizes the removal of a version if the marker's ID may be taken. It runs under the key's lock.
func checkMarkerIsNew(ctx context.Context, r *http.Request, found ObjectInfo, lookup error) error {
	if !bringsMarker(r) || found.Name == "" && isMissing(lookup) {
		return nil
	}
	removal := r.Clone(r.Context())
	removal.Header.Del(xhttp.MinIOSourceDeleteMarker)
	if authorizeRequest(ctx, removal, policy.DeleteObjectAction) != ErrNone {
		return errAuthentication
	}
	return nil
}
