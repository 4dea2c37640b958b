// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	xioutil "github.com/minio/minio/internal/ioutil"
	"github.com/minio/minio/internal/logger"
)

// Times in thirtieths of the setting "drive max_timeout": by default, in seconds.
const (
	hungProbeAfter   = 5  // Without a completed write, until the probe starts.
	hungSuspectAfter = 18 // From then, until the other drives of the set are probed.
	hungVerdictAfter = 3  // From then, until the drive goes offline.
)

const writeProbeFile = "write-probe"

type writeKind byte

const (
	writeTimed     writeKind = 1 << iota // The caller waits for max_timeout at most.
	writeSynced                          // Success proves that the device works. A delete may touch only the cache.
	writeTemporary                       // It does no harm if it ends after a later write.
)

// driveWrites tracks the writes of a local drive, and releases their callers when it hangs.
type driveWrites struct {
	progress atomic.Pointer[time.Time]     // Of the last write that reached the device.
	running  atomic.Int64                  // Includes writes that nobody waits for any more.
	hung     atomic.Pointer[chan struct{}] // Closed while the drive is offline.
}

func newDriveWrites() *driveWrites {
	w := &driveWrites{}
	w.resume()
	return w
}

func (w *driveWrites) progressed() {
	now := time.Now()
	w.progress.Store(&now)
}

func (w *driveWrites) abandon() {
	close(*w.hung.Load())
}

func (w *driveWrites) resume() {
	hung := make(chan struct{})
	w.hung.Store(&hung)
	w.progressed()
}

// runWrite waits for a write until the drive goes offline. No system call can be interrupted, so
// the write may go on afterwards, with a cancelled context. It must own its arguments: those of
// a peer's call are reused for the next call.
func runWrite[V any](ctx context.Context, w *driveWrites, kind writeKind, write func(context.Context) (V, error)) (none V, _ error) {
	var weight int64
	if kind&writeTemporary == 0 {
		weight = 1
	}
	w.running.Add(weight)
	hung := *w.hung.Load()
	select {
	case <-hung:
		w.running.Add(-weight)
		return none, errFaultyDisk
	default:
	}

	var cancel context.CancelFunc
	var expired <-chan struct{}
	if kind&writeTimed != 0 {
		ctx, cancel = context.WithTimeout(ctx, globalDriveConfig.GetMaxTimeout())
		expired = ctx.Done()
	} else {
		ctx, cancel = context.WithCancel(ctx)
	}
	defer cancel()

	var value V
	done := make(chan error, 1)
	go func() {
		defer w.running.Add(-weight)
		defer func() {
			// The HTTP server does not protect this goroutine.
			if cause := recover(); cause != nil {
				bugLogIf(GlobalContext, fmt.Errorf("panic: %v\n%s", cause, debug.Stack()))
				done <- errUnexpected
			}
		}()
		var err error
		if value, err = write(ctx); err == nil && kind&writeSynced != 0 {
			w.progressed()
		}
		done <- err
	}()
	select {
	case err := <-done:
		return value, err
	case <-hung:
		return none, errFaultyDisk
	case <-expired:
		return none, ctx.Err()
	}
}

// detached copies the maps and slices that decoding the next call would overwrite.
func (fi FileInfo) detached() FileInfo {
	fi.Data = slices.Clone(fi.Data)
	return fi.detachedExceptData()
}

func (fi FileInfo) detachedExceptData() FileInfo {
	fi.Metadata, fi.Checksum, fi.Parts = maps.Clone(fi.Metadata), slices.Clone(fi.Checksum), slices.Clone(fi.Parts)
	for i, part := range fi.Parts {
		fi.Parts[i].Index, fi.Parts[i].Checksums = slices.Clone(part.Index), maps.Clone(part.Checksums)
	}
	erasure, state := &fi.Erasure, &fi.ReplicationState
	erasure.Distribution, erasure.Checksums = slices.Clone(erasure.Distribution), slices.Clone(erasure.Checksums)
	state.Targets, state.PurgeTargets, state.ResetStatusesMap = maps.Clone(state.Targets), maps.Clone(state.PurgeTargets), maps.Clone(state.ResetStatusesMap)
	return fi
}

// writeWorker is runWrite for writes without a result.
type writeWorker struct {
	writes *driveWrites
	kind   writeKind
}

func (w *driveWrites) worker(kind writeKind) writeWorker {
	return writeWorker{w, kind}
}

func (w writeWorker) Run(write func() error) error {
	_, err := runWrite(context.Background(), w.writes, w.kind, func(context.Context) (any, error) { return nil, write() })
	return err
}

// saveCount stores one of the drive's statistics, which is a write that can hang, too.
func (w *driveWrites) saveCount(save func(uint64) error, count uint64) {
	w.worker(writeTemporary).Run(func() error { return save(count) })
}

func (p *xlStorageDiskIDCheck) deleteVersionsUnlessHung(ctx context.Context, volume string, versions []FileInfoVersions, opts DeleteOptions) []error {
	errs, err := runWrite(ctx, p.writes, 0, func(ctx context.Context) ([]error, error) {
		return p.storage.DeleteVersions(ctx, volume, versions, opts), nil
	})
	if err != nil {
		return slices.Repeat([]error{err}, len(versions))
	}
	return errs
}

