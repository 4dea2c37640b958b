// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"strings"
	"testing"

	"github.com/minio/madmin-go/v3"
)

func TestResumedExpirySkipsNoKey(t *testing.T) {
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
	globalBatchJobsMetrics.Lock()
	globalBatchJobsMetrics.metrics = map[string]*batchJobInfo{}
	globalBatchJobsMetrics.Unlock()
	if err := api.MakeBucket(ctx, "bucket", MakeBucketOptions{}); err != nil {
		t.Fatal(err)
	}
	gone := map[string]bool{"a1": true, "b1": true, "b3": true, "c1": false}
	for key := range gone {
		if _, err := api.PutObject(ctx, "bucket", key, mustGetPutObjReader(t, strings.NewReader("x"), 1, "", ""), ObjectOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	job := BatchJobRequest{ID: "expire-resumed", Expire: &BatchJobExpire{
		Bucket: "bucket", Prefix: BatchJobPrefix{"b", "a"}, Rules: []BatchJobExpireFilter{{Type: BatchJobExpireObject}},
	}}
	report := &batchJobInfo{JobID: job.ID, JobType: string(madmin.BatchJobExpire), Bucket: "bucket", Object: "b2", Objects: 1}
	if err := report.updateAfter(ctx, api, 0, job); err != nil {
		t.Fatal(err)
	}
	if err := job.Expire.Start(ctx, api, job); err != nil {
		t.Fatal(err)
	}
	for key, expired := range gone {
		if _, err := api.GetObjectInfo(ctx, "bucket", key, ObjectOptions{}); isErrObjectNotFound(err) != expired {
			t.Errorf("%s: %v", key, err)
		}
	}
}
