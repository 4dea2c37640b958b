// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/minio/madmin-go/v3"
)

// Versions of this size and more get part files. Smaller ones are inline.
const sweepLarge = 1000

func (c sweepCluster) put(pool int, size int64, written time.Time) (ObjectInfo, error) {
	claimed := size
	if size >= sweepLarge {
		claimed = globalMinPartSize
	}
	return c.set(pool).PutObject(c.ctx, c.bucket, c.key, c.body(size, claimed), ObjectOptions{Versioned: c.versioned, MTime: written})
}

func (c sweepCluster) write(sizes ...int64) (versions []ObjectToDelete) {
	for _, size := range sizes {
		info, err := c.put(0, size, time.Time{})
		c.must(nil, err)
		versions = append(versions, ObjectToDelete{ObjectV: ObjectV{ObjectName: c.key, VersionID: info.VersionID}})
	}
	return versions
}

// upload sends two parts of 1,500 bytes, and returns the completion.
func (c sweepCluster) upload(pool int, missSecond bool) func() error {
	set, opts := c.set(pool), ObjectOptions{Versioned: c.versioned}
	upload, err := set.NewMultipartUpload(c.ctx, c.bucket, c.key, opts)
	c.must(nil, err)
	var parts []CompletePart
	send := func() {
		part, err := set.PutObjectPart(c.ctx, c.bucket, c.key, upload.UploadID, len(parts)+1, c.body(1500, globalMinPartSize), opts)
		c.must(nil, err)
		parts = append(parts, CompletePart{PartNumber: part.PartNumber, ETag: part.ETag})
	}
	if send(); missSecond {
		c.without(send)
	} else {
		send()
	}
	return func() error {
		return sweepError(set.CompleteMultipartUpload(c.ctx, c.bucket, c.key, upload.UploadID, parts, opts))
	}
}

func (c sweepCluster) delete() error {
	return sweepError(c.z.DeleteObject(c.ctx, c.bucket, c.key, ObjectOptions{Versioned: c.versioned, AnyCopy: true}))
}

func (c sweepCluster) deleteVersions(versions []ObjectToDelete) error {
	_, errs := c.z.DeleteObjects(c.ctx, c.bucket, versions, ObjectOptions{Versioned: c.versioned, AnyCopy: true})
	return errors.Join(errs...)
}

// deepHeal succeeds if an operator would see nothing wrong.
func (c sweepCluster) deepHeal() error {
	result, err := c.z.HealObject(c.ctx, c.bucket, c.key, "", madmin.HealOpts{ScanMode: madmin.HealDeepScan, Remove: true})
	for _, drive := range result.After.Drives {
		if drive.State != madmin.DriveStateOk {
			return errors.New(drive.State)
		}
	}
	if isErrObjectNotFound(err) || isErrVersionNotFound(err) {
		return nil
	}
	return err
}

func (c sweepCluster) move() error {
	move := keyMove{z: c.z, source: c.set(1), bucket: c.bucket, object: c.key, upload: c.z.decommissionObject}
	move.trace = func(string) func(int64, error) { return func(int64, error) {} }
	return sweepError(move.run(c.ctx))
}

func sweepError[T any](_ T, err error) error { return err }

type sweepCase struct {
	name, bucket string
	want         string // What the first pool's drives have in the end, as stored gives it.
	needs        int    // So many of them must have it when the operation reports success.
	prepare      func(c sweepCluster) (operation func() error)
}

