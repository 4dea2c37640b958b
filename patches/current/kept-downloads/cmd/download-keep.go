// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A download that takes longer than a moment has the drives keep its parts (download-drive.go), and releases its key.

import (
	"errors"
	"sync"
	"time"
)

const (
	// Shorter downloads are not worth the calls. A writer pauses about as long between two attempts.
	keepAfter = 250 * time.Millisecond
	// How long the lock waits for the remaining drives, once enough of them keep the parts.
	keepPatience = time.Second
	keepRetry    = 3 * time.Second
)

// holdForDownload takes over a read lock. unlock leaves the lock's context alive. The caller must call end.
func holdForDownload(lock RWLocker, held LockContext) (unlock, end func()) {
	unlock = sync.OnceFunc(func() { lock.RUnlock(LockContext{ctx: held.ctx}) })
	return unlock, func() {
		held.cancel()
		unlock()
	}
}

// keep unlocks the key once enough drives keep the parts. Drives that are full or have an older build do not.
func (d *clientDownload) keep(unlock func()) {
	longDownloads.Add(1)
	defer longDownloads.Add(-1)
	first, _, errFirst := d.fi.ObjectToPartOffset(GlobalContext, d.offset)
	last, _, errLast := d.fi.ObjectToPartOffset(GlobalContext, d.offset+max(d.length-1, 0))
	if errFirst != nil || errLast != nil {
		return // The read fails for the same reason.
	}
	id := mustGetUUID()
	d.id.Store(&id)
	request := keepRequest{Download: id, Bucket: d.bucket}
	for _, part := range d.fi.Parts[first : last+1] {
		request.Parts = append(request.Parts, part.Number)
	}
	holders, linked := 0, make(chan struct{}, len(d.drives))
	for place, drive := range d.drives {
		if drive != nil {
			holders++
			request.Folder = pathJoin(d.object, d.copies[place].DataDir)
			go d.keepOn(place, request, sync.OnceFunc(func() { linked <- struct{}{} }))
		}
	}
	if d.awaitDrives(linked, holders) {
		d.unlocked.Store(true)
		unlock()
	}
	<-d.ended
}

// awaitDrives returns false if the download ends first.
func (d *clientDownload) awaitDrives(linked <-chan struct{}, holders int) bool {
	var patience <-chan time.Time
	for keepers := 1; keepers <= holders; keepers++ {
		select {
		case <-linked:
		case <-patience:
			return true
		case <-d.ended:
			return false
		}
		if keepers == d.fi.Erasure.DataBlocks {
			patience = time.After(keepPatience)
		}
	}
	return true
}

// keepOn has one drive keep the parts until the download ends.
func (d *clientDownload) keepOn(place int, request keepRequest, linked func()) {
	ask := func(request keepRequest) error {
		if drive, ok := d.drive(place).(partKeeper); ok {
			return drive.keepParts(request)
		}
		return errDiskNotFound
	}
	renewal := keepRequest{Download: request.Download}
	for next := request; ; {
		pause := keepRetry
		if err := ask(next); err == nil {
			next, pause = renewal, leaseRenewal
			linked()
		} else if errors.Is(err, errFileNotFound) {
			next = request
		}
		select {
		case <-time.After(pause):
		case <-d.ended:
			ask(keepRequest{Download: request.Download, End: true}) // If it fails, the lease runs out.
			return
		}
	}
}
