// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"
)

// After a start, a node looks so often for its unfinished jobs, until it has read them all.
const jobSearchPause = 15 * time.Second

// run gives a job a result, unless it is cancelled or the server stops.
func (j *BatchJobPool) run(job *BatchJobRequest) {
	ctx, stop := context.WithCancelCause(job.ctx)
	defer stop(nil)
	go job.watchStarter(ctx, stop)
	var err error
	switch {
	case job.Replicate != nil && job.Replicate.RemoteToLocal():
		err = job.Replicate.StartFromSource(ctx, j.objLayer, *job)
	case job.Replicate != nil:
		err = job.Replicate.Start(ctx, j.objLayer, *job)
	case job.KeyRotate != nil:
		err = job.KeyRotate.Start(ctx, j.objLayer, *job)
	case job.Expire != nil:
		err = job.Expire.Start(ctx, j.objLayer, *job)
	}
	if ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	if err != nil && job.ctx.Err() == nil {
		j.fail(job, err)
	}
}

func (j *BatchJobPool) fail(job *BatchJobRequest, cause error) {
	batchLogIf(j.ctx, fmt.Errorf("the batch job %s has failed: %w", job.ID, cause))
	report, err := j.reportOf(job)
	if err == nil {
		report.Complete, report.Failed = false, true
		err = report.updateAfter(j.ctx, j.objLayer, 0, *job)
		globalBatchJobsMetrics.save(job.ID, report)
	}
	batchLogIf(j.ctx, err)
}

func (j *BatchJobPool) reportOf(job *BatchJobRequest) (*batchJobInfo, error) {
	report := &batchJobInfo{JobID: job.ID, JobType: string(job.Type()), StartTime: job.Started}
	return report, report.loadOrInit(j.ctx, j.objLayer, *job)
}

// resume continues the jobs that a stop of this node has interrupted.
func (j *BatchJobPool) resume() {
	for {
		select {
		case <-j.ctx.Done():
			return
		case <-time.After(jobSearchPause):
		}
		err := j.resumeStored()
		if err == nil {
			return
		}
		batchLogOnceIf(j.ctx, fmt.Errorf("unable to resume all batch jobs yet: %w", err), "resume")
	}
}

func (j *BatchJobPool) resumeStored() error {
	files := make(chan itemOrErr[ObjectInfo])
	err := j.objLayer.Walk(j.ctx, minioMetaBucket, batchJobPrefix, files, WalkOptions{})
	if err != nil {
		return err
	}
	for file := range files {
		if name := file.Item.Name; file.Err == nil && !strings.HasPrefix(name, batchJobReportsPrefix+SlashSeparator) && !HasSuffix(name, SlashSeparator) {
			file.Err = j.resumeJob(name)
		}
		if !errors.Is(file.Err, errNoSuchJob) {
			err = errors.Join(err, file.Err)
		}
	}
	return err
}

// resumeJob leaves out a job that this process knows, or that has a result. Its definition stays
// for days, and a second run would act on newer objects.
func (j *BatchJobPool) resumeJob(file string) error {
	job := &BatchJobRequest{}
	if err := job.load(j.ctx, j.objLayer, file); err != nil {
		return err
	}
	if _, node := parseRequestToken(job.ID); node > -1 && node != GetProxyEndpointLocalIndex(globalProxyEndpoints) {
		return nil
	}
	j.jmu.Lock()
	_, known := j.jobCancelers[job.ID]
	j.jmu.Unlock()
	if known {
		return nil
	}
	if job.Started.After(globalBootTime) && time.Since(job.Started) < jobSearchPause {
		return errors.New("a job is being started") // It is saved before it is queued.
	}
	report, err := j.reportOf(job)
	if err != nil || report.Complete || report.Failed {
		return err
	}
	if report.LastUpdate.IsZero() && time.Since(job.Started) > oldJobsExpiration {
		job.delete(j.ctx, j.objLayer) // Other builds remove the report of a finished job before its definition.
		return nil
	}
	if err = job.findStarter(); errors.Is(err, errJobRevoked) {
		j.fail(job, err)
		return nil
	} else if err != nil {
		return err
	}
	return j.queueJob(job)
}
