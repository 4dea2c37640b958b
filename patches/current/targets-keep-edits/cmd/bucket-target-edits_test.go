// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"testing"

	"github.com/minio/madmin-go/v3"
)

func TestBucketGetsOnlyItsOwnTargets(t *testing.T) {
	client := &TargetClient{}
	sys := &BucketTargetSys{
		arnRemotesMap: map[string]arnTarget{"theirs": {Client: client}},
		targetsMap:    map[string][]madmin.BucketTarget{"their": {{Arn: "theirs"}}, "our": {}},
	}
	if sys.GetRemoteTargetClient("their", "theirs") != client || sys.GetRemoteTargetClient("our", "theirs") != nil {
		t.Error("a rule can use the target of another bucket, or not its own")
	}
}

func TestLookupOfAnUnknownTargetUndoesNoEdit(t *testing.T) {
	ctx := t.Context()
	api, drives, err := prepareErasure(ctx, 4)
	if err != nil {
		t.Fatal(err)
	}
	defer removeRoots(drives)
	defer api.Shutdown(ctx)
	setObjectLayer(api)
	defer resetGlobalObjectAPI()
	initAllSubsystems(ctx)
	if err := api.MakeBucket(ctx, "bucket", MakeBucketOptions{}); err != nil {
		t.Fatal(err)
	}
	sys := &BucketTargetSys{
		arnRemotesMap: map[string]arnTarget{"unsaved": {Client: &TargetClient{}}},
		targetsMap:    map[string][]madmin.BucketTarget{"bucket": {{Arn: "unsaved"}}},
		arnErrsMap:    map[string]arnErrs{},
	}
	if sys.GetRemoteTargetClient("bucket", "unknown"); len(sys.targetsMap["bucket"]) != 1 {
		t.Error("the new target is gone")
	}
}

func TestCopyOfReplicationStatisticsSharesNoMap(t *testing.T) {
	live := &BucketReplicationStat{XferRateLrg: newXferStats(), XferRateSml: newXferStats()}
	live.Failed.ErrCounts, live.FailStats.ErrCounts = map[string]int{}, map[string]int{}
	copied := BucketReplicationStats{Stats: map[string]*BucketReplicationStat{"arn": live}}.Clone().Stats["arn"]
	live.Failed.ErrCounts["AccessDenied"], live.FailStats.ErrCounts["AccessDenied"] = 1, 1
	if len(copied.Failed.ErrCounts)+len(copied.FailStats.ErrCounts) > 0 {
		t.Error("a reader of the copy would meet a concurrent write")
	}
}
