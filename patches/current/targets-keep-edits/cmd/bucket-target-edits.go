// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
)

// clientOf returns the client of one of the bucket's own targets, and whether the bucket's targets are loaded.
// The clients of all buckets share one table, and each holds the keys of its target. The caller holds the lock.
func (sys *BucketTargetSys) clientOf(bucket, arn string) (client arnTarget, loaded bool) {
	targets, loaded := sys.targetsMap[bucket]
	for i := range targets {
		if targets[i].Arn == arn {
			return sys.arnRemotesMap[arn], true
		}
	}
	return client, loaded
}

// lockTargets serializes the edits of a bucket's targets. Each reads them, asks the target, and saves them all.
func lockTargets(ctx context.Context, bucket string) (unlock func(), err error) {
	return lockSettings(ctx, pathJoin("targets", bucket))
}

// lockTargetsOrRefuse is for a handler. Without the lock, it answers the request and returns nil.
func lockTargetsOrRefuse(ctx context.Context, w http.ResponseWriter, r *http.Request, bucket string) (unlock func()) {
	unlock, err := lockTargets(ctx, bucket)
	if err != nil {
		writeErrorResponseJSON(ctx, w, toAPIError(ctx, err), r.URL)
	}
	return unlock
}
