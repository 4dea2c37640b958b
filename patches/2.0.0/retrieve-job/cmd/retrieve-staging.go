// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"slices"
	"sync"
)

// stagedPut lets a PutObject wait between the write of its data and its commit.
type stagedPut struct {
	bucket  string
	written chan struct{}
	turn    chan context.Context // Gets the context of the key's lock, or is closed.
}

type stagedPutKey struct{}

// stagePut returns when the data is on the drives. opts must have NoLock.
func stagePut(ctx context.Context, store ObjectLayer, bucket, key string, data *PutObjReader, opts ObjectOptions) (commit func(context.Context) (ObjectInfo, error), discard func(), err error) {
	put := &stagedPut{bucket, make(chan struct{}), make(chan context.Context, 1)}
	ended := make(chan struct{})
	var stored ObjectInfo
	var failure error
	go func() {
		defer close(ended)
		stored, failure = store.PutObject(context.WithValue(ctx, stagedPutKey{}, put), bucket, key, data, opts)
	}()
	discard = sync.OnceFunc(func() {
		close(put.turn)
		<-ended
	})
	select {
	case <-ended:
		return nil, discard, failure
	case <-put.written:
	}
	return func(held context.Context) (ObjectInfo, error) {
		put.turn <- held
		<-ended
		return stored, failure
	}, discard, nil
}

// awaitStagedCommit returns the context for the commit of a write. A key can have thousands of staged
// versions, so each frees its buffers before it waits.
func awaitStagedCommit(ctx context.Context, bucket string, buffers *releases) (context.Context, error) {
	put, staged := ctx.Value(stagedPutKey{}).(*stagedPut)
	if !staged || put.bucket != bucket {
		return ctx, nil
	}
	buffers.run()
	close(put.written)
	if held := <-put.turn; held != nil {
		return needRoom(held, bucket), nil
	}
	return ctx, context.Canceled
}

// releases are deferred calls that can run early.
type releases []func()

func (r *releases) add(release func()) { *r = append(*r, release) }

func (r *releases) run() {
	for _, release := range slices.Backward(*r) {
		release()
	}
	*r = nil
}
