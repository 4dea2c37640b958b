// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

import (
	"context"
	"strings"
	"sync/atomic"

	mc "github.com/minio/mc/cmd"
	"github.com/minio/mc/pkg/probe"
)

// deleteListing narrows a client's listing, which is by prefix, to the object or folder that the
// user chose to delete. It also records a listing error, which the delete loops would skip.
type deleteListing struct {
	MCClient
	bucket, key string
	failure     atomic.Pointer[probe.Error]
}

// covers says whether a listed path, /BUCKET/KEY, is the chosen object or lies in the chosen folder.
func (l *deleteListing) covers(listed string) bool {
	chosen := "/" + l.bucket + "/" + strings.TrimPrefix(l.key, "/")
	if strings.HasSuffix(chosen, "/") {
		return strings.HasPrefix(listed, chosen)
	}
	return listed == chosen
}

func (l *deleteListing) list(ctx context.Context, opts mc.ListOptions) <-chan *mc.ClientContent {
	chosen := make(chan *mc.ClientContent)
	go func() {
		defer close(chosen)
		for entry := range l.MCClient.list(ctx, opts) {
			if entry.Err != nil {
				l.failure.CompareAndSwap(nil, entry.Err)
			} else if l.covers(entry.URL.Path) {
				select {
				case chosen <- entry:
				case <-ctx.Done():
					return
				}
			}
		}
	}()
	return chosen
}

// result returns the error of the delete, or else the error of its listing.
func (l *deleteListing) result(err error) error {
	if failure := l.failure.Load(); err == nil && failure != nil {
		return failure.Cause
	}
	return err
}
