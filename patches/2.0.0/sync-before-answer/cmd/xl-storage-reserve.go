// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// A delete writes a new xl.meta before it frees anything. A file on each drive holds the room for that.
const (
	driveReserveFile = minioMetaBucket + "/reserve"
	driveReserveSize = 8 << 20
)

type driveReserve struct {
	file    string
	lent    sync.Mutex
	checked atomic.Int64 // Unix time.
}

// driveReserves is by path, because a drive can have several xlStorage values.
var driveReserves sync.Map

func reserveOf(drive string) *driveReserve {
	reserve, ok := driveReserves.Load(drive)
	if !ok {
		reserve, _ = driveReserves.LoadOrStore(drive, &driveReserve{file: pathJoin(drive, driveReserveFile)})
	}
	return reserve.(*driveReserve)
}

// fill takes as much of the reserve as the drive has room for. The caller holds lent.
func (r *driveReserve) fill() {
	file, err := os.OpenFile(r.file, os.O_CREATE|os.O_WRONLY, 0o666)
	if err != nil {
		return
	}
	defer file.Close()
	for step := int64(driveReserveSize); step >= 4096; step /= 2 {
		info, err := file.Stat()
		if err != nil || info.Size() >= driveReserveSize {
			return
		}
		allocate(file, info.Size(), min(step, driveReserveSize-info.Size()))
	}
}

// topUp replaces a reserve that is missing or short, at most every ten seconds.
func (r *driveReserve) topUp() {
	if now := time.Now().Unix(); now-r.checked.Load() >= 10 && r.lent.TryLock() {
		defer r.lent.Unlock()
		r.checked.Store(now)
		r.fill()
	}
}

// lend frees the reserve until takeBack, so whatever has filled the drive has little time to get it.
func (r *driveReserve) lend() (takeBack func()) {
	r.lent.Lock()
	os.Truncate(r.file, 0)
	return func() {
		defer r.lent.Unlock()
		r.fill()
	}
}

func isNoSpace(err error) bool {
	return IsErr(err, errDiskFull, syscall.ENOSPC, syscall.EDQUOT)
}

// writeMetaOfDelete replaces an xl.meta, also on a full drive. unused has the data of the versions
// that the requests remove. The caller syncs the directory.
func (s *xlStorage) writeMetaOfDelete(ctx context.Context, volume, object string, buf []byte, unused []string, requests ...FileInfo) error {
	ctx = context.WithValue(ctx, callerSyncsKey{}, true)
	write := func() error { return s.writeAllMeta(ctx, volume, pathJoin(object, xlStorageFormatFile), buf, true) }
	err := outOfTurn(ctx, write)
	if !isNoSpace(err) {
		return err
	}
	defer reserveOf(s.drivePath).lend()()
	staying := func(fi FileInfo) bool { return fi.TransitionStatus != "" || fi.ExpireRestored }
	if err = write(); !isNoSpace(err) || len(unused) == 0 || slices.ContainsFunc(requests, staying) {
		return err
	}
	// The last resort. A crash now leaves a damaged version, which was to be deleted anyway.
	for _, dir := range unused {
		if part := partWithRoom(dir, len(buf)); part != "" {
			return turnInto(part, pathJoin(s.drivePath, volume, object, xlStorageFormatFile), buf)
		}
	}
	return err
}

// partWithRoom returns a part in a data directory that has at least this size, or "".
func partWithRoom(dir string, size int) string {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() && strings.HasPrefix(entry.Name(), "part.") && info.Size() >= int64(size) {
			return pathJoin(dir, entry.Name())
		}
	}
	return ""
}

// turnInto replaces target with a file that has the inode and the blocks of part. Freed blocks could go to another writer.
func turnInto(part, target string, content []byte) error {
	file, err := os.OpenFile(part, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	if _, err := file.Write(content); err != nil {
		return err
	}
	if err := file.Truncate(int64(len(content))); err != nil {
		return err
	}
	if err := file.Sync(); err != nil {
		return err
	}
	return Rename(part, target)
}
