// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"testing"
)

func TestFinishedJobIsNotResumed(t *testing.T) {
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
	pool := &BatchJobPool{
		ctx: ctx, objLayer: api, jobCh: make(chan *BatchJobRequest, 10),
		jobCancelers: map[string]context.CancelFunc{"running": nil},
	}
	for _, id := range []string{"complete", "failed", "running", "unfinished"} {
		job := &BatchJobRequest{ID: id, User: globalActiveCred.AccessKey, Expire: &BatchJobExpire{APIVersion: "v1", Bucket: "bucket"}}
		report := &batchJobInfo{JobID: id, JobType: string(job.Type()), Complete: id == "complete", Failed: id == "failed"}
		if err := errors.Join(job.save(ctx, api), report.updateAfter(ctx, api, 0, *job)); err != nil {
			t.Fatal(err)
		}
	}
	if err := saveConfig(ctx, api, getJobPath(BatchJobRequest{ID: "damaged"}), []byte("x")); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if pool.resumeStored() == nil {
			t.Error("an unreadable job must cause another search")
		}
	}
	if len(pool.jobCh) != 1 || (<-pool.jobCh).ID != "unfinished" {
		t.Error("only the unfinished job must be queued, and once")
	}
}