func (p *xlStorageDiskIDCheck) createFileUnlessHung(ctx context.Context, origvolume, volume, path string, size int64, reader io.Reader) error {
	source := &shardSource{reader: reader, writes: p.writes, direct: size > 0 && p.storage.oDirect && globalAPIConfig.odirectEnabled()}
	defer source.detach()
	return p.writes.worker(writeSynced | writeTemporary).Run(func() error {
		return p.storage.CreateFile(ctx, origvolume, volume, path, size, source)
	})
}

// shardSource keeps an abandoned write away from its caller's reader.
type shardSource struct {
	writes *driveWrites
	direct bool // The write reads the next block only when the device has the last one.

	mu     sync.Mutex
	reader io.Reader
	filled int
}

func (s *shardSource) Read(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.reader == nil {
		return 0, errFaultyDisk
	}
	if s.direct && s.filled >= xioutil.LargeBlock {
		s.filled = 0
		s.writes.progressed()
	}
	n, err := s.reader.Read(p)
	s.filled += n
	return n, err
}

func (s *shardSource) detach() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.reader = nil
}

// hangWatch decides when a drive hangs, and when it has recovered.
type hangWatch struct {
	writes *driveWrites
	unit   func() time.Duration
	probe  func() error
	spared func(context.Context) bool // Whether the set can write without the drive.
}

// awaitHang returns true when the drive hangs, and false when the context ends.
func (h hangWatch) awaitHang(ctx context.Context) bool {
	var probing atomic.Bool
	pause := func(since time.Time, units time.Duration) {
		select {
		case <-ctx.Done():
		case <-time.After(units*h.unit() - time.Since(since)):
		}
	}
	for ctx.Err() == nil {
		last := h.writes.progress.Load()
		stalled := func() bool { return h.writes.progress.Load() == last && ctx.Err() == nil }
		if pause(*last, hungProbeAfter); !stalled() {
			continue
		}
		if !probing.Swap(true) {
			go func() {
				// An error is an answer, too: a full drive does not hang.
				h.probe()
				probing.Store(false)
				h.writes.progressed()
			}()
		}
		// Single steps, so that time in which this process did not run does not count.
		for step := 0; step < hungSuspectAfter && stalled(); step++ {
			pause(time.Now(), 1)
		}
		for round := 1; stalled(); round++ {
			verdict, cancel := context.WithTimeout(ctx, hungVerdictAfter*h.unit())
			spared := h.spared(verdict)
			<-verdict.Done()
			cancel()
			if spared && stalled() {
				return true
			}
			// Ever more rarely, since each probe of another hung drive blocks a thread there.
			for step := 0; step < round*round && stalled(); step++ {
				pause(time.Now(), 1)
			}
		}
	}
	return false
}

// awaitRecovery also waits for the abandoned writes, which could otherwise undo a repair.
func (h hangWatch) awaitRecovery(ctx context.Context) bool {
	for ; ctx.Err() == nil; time.Sleep(h.unit()) {
		began := time.Now()
		if h.writes.running.Load() == 0 && !errors.Is(osErrToFileErr(h.probe()), errFaultyDisk) && time.Since(began) < hungSuspectAfter*h.unit() {
			return true
		}
	}
	return false
}

// watchWrites keeps the drive offline while its writes hang. Upstream's check runs beside it, but
// only when the drive serves no reads.
func (p *xlStorageDiskIDCheck) watchWrites() {
	ctx := p.diskCtx
	watch := hangWatch{
		writes: p.writes,
		unit:   func() time.Duration { return globalDriveConfig.GetMaxTimeout() / 30 },
		spared: p.setWritesWithoutIt,
		probe: func() error {
			// Nothing is written to a mount point without its drive.
			if _, err := p.storage.checkFormatJSON(); err != nil {
				return err
			}
			return p.storage.WriteAll(ctx, minioMetaTmpBucket, writeProbeFile, toWrite)
		},
	}
	for watch.awaitHang(ctx) {
		// If upstream's check came first, it also resets the status.
		first := p.health.status.CompareAndSwap(diskHealthOK, diskHealthFaulty)
		p.writes.abandon()
		storageLogAlwaysIf(ctx, fmt.Errorf("node(%s): taking drive %s offline: its writes hang", globalLocalNodeName, p))
		if !watch.awaitRecovery(ctx) {
			return
		}
		p.writes.resume()
		if first {
			p.health.status.Store(diskHealthOK)
			logger.Event(ctx, "healthcheck", "node(%s): bringing drive %s online: its writes have resumed", globalLocalNodeName, p)
		}
	}
}

// setWritesWithoutIt says whether a write quorum of the set's other drives completes a write in
// time. If not, taking this drive offline helps no writer, and readers may need it.
func (p *xlStorageDiskIDCheck) setWritesWithoutIt(ctx context.Context) bool {
	z, started := newObjectLayerFn().(*erasureServerPools)
	pool, index, own := p.GetDiskLoc()
	if !started || pool < 0 || pool >= len(z.serverPools) || index < 0 || index >= len(z.serverPools[pool].sets) {
		return false
	}
	set := z.serverPools[pool].sets[index]
	disks := set.getDisks()
	wrote := make(chan struct{}, len(disks))
	for i, disk := range disks {
		if disk == nil || i == own {
			continue
		}
		go func() {
			if info, err := disk.DiskInfo(ctx, DiskInfoOptions{}); err != nil || info.Healing {
				return
			}
			if disk.WriteAll(ctx, minioMetaTmpBucket, writeProbeFile, slices.Clone(toWrite)) == nil {
				wrote <- struct{}{}
			}
		}()
	}
	for range set.defaultWQuorum() {
		select {
		case <-wrote:
		case <-ctx.Done():
			return false
		}
	}
	return true
}
