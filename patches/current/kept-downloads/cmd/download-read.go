// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"io"
	"sync/atomic"
	"time"
)

// drivePatience is how long a download waits for a drive without which it cannot go on. nginx waits two minutes.
const drivePatience = time.Minute

// clientDownload is one client's read of a version's parts.
type clientDownload struct {
	set            erasureObjects
	bucket, object string
	offset, length int64
	fi             FileInfo
	copies         []FileInfo
	drives         []StorageAPI // Those that had the version, by their place in the set.

	id        atomic.Pointer[string] // Nil until the drives are asked to keep the parts.
	unlocked  atomic.Bool
	lostDrive atomic.Bool // A drive has not answered during this attempt.
	ended     chan struct{}
}

// run writes the range, and calls unlock as soon as no write can take data from it.
func (d *clientDownload) run(ctx context.Context, w io.Writer, unlock func()) error {
	d.ended = make(chan struct{})
	defer close(d.ended)
	defer unlock()
	defer time.AfterFunc(keepAfter, func() { d.keep(unlock) }).Stop()

	readers := make([]StorageAPI, len(d.drives))
	for place, drive := range d.drives {
		if drive != nil {
			readers[place] = downloadDrive{drive, d, place}
		}
	}
	sent := &byteCounter{Writer: w}
	// An attempt gives up a drive for the rest of a part, so a rolling restart needs several attempts.
	for progress, failures := time.Now(), 0; ; {
		before := sent.bytes
		err := d.set.getObjectWithFileInfo(ctx, d.bucket, d.object, d.offset+before, d.length-before, sent, d.fi, d.copies, readers)
		if !isErrReadQuorum(err) {
			return err
		}
		if sent.bytes > before {
			progress, failures = time.Now(), 0
			continue
		}
		// A stream that breaks looks like damage. The next attempt finds its drive away.
		if !d.lostDrive.Swap(false) {
			failures++
		}
		if !d.unlocked.Load() || failures > 1 || time.Since(progress) > drivePatience {
			return err
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(time.Second):
		}
	}
}

type byteCounter struct {
	io.Writer
	bytes int64
}

func (c *byteCounter) Write(data []byte) (int, error) {
	n, err := c.Writer.Write(data)
	c.bytes += int64(n)
	return n, err
}

// drive returns the set's present drive at a place. A drive that reconnects gets a new client.
func (d *clientDownload) drive(place int) StorageAPI {
	if drive := d.set.getDisks()[place]; drive != nil {
		return drive
	}
	return d.drives[place]
}

// downloadDrive reads a part from the object, where a heal may have repaired it, or else from the kept parts.
type downloadDrive struct {
	StorageAPI
	download *clientDownload
	place    int
}

func (drive downloadDrive) read(volume, path string, from func(drive StorageAPI, volume, path string) error) error {
	d := drive.download
	present := d.drive(drive.place)
	err := from(present, volume, path)
	if id := d.id.Load(); err != nil && id != nil {
		keptErr := from(present, minioMetaBucket, keptPart(*id, path))
		if keptErr == nil {
			return nil
		}
		if !IsErr(keptErr, errFileNotFound, errFileCorrupt) {
			d.lostDrive.Store(true)
		}
	}
	return err
}

func (drive downloadDrive) ReadFileStream(ctx context.Context, volume, path string, offset, length int64) (stream io.ReadCloser, err error) {
	err = drive.read(volume, path, func(drive StorageAPI, volume, path string) (err error) {
		stream, err = drive.ReadFileStream(ctx, volume, path, offset, length)
		return err
	})
	return stream, err
}

func (drive downloadDrive) ReadFile(ctx context.Context, volume, path string, offset int64, buf []byte, verifier *BitrotVerifier) (n int64, err error) {
	err = drive.read(volume, path, func(drive StorageAPI, volume, path string) (err error) {
		n, err = drive.ReadFile(ctx, volume, path, offset, buf, verifier)
		return err
	})
	return n, err
}
