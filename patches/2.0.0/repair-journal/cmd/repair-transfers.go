// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"io"
	"sync"
	"time"
)

const (
	// So long after the drives are back, a transfer that lacks one of them still blocks maintenance.
	repairTransferPatience = 10 * time.Minute
	// The writes of all drives fail when a client gives up. Such a transfer ends before it counts.
	repairTransferGrace = time.Second
)

// repairTransfers holds the PUTs and parts whose data is still arriving. A transfer that has lost
// a drive will be acknowledged without full redundancy, so it counts as a pending repair.
type repairTransfers struct {
	mu       sync.Mutex
	open     map[*repairTransfer]struct{}
	lastAway time.Time // When a drive was last seen to be away.
}

type repairTransfer struct {
	all      *repairTransfers
	disks    []StorageAPI
	sessions []int64
	lost     time.Time // Zero while it has all drives. Guarded by all.mu.
}

// driveSession changes when the drive's node reconnects. A transfer whose client pauses has no
// other sign of that node's restart.
func driveSession(disk StorageAPI) int64 {
	if remote, ok := disk.(*storageRESTClient); ok {
		return remote.gridConn.Session()
	}
	return 0
}

// beginTransfer returns nil, which is usable, if there is nothing to track. The caller must end
// the transfer after its commit.
func (q *repairQueue) beginTransfer(bucket, object string, disks []StorageAPI) *repairTransfer {
	if q == nil || objectKey(bucket, object).temporary() {
		return nil
	}
	t := &repairTransfer{all: &q.transfers, disks: make([]StorageAPI, len(disks)), sessions: make([]int64, len(disks))}
	for i, disk := range disks {
		if t.disks[i], t.sessions[i] = disk, driveSession(disk); disk == nil || !disk.IsOnline() {
			t.lost = time.Now()
		}
	}
	t.all.mu.Lock()
	defer t.all.mu.Unlock()
	if t.all.open == nil {
		t.all.open = make(map[*repairTransfer]struct{})
	}
	t.all.open[t] = struct{}{}
	return t
}

func (t *repairTransfer) end() {
	if t != nil {
		t.all.mu.Lock()
		defer t.all.mu.Unlock()
		delete(t.all.open, t)
	}
}

// watch returns the drive to which the transfer must write its shard.
func (t *repairTransfer) watch(disk StorageAPI) StorageAPI {
	if t == nil {
		return disk
	}
	return transferDrive{disk, t}
}

type transferDrive struct {
	StorageAPI
	transfer *repairTransfer
}

func (d transferDrive) CreateFile(ctx context.Context, origvolume, volume, path string, size int64, reader io.Reader) error {
	err := d.StorageAPI.CreateFile(ctx, origvolume, volume, path, size, reader)
	if t := d.transfer; err != nil {
		t.all.mu.Lock()
		defer t.all.mu.Unlock()
		if t.lost.IsZero() {
			t.lost = time.Now().Add(repairTransferGrace)
		}
	}
	return err
}

func (all *repairTransfers) driveIsAway(now time.Time) {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.lastAway = now
}

// pending counts the transfers that block maintenance, and says since when.
func (all *repairTransfers) pending(now time.Time) (status repairStatus) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for t := range all.open {
		for i, disk := range t.disks {
			if t.lost.IsZero() && driveSession(disk) != t.sessions[i] {
				t.lost = now
			}
		}
		if !t.lost.IsZero() && !t.lost.After(now) && min(now.Sub(t.lost), now.Sub(all.lastAway)) < repairTransferPatience {
			status.add(repairStatus{pending: 1, since: t.lost})
		}
	}
	return status
}
