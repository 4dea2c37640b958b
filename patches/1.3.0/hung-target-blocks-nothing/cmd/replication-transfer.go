// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"time"

	"github.com/minio/madmin-go/v3"
)

// openForReplication holds the key's lock only while it reads the metadata. No write changes a
// data directory, so a later change of the version can only make the transfer fail.
func openForReplication(ctx context.Context, store ObjectLayer, bucket, object string, opts ObjectOptions) (*GetObjectReader, error) {
	lock := store.NewNSLock(bucket, encodeDirObject(object))
	held, err := lock.GetRLock(ctx, globalOperationTimeout)
	if err != nil {
		return nil, err
	}
	defer lock.RUnlock(held)
	opts.NoLock = true
	return store.GetObjectNInfo(ctx, bucket, object, nil, http.Header{}, opts)
}

// addSilentTargets marks the targets offline whose health check has timed out. The check gives no
// result for them, and a target without a result would count as new and online.
func addSilentTargets(results, earlier map[string]epHealth, asked []madmin.ServerProperties) {
	for _, target := range asked {
		health, known := earlier[target.Endpoint]
		if _, answered := results[target.Endpoint]; known && !answered {
			if !health.lastHCAt.IsZero() {
				health.offlineDuration += time.Since(health.lastHCAt)
			}
			health.Online, health.lastHCAt = false, time.Now()
			results[target.Endpoint] = health
		}
	}
}

func targetOffline(bucket, arn string) bool {
	target := globalBucketTargetSys.GetRemoteTargetClient(bucket, arn)
	return target != nil && globalBucketTargetSys.isOffline(target.EndpointURL())
}

// replicateWhileOnline is synchronous replication. The client stops waiting when all synchronous targets are offline.
func replicateWhileOnline(ctx context.Context, ri ReplicateObjectInfo, store ObjectLayer) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		replicateObject(GlobalContext, ri, store)
	}()
	for online := true; online; {
		select {
		case <-done:
			return
		case <-ctx.Done():
			return
		case <-time.After(time.Second):
		}
		online = false
		for arn, decision := range ri.Dsc.targetsMap {
			online = online || decision.Synchronous && !targetOffline(ri.Bucket, arn)
		}
	}
}
