// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"reflect"
	"testing"
	"time"
)

func hangWatchWith(probe func() error, spared bool) hangWatch {
	return hangWatch{
		writes: newDriveWrites(),
		unit:   func() time.Duration { return 50 * time.Millisecond },
		probe:  probe,
		spared: func(context.Context) bool { return spared },
	}
}

func TestHungWriteKeepsItsArgumentsWhenTheNextCallIsDecoded(t *testing.T) {
	call := func(text string) FileInfo {
		return FileInfo{
			Data: []byte(text), Checksum: []byte(text), Metadata: map[string]string{"etag": text},
			Parts:   []ObjectPartInfo{{ETag: text, Index: []byte(text)}},
			Erasure: ErasureInfo{Distribution: []int{int(text[0])}},
		}
	}
	pooled, next := call("a"), call("b")
	kept := pooled.detached()
	message, _ := next.MarshalMsg(nil)
	if _, err := pooled.UnmarshalMsg(message); err != nil || !reflect.DeepEqual(kept, call("a")) {
		t.Errorf("%v: %+v", err, kept)
	}
}

func TestHungDriveVerdict(t *testing.T) {
	for name, test := range map[string]struct {
		latency      time.Duration // Of the probe, in units.
		answer       error
		traffic      writeKind // Of other writes, which succeed.
		spared, hung bool
	}{
		"healthy":                  {0, nil, 0, true, false},
		"full":                     {0, errDiskFull, 0, true, false},
		"slow":                     {12, nil, 0, true, false},
		"busy with other writes":   {1000, nil, writeSynced, true, false},
		"all drives stall":         {1000, nil, 0, false, false},
		"only cached deletes work": {1000, nil, 0, true, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			watch := hangWatchWith(nil, test.spared)
			watch.probe = func() error {
				time.Sleep(test.latency * watch.unit())
				return test.answer
			}
			units := time.Duration(45)
			if test.hung {
				units = 500
			}
			ctx, cancel := context.WithTimeout(t.Context(), units*watch.unit())
			defer cancel()
			go func() {
				for ; ctx.Err() == nil; time.Sleep(8 * watch.unit()) {
					watch.writes.worker(test.traffic).Run(func() error { return nil })
				}
			}()
			if hung := watch.awaitHang(ctx); hung != test.hung {
				t.Errorf("hung: %v", hung)
			}
		})
	}
}

func TestHungDriveReleasesCallersAndReturnsAfterItsLastWrite(t *testing.T) {
	watch, thaw := hangWatchWith(func() error { return errDiskFull }, true), make(chan struct{})
	for range 2 { // The second write must not start: it would close the channel again.
		err := watch.writes.worker(0).Run(func() error {
			watch.writes.abandon()
			<-thaw
			return nil
		})
		if running := watch.writes.running.Load(); err != errFaultyDisk || running != 1 {
			t.Fatalf("%v, %d running", err, running)
		}
	}
	recovers := func(units time.Duration) bool {
		ctx, cancel := context.WithTimeout(t.Context(), units*watch.unit())
		defer cancel()
		return watch.awaitRecovery(ctx)
	}
	if recovers(3) {
		t.Error("online while an abandoned write runs")
	}
	if close(thaw); !recovers(500) {
		t.Error("a full drive stays offline")
	}
}
