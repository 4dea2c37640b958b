// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/minio/minio/internal/hash"
)

const (
	sweepSetSize = 3
	sweepRule    = `<LifecycleConfiguration><Rule><ID>old</ID><Status>Enabled</Status><Filter></Filter>
<NoncurrentVersionExpiration><NoncurrentDays>1</NoncurrentDays></NoncurrentVersionExpiration></Rule></LifecycleConfiguration>`
)

// sweepCluster has two pools of three drives. The second is being decommissioned, so clients write to the first.
type sweepCluster struct {
	*testing.T
	ctx         context.Context
	z           *erasureServerPools
	paths       []string
	injector    *sweepInjector
	bucket, key string
	versioned   bool
}

func newSweepCluster(t *testing.T) sweepCluster {
	c := sweepCluster{T: t, ctx: t.Context(), injector: &sweepInjector{}}
	// In memory, where the syncs of thousands of runs cost nothing.
	root, err := os.MkdirTemp("/dev/shm", "sweep")
	c.must(nil, err)
	t.Cleanup(func() { os.RemoveAll(root) })
	for i := range 2 * sweepSetSize {
		c.paths = append(c.paths, filepath.Join(root, fmt.Sprint(i)))
	}
	api, _, err := initObjectLayer(c.ctx, append(mustGetPoolEndpoints(0, c.paths[:sweepSetSize]...), mustGetPoolEndpoints(1, c.paths[sweepSetSize:]...)...))
	c.must(nil, err)
	earlier := newObjectLayerFn()
	setObjectLayer(api)
	c.z = api.(*erasureServerPools)
	c.must(nil, c.z.MakeBucket(c.ctx, "plain", MakeBucketOptions{}))
	c.must(nil, c.z.MakeBucket(c.ctx, "versioned", MakeBucketOptions{VersioningEnabled: true}))
	c.must(globalBucketMetadataSys.Update(c.ctx, "versioned", bucketLifecycleConfig, []byte(sweepRule)))
	c.z.poolMetaMutex.Lock()
	c.z.poolMeta.Pools[1].Decommission = &PoolDecommissionInfo{}
	c.z.poolMetaMutex.Unlock()
	for p, pool := range c.z.serverPools {
		pool.erasureDisksMu.Lock()
		for i, disk := range pool.erasureDisks[0] {
			pool.erasureDisks[0][i] = sweepDrive{disk, p*sweepSetSize + i, c.injector}
		}
		pool.erasureDisksMu.Unlock()
	}
	globalRepairs = openRepairQueue(c.paths[:1])
	t.Cleanup(func() { globalRepairs = nil; setObjectLayer(earlier) })
	return c
}

func (c sweepCluster) must(_ any, err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c sweepCluster) set(pool int) *erasureObjects { return c.z.serverPools[pool].sets[0] }

// body claims another size, as compressed data does. So the parts of an upload can be small.
func (c sweepCluster) body(size, claimed int64) *PutObjReader {
	reader, err := hash.NewReader(c.ctx, bytes.NewReader(bytes.Repeat([]byte{'x'}, int(size))), size, "", "", claimed)
	c.must(nil, err)
	return NewPutObjReader(reader)
}

// without does something while the first pool's last drive is away.
func (c sweepCluster) without(do func()) {
	c.injector.arm(sweepFault{drive: sweepSetSize - 1, call: 1, err: errDiskNotFound, lasts: true})
	do()
	c.injector.arm(sweepFault{})
}

func (c sweepCluster) pending() []repairKey {
	globalRepairs.mu.Lock()
	defer globalRepairs.mu.Unlock()
	return slices.DeleteFunc(slices.Collect(maps.Keys(globalRepairs.entries)), func(key repairKey) bool {
		return key.object != c.key || globalRepairs.entries[key].state == repairNotNeeded
	})
}

// repair tries each pending repair of the key once, as the scheduler does.
func (c sweepCluster) repair() error {
	drives, keys := strings.Repeat(driveReady, len(c.paths)), c.pending()
	slices.SortFunc(keys, func(a, b repairKey) int { return int(a.scope) - int(b.scope) })
	for _, key := range keys {
		settle, changed := globalRepairs.start(key, drives)
		settle(c.z.repair(c.ctx, key, changed, drives))
	}
	if left := c.pending(); len(left) > 0 {
		return fmt.Errorf("pending: %v", left)
	}
	return nil
}

// stored reads the files of each drive. It gives the size of each version, newest first, with a "!"
// for each shard that is missing or damaged. A delete marker has the size 0.
func (c sweepCluster) stored() (drives []string) {
	for _, path := range c.paths {
		dir := filepath.Join(path, c.bucket, c.key)
		var xl xlMetaV2
		if file, err := os.ReadFile(filepath.Join(dir, xlStorageFormatFile)); !os.IsNotExist(err) {
			c.must(nil, xl.Load(file))
		}
		versions, err := xl.ListVersions(c.bucket, c.key, true)
		c.must(nil, err)
		var words []string
		for _, fi := range versions {
			word := fmt.Sprint(fi.Size)
			for _, part := range fi.Parts {
				shard := xl.data.find(storedVersion{FileInfo: fi}.id())
				if !fi.InlineData() {
					shard, _ = os.ReadFile(filepath.Join(dir, fi.DataDir, fmt.Sprintf("part.%d", part.Number)))
				}
				if bitrotVerify(bytes.NewReader(shard), int64(len(shard)), fi.Erasure.ShardFileSize(part.Size), DefaultBitrotAlgorithm, nil, fi.Erasure.ShardSize()) != nil {
					word += "!"
				}
			}
			words = append(words, word)
		}
		drives = append(drives, strings.Join(words, " "))
	}
	return drives
}

// forget frees the memory that a run has used.
func (c sweepCluster) forget() {
	for _, path := range c.paths {
		trash, _ := filepath.Glob(filepath.Join(path, minioMetaTmpDeletedBucket, "*"))
		for _, dir := range append(trash, filepath.Join(path, c.bucket, c.key)) {
			os.RemoveAll(dir)
		}
	}
}
