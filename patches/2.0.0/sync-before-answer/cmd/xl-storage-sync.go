// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"path"
	"runtime"
	"strings"
	"sync"
)

// callerSyncsKey in a context tells writeAllMeta to leave the sync of the directory to its caller.
type callerSyncsKey struct{}

// turnKey in a context has the mutex that a change of sharingSyncs holds.
type turnKey struct{}

// sharingSyncs changes several objects in turn, but overlaps their synchronous writes, so that the
// file system joins the syncs. Concurrent removals would only spin on their directory's lock.
func (s *xlStorage) sharingSyncs(ctx context.Context, count int, change func(ctx context.Context, index int)) {
	concurrency := 16
	if s.diskAlmostFilled() {
		concurrency = 1 // The reserve is lent to one change at a time.
	}
	var turn sync.Mutex
	ctx = context.WithValue(ctx, turnKey{}, &turn)
	var workers sync.WaitGroup
	next := 0
	for range min(concurrency, count) {
		workers.Add(1)
		go func() {
			defer workers.Done()
			turn.Lock()
			defer turn.Unlock()
			for next < count {
				next++
				change(ctx, next-1)
			}
		}()
	}
	workers.Wait()
}

// outOfTurn lets the next change of sharingSyncs go on during a write.
func outOfTurn(ctx context.Context, write func() error) error {
	if turn, ok := ctx.Value(turnKey{}).(*sync.Mutex); ok {
		turn.Unlock()
		defer turn.Lock()
	}
	return write()
}

// syncDirectory makes the renames and removals in a directory durable.
func syncDirectory(name string) error {
	if runtime.GOOS == globalWindowsOSName {
		return nil
	}
	dir, err := Open(name)
	if err != nil {
		return err
	}
	defer dir.Close()
	return dir.Sync()
}

// syncParent syncs the nearest directory above name that still exists.
func (s *xlStorage) syncParent(name string) error {
	return s.syncParentOnce(name, nil)
}

// syncParentOnce skips the directories that a series of calls has synced after its last change.
func (s *xlStorage) syncParentOnce(name string, synced map[string]bool) error {
	reserveOf(s.drivePath).topUp() // Every change passes here, also on a replaced drive.
	for {
		if name = path.Dir(path.Clean(name)); synced[name] {
			return nil
		}
		err := syncDirectory(name)
		if err == nil && synced != nil {
			synced[name] = true
		}
		if !osIsNotExist(err) || !strings.HasPrefix(name, s.drivePath) {
			return osErrToFileErr(err)
		}
	}
}

// removeUnused removes the data of deleted versions, unless xl.meta could not be changed.
func (s *xlStorage) removeUnused(volumeDir string, unused []string, failure error) {
	if failure != nil {
		return
	}
	for _, dir := range unused {
		// An inline version has no directory, and a failed move to the trash is retried.
		if !osIsNotExist(Access(dir)) {
			s.deleteFile(volumeDir, dir, true, false)
		}
	}
}
