// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// A restore must not undo a delete, but that of a version, or of a key that is absent, leaves no trace. So each restore
// holds a lease while it runs, and meanwhile such deletes are recorded for it. The records go with the last lease.
const (
	retrievalFolder  = "retrievals"
	retrievalRuns    = retrievalFolder + "/runs.json"
	retrievalDeletes = retrievalFolder + "/deletes/"
	retrievalLease   = 3 * time.Minute
	// The run of a delete during which the leases could not be read.
	anyRun = "*"
	// Deletes are recorded this much longer than jobs may run, which covers their heartbeat and the nodes' clocks.
	retrievalGrace = time.Minute
	// A node trusts this long that no restore runs, so a restore waits as long at its start.
	retrievalNotice = 100 * time.Millisecond
)

var errRetrievalLapsed = AdminError{
	Code: "XMinioRetrievalLapsed", StatusCode: http.StatusConflict,
	Message: "the restore has not renewed its lease, so it may have missed deletes",
}

// readRecord leaves value as it is if the file does not exist.
func (z *erasureServerPools) readRecord(ctx context.Context, name string, value any, opts ObjectOptions) error {
	opts.NoAuditLog = true
	content, _, err := readStoredConfig(ctx, z, name, opts)
	if err == nil {
		return json.Unmarshal(content, value)
	}
	if errors.Is(err, errConfigNotFound) {
		return nil
	}
	return err
}

func (z *erasureServerPools) writeRecord(ctx context.Context, name string, value any) error {
	content, _ := json.Marshal(value)
	return saveConfigWithOpts(ctx, z, name, content, ObjectOptions{MaxParity: true, NoAuditLog: true})
}

// retrievalLeases returns the end of each run's lease.
func (z *erasureServerPools) retrievalLeases(ctx context.Context) (map[string]time.Time, error) {
	leases := map[string]time.Time{}
	err := z.readRecord(ctx, retrievalRuns, &leases, ObjectOptions{})
	maps.DeleteFunc(leases, func(_ string, end time.Time) bool { return time.Since(end) > retrievalGrace })
	return leases, err
}

func (z *erasureServerPools) checkRetrievalRun(ctx context.Context, id string) error {
	leases, err := z.retrievalLeases(ctx)
	if err == nil && leases[id].Before(UTCNow()) {
		return errRetrievalLapsed
	}
	return err
}

func (z *erasureServerPools) changeRetrievalRuns(ctx context.Context, method, id string) error {
	lock := z.NewNSLock(minioMetaBucket, retrievalRuns+".lock")
	held, err := lock.GetLock(ctx, globalOperationTimeout)
	if err != nil {
		return err
	}
	defer lock.Unlock(held)
	ctx = held.Context()

	leases, err := z.retrievalLeases(ctx)
	if err != nil {
		return err
	}
	if method == http.MethodPut && leases[id].Before(UTCNow()) {
		return errRetrievalLapsed
	}
	if method == http.MethodDelete {
		delete(leases, id)
	}
	if len(leases) == 0 {
		if _, err = z.DeleteObject(ctx, minioMetaBucket, retrievalDeletes, ObjectOptions{DeletePrefix: true, NoAuditLog: true}); err != nil {
			return err
		}
	}
	if method != http.MethodDelete {
		leases[id] = UTCNow().Add(retrievalLease)
	}
	return z.writeRecord(ctx, retrievalRuns, leases)
}

// noRetrievalAt is when this node began its last read that found no lease.
var noRetrievalAt atomic.Pointer[time.Time]

// watchingRuns returns the restores that have to learn of this request's deletes.
func (z *erasureServerPools) watchingRuns(ctx context.Context, bucket string) ([]string, error) {
	began := time.Now()
	if last := noRetrievalAt.Load(); last != nil && began.Sub(*last) < retrievalNotice {
		return nil, nil
	}
	if !isClientDelete(ctx) || isMinioMetaBucketName(bucket) || !globalBucketVersioningSys.Enabled(bucket) {
		return nil, nil
	}
	leases, err := z.retrievalLeases(ctx)
	if err == nil && len(leases) == 0 {
		noRetrievalAt.Store(&began)
	}
	return slices.Collect(maps.Keys(leases)), err
}

func deletesRecord(bucket, object string) string {
	return retrievalDeletes + getSHA256Hash([]byte(bucket+SlashSeparator+object))
}

// recordedDeletes returns the version IDs that clients have deleted during a run, and "" for the key itself. The caller holds the key's lock.
func (z *erasureServerPools) recordedDeletes(ctx context.Context, run, bucket, object string) (ids []string, err error) {
	var entries []string
	err = z.readRecord(ctx, deletesRecord(bucket, object), &entries, ObjectOptions{NoLock: true})
	for _, entry := range entries {
		if owner, id, found := strings.Cut(entry, SlashSeparator); found && (owner == run || owner == anyRun) {
			ids = append(ids, id)
		}
	}
	return ids, err
}

// recordDelete adds an entry RUN/VERSION for each run. A run that begins later does not see them.
func (z *erasureServerPools) recordDelete(ctx context.Context, runs []string, bucket string, object ObjectV) error {
	var entries []string
	name := deletesRecord(bucket, object.ObjectName)
	if err := z.readRecord(ctx, name, &entries, ObjectOptions{NoLock: true}); err != nil {
		return err
	}
	known := len(entries)
	for _, run := range runs {
		if entry := run + SlashSeparator + object.VersionID; !slices.Contains(entries, entry) {
			entries = append(entries, entry)
		}
	}
	if len(entries) == known {
		return nil
	}
	return z.writeRecord(ctx, name, entries)
}

// noteDeletes is called under the keys' locks: before the delete of a version, and after that of a key if it has changed nothing.
func (z *erasureServerPools) noteDeletes(ctx context.Context, bucket string, objects ...ObjectV) error {
	if len(objects) == 0 {
		return nil
	}
	runs, unknown := z.watchingRuns(ctx, bucket)
	if unknown != nil {
		runs = []string{anyRun}
	}
	if len(runs) == 0 {
		return nil
	}
	for _, object := range objects {
		// No delete fails because of a set without quorum, unless a restore is known to run.
		if err := z.recordDelete(ctx, runs, bucket, object); err != nil && unknown == nil {
			return err
		}
	}
	return nil
}

func (z *erasureServerPools) noteVersionDeletes(ctx context.Context, bucket string, objects []ObjectToDelete) error {
	var versions []ObjectV
	for _, object := range objects {
		if object.VersionID != "" {
			versions = append(versions, object.ObjectV)
		}
	}
	return z.noteDeletes(ctx, bucket, versions...)
}

// checkForcedDelete lets the forced delete of a prefix wait until no restore could bring its keys back.
func (z *erasureServerPools) checkForcedDelete(ctx context.Context, bucket string) error {
	if runs, _ := z.watchingRuns(ctx, bucket); len(runs) > 0 {
		return SlowDown{}
	}
	return nil
}

func isMissing(err error) bool { return isErrObjectNotFound(err) || isErrVersionNotFound(err) }