var sweepCases = []sweepCase{
	{"first PUT", "plain", "1000", 2, func(c sweepCluster) func() error {
		return func() error { return sweepError(c.put(0, 1000, time.Time{})) }
	}},
	{"inline overwrite", "plain", "10", 2, func(c sweepCluster) func() error {
		c.write(1000)
		return func() error {
			return sweepError(c.z.PutObject(c.ctx, c.bucket, c.key, c.body(10, 10), ObjectOptions{}))
		}
	}},
	{"PUT of a version", "versioned", "2000 1000", 2, func(c sweepCluster) func() error {
		c.write(1000)
		return func() error { return sweepError(c.put(0, 2000, time.Time{})) }
	}},
	{"completion", "plain", "3000", 2, func(c sweepCluster) func() error {
		c.write(1000)
		return c.upload(0, false)
	}},
	{"completion with a missed part", "plain", "3000", 2, func(c sweepCluster) func() error {
		c.write(1000)
		return c.upload(0, true)
	}},
	{"delete", "plain", "", 2, func(c sweepCluster) func() error {
		c.write(1000)
		return c.delete
	}},
	{"delete after a missed write", "plain", "", 2, func(c sweepCluster) func() error {
		c.without(func() { c.write(1000) })
		return c.delete
	}},
	{"delete marker", "versioned", "0 1000", 2, func(c sweepCluster) func() error {
		c.write(1000)
		return c.delete
	}},
	{"bulk delete", "versioned", "2000", 2, func(c sweepCluster) func() error {
		versions := c.write(10, 1000, 2000)
		return func() error { return c.deleteVersions(versions[:2]) }
	}},
	{"repair of an overwrite", "plain", "2000", 3, func(c sweepCluster) func() error {
		c.write(10)
		c.without(func() { c.write(2000) })
		return c.repair
	}},
	{"repair of a part", "plain", "3000", 3, func(c sweepCluster) func() error {
		c.must(nil, c.upload(0, true)())
		return c.repair
	}},
	{"repair of a delete", "plain", "", 3, func(c sweepCluster) func() error {
		c.write(1000)
		c.without(func() { c.must(nil, c.delete()) })
		return c.repair
	}},
	{"repair of many deletes", "versioned", "10", 3, func(c sweepCluster) func() error {
		versions := c.write(slices.Repeat([]int64{10}, repairBatchLeast+1)...)
		c.without(func() { c.must(nil, c.deleteVersions(versions[1:])) })
		return c.repair
	}},
	{"deep heal of a damaged shard", "plain", "3000", 3, func(c sweepCluster) func() error {
		c.must(nil, c.upload(0, false)())
		shards, _ := filepath.Glob(filepath.Join(c.paths[2], c.bucket, c.key, "*", "part.2"))
		shard, _ := os.ReadFile(shards[0])
		shard[100]++
		c.must(nil, os.WriteFile(shards[0], shard, 0o600))
		return c.deepHeal
	}},
	{"deep heal of a missed delete", "plain", "", 3, func(c sweepCluster) func() error {
		c.write(1000)
		c.without(func() { c.must(nil, c.delete()) })
		return c.deepHeal
	}},
	{"expiry", "versioned", "2000", 2, func(c sweepCluster) func() error {
		c.must(c.put(0, 1000, time.Now().AddDate(0, 0, -9)))
		c.must(c.put(0, 2000, time.Now().AddDate(0, 0, -8)))
		return func() error { return sweepError(c.z.expireKey(c.ctx, c.bucket, c.key)) }
	}},
	{"move", "versioned", "0 3000", 3, func(c sweepCluster) func() error {
		c.must(nil, c.upload(1, false)())
		c.must(c.set(1).DeleteObject(c.ctx, c.bucket, c.key, ObjectOptions{Versioned: true}))
		return c.move
	}},
}

func sweepCount(drives []string, state string) int {
	return len(slices.DeleteFunc(slices.Clone(drives), func(other string) bool { return other != state }))
}

// run returns the method that the fault has hit, if the operation has that many calls, and what went wrong.
func (s sweepCase) run(c sweepCluster, fault sweepFault) (hit, wrong string) {
	c.bucket, c.versioned, c.key = s.bucket, s.bucket == "versioned", mustGetUUID()
	defer c.forget()
	operation := s.prepare(c)
	before := c.stored()
	c.injector.arm(fault)
	err := operation()
	hit = c.injector.arm(sweepFault{})

	after := c.stored()
	first, second := after[:sweepSetSize], after[sweepSetSize:]
	differ := sweepCount(first, first[0])+sweepCount(second, second[0]) < len(after)
	switch {
	case err != nil && hit == "":
		return hit, fmt.Sprintf("it fails without a fault: %v", err)
	case err == nil && (sweepCount(first, s.want) < s.needs || sweepCount(second, "") < 2):
		return hit, fmt.Sprintf("it reports success, and the drives have %q", after)
	case differ && len(c.pending()) == 0 && !slices.Equal(after, before):
		return hit, fmt.Sprintf("no repair is pending, and the drives have %q", after)
	}

	// Maintenance is repeated. A failed request may or may not have taken effect.
	if err != nil && s.needs == sweepSetSize {
		operation()
		err = nil
	}
	for range repairTries {
		c.repair()
	}
	final := c.stored()
	done := sweepCount(final[:sweepSetSize], s.want) == sweepSetSize
	undone := err != nil && sweepCount(final[:sweepSetSize], before[0]) == sweepSetSize
	if !done && !undone || strings.Join(final[sweepSetSize:], "") != "" || c.repair() != nil {
		return hit, fmt.Sprintf("the drives had %q (%v), and have %q after the repairs (%v)", after, err, final, c.pending())
	}
	return hit, ""
}

// TestSweep fails each call of each drive in turn, in each way, and then reads the drives.
func TestSweep(t *testing.T) {
	c := newSweepCluster(t)
	for _, s := range sweepCases {
		t.Run(s.name, func(t *testing.T) {
			c.T = t
			runs := 0
			for name, fault := range map[string]sweepFault{
				"I/O error":     {err: errFaultyDisk},
				"timeout":       {err: context.DeadlineExceeded},
				"lost response": {err: errDiskNotFound, performed: true},
				"crash":         {err: errDiskNotFound, performed: true, lasts: true},
			} {
				for fault.drive = range c.paths {
					for fault.call = 1; ; fault.call++ {
						hit, wrong := s.run(c, fault)
						if wrong != "" {
							t.Errorf("%s in call %d (%s) of drive %d: %s", name, fault.call, hit, fault.drive, wrong)
						}
						if hit == "" {
							break
						}
						runs++
					}
				}
			}
			if t.Logf("%d faults", runs); runs == 0 {
				t.Error("the operation does not use the wrapped drives")
			}
		})
	}
}
