// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
)

// A drive goes on with a call whose caller has timed out, lost its connection or died. The key's
// lock is then free, so the drive itself must keep the next change from overlapping with that call.

// keyTurn admits one change at a time, in the order of arrival.
type keyTurn struct {
	taken chan struct{}
	users int
}

// keyTurns is shared by all drives, because a drive gets a new xlStorage when it is connected again.
var keyTurns = struct {
	sync.Mutex
	of map[string]*keyTurn
}{of: map[string]*keyTurn{}}

// inTurn runs a change of a key, or of its xl.meta, after the earlier ones on this drive have ended.
func (s *xlStorage) inTurn(ctx context.Context, volume, key string, change func() error) error {
	name := pathJoin(s.drivePath, volume, key)
	keyTurns.Lock()
	turn := keyTurns.of[name]
	if turn == nil {
		turn = &keyTurn{taken: make(chan struct{}, 1)}
		keyTurns.of[name] = turn
	}
	turn.users++
	keyTurns.Unlock()
	defer func() {
		keyTurns.Lock()
		defer keyTurns.Unlock()
		if turn.users--; turn.users == 0 {
			delete(keyTurns.of, name)
		}
	}()

	select {
	case turn.taken <- struct{}{}:
	default:
		// The other keys of a bulk delete go on meanwhile. One of them may have the turn.
		if err := outOfTurn(ctx, func() error { return turn.await(ctx) }); err != nil {
			return err
		}
	}
	defer func() { <-turn.taken }()
	return change()
}

func (turn *keyTurn) await(ctx context.Context) error {
	select {
	case turn.taken <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(globalDriveConfig.GetMaxTimeout()):
		return context.DeadlineExceeded
	}
}

// renameFileInTurn is RenameFile, with which a repair replaces a key's xl.meta.
func (s *xlStorage) renameFileInTurn(ctx context.Context, srcVolume, srcPath, dstVolume, dstPath string) error {
	key := strings.TrimSuffix(dstPath, SlashSeparator+xlStorageFormatFile)
	return s.inTurn(ctx, dstVolume, key, func() error { return s.RenameFile(ctx, srcVolume, srcPath, dstVolume, dstPath) })
}

// renameDataInTurn is RenameData. If that fails, the empty directories go, which listings would show as prefixes.
func (s *xlStorage) renameDataInTurn(ctx context.Context, srcVolume, srcPath string, fi FileInfo, dstVolume, dstPath string, opts RenameOptions) (res RenameDataResp, err error) {
	err = s.inTurn(ctx, dstVolume, dstPath, func() error {
		if res, err = s.RenameData(ctx, srcVolume, srcPath, fi, dstVolume, dstPath, opts); err != nil {
			if bucket, invalid := s.getVolDir(dstVolume); invalid == nil {
				s.deleteFile(bucket, pathJoin(bucket, dstPath, SlashSeparator), false, false)
			}
		}
		return err
	})
	return res, err
}

// undoIsLate says whether the undo of a commit would also take back a later write of the key in dir.
func undoIsLate(dir string, current *xlMetaV2, written FileInfo, opts DeleteOptions) bool {
	if !opts.UndoWrite || written.DataDir == "" {
		return false
	}
	_, version, err := current.findVersionStr(cmp.Or(written.VersionID, nullVersionID))
	if err != nil || version.getDataDir() != written.DataDir {
		return true
	}
	if opts.OldDataDir == "" {
		return false
	}
	// The undo puts the whole saved file back.
	var saved xlMetaV2
	file, err := os.ReadFile(pathJoin(dir, opts.OldDataDir, xlStorageFormatFileBackup))
	if err != nil || saved.LoadOrConvert(file) != nil {
		return false
	}
	others := func(xl *xlMetaV2) (headers []xlMetaV2VersionHeader) {
		for _, other := range xl.versions {
			if other.header.VersionID != version.getVersionID() && !other.header.FreeVersion() {
				headers = append(headers, other.header)
			}
		}
		return headers
	}
	return !slices.Equal(others(current), others(&saved))
}
