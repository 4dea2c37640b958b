// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A move removes its source only when each drive has its parts of the new copies. A pending repair
// is not enough: its journal can be on a node that leaves with the pool.

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/minio/madmin-go/v3"
)

func (m *keyMove) hasAllParts(ctx context.Context, v storedVersion) bool {
	if !v.hasLocalData() || v.InlineData() || v.Size == 0 {
		return true
	}
	return v.set.setDriveCount == countErrs(onDrives(v.set.getDisks(), func(_ int, disk StorageAPI) error {
		if slices.Contains(hasParts(ctx, disk, m.bucket, m.object, v.FileInfo), false) {
			return errPartMissing
		}
		return nil
	}), nil)
}

// checkReplacements runs under the key's lock, so it reads each xl.meta only once.
func (m *keyMove) checkReplacements(ctx context.Context, versions []movingVersion) error {
	if disposable(m.bucket, m.object) {
		return nil
	}
	differing, answers := map[*erasureObjects][]string{}, map[*erasureObjects][]error{}
	for _, version := range versions {
		other := *version.replacement
		if answers[other.set] == nil {
			differing[other.set], answers[other.set] = other.set.differences(ctx, m.bucket, m.object, false)
		}
		if slices.ContainsFunc(answers[other.set], isSilence) || slices.Contains(differing[other.set], other.id()) || !m.hasAllParts(ctx, other) {
			m.incomplete = append(m.incomplete, other)
		}
	}
	if len(m.incomplete) > 0 {
		return fmt.Errorf("a drive of pool %d lacks its copy", m.incomplete[0].set.poolIndex+1)
	}
	return nil
}

// healIncomplete pauses the move, without the key's lock, while a drive of its target is offline.
func (m *keyMove) healIncomplete(ctx context.Context) {
	for _, version := range m.incomplete {
		for ; ctx.Err() == nil && slices.Contains(getDiskInfos(ctx, version.set.getDisks()...), nil); time.Sleep(time.Second) {
			storageLogOnceIf(ctx, fmt.Errorf("the move of objects to pool %d waits for an offline drive", version.set.poolIndex+1), "move-waits")
		}
		// A node that has returned takes files some seconds after it answers.
		for try := 0; try < repairBatchRetries && ctx.Err() == nil; try++ {
			result, err := version.set.healObject(ctx, m.bucket, m.object, version.id(), madmin.HealOpts{ScanMode: madmin.HealNormalScan})
			if err == nil && healedEverywhere(result) || isAbsence(err) || !globalIsDistErasure {
				break
			}
			healingLogIf(ctx, m.z.repairBucket(ctx, m.bucket))
			time.Sleep(time.Second / 4 << try)
		}
	}
	m.incomplete = nil
}
