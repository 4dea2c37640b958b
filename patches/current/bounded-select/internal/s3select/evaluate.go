// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package s3select

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"runtime"

	"github.com/minio/minio/internal/s3select/sql"
)

// batchSize and batchRecords say when records go to the client.
const batchSize, batchRecords = 128 << 10, 100

var errClientLeft = errors.New("the client has left")

// running has a place for each query that a node runs at once. Each has a bound of memory, and so have all.
var running = make(chan struct{}, max(4, runtime.GOMAXPROCS(0)))

// AwaitTurn waits until the node can run another query. The caller ends its turn with the result.
func AwaitTurn(ctx context.Context) (func(), error) {
	select {
	case running <- struct{}{}:
		return func() { <-running }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// results encodes each record at once, so that it holds no more than a batch.
type results struct {
	query   *S3Select
	writer  *messageWriter
	batch   *bytes.Buffer
	records int
}

func (r *results) add(record sql.Record) error {
	if r.batch == nil {
		r.batch = bufPool.Get()
		r.batch.Reset()
	}
	before := r.batch.Len()
	err := r.query.marshal(r.batch, record)
	if err == nil && r.batch.Len()-before > sql.MaxResultSize {
		err = sql.ErrRecordTooLarge
	}
	if err != nil {
		r.batch.Truncate(before)
		return err
	}
	if r.records++; r.records < batchRecords && r.batch.Len() < batchSize {
		return nil
	}
	return r.send()
}

func (r *results) send() error {
	batch := r.batch
	if r.batch, r.records = nil, 0; batch == nil {
		return nil
	}
	return r.writer.SendRecord(batch)
}

// run turns a panic into an error, because the writer must not outlive the request.
func (s3Select *S3Select) run(out *results) (err error) {
	defer sql.RecoverInto(&err)
	statement, output := s3Select.statement, s3Select.outputRecord()
	var read sql.Record
	for !statement.LimitReached() {
		select {
		case <-out.writer.doneCh:
			return errClientLeft
		default:
		}
		if read, err = s3Select.recordReader.Read(read); err == io.EOF {
			if !statement.IsAggregated() {
				return nil
			}
			if err = statement.AggregateResult(output); err != nil {
				return err
			}
			return out.add(output)
		} else if err != nil {
			return err
		}
		rows, err := statement.EvalFrom(s3Select.Input.format, read)
		for i := 0; err == nil && i < len(rows) && !statement.LimitReached(); i++ {
			if statement.IsAggregated() {
				err = statement.AggregateRow(*rows[i])
				continue
			}
			output.Reset()
			var selected sql.Record
			if selected, err = statement.Eval(*rows[i], output); selected != nil && err == nil {
				output, err = selected, out.add(selected)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Evaluate runs the query on the opened object, and sends the result. It returns when the response is complete.
func (s3Select *S3Select) Evaluate(w http.ResponseWriter) {
	progress := s3Select.getProgress
	if !s3Select.Progress.Enabled {
		progress = nil
	}
	out := results{query: s3Select, writer: newMessageWriter(w, progress)}
	err := s3Select.run(&out)
	// These fail only if the client has left.
	_ = out.send()
	switch {
	case err == nil:
		_ = out.writer.Finish(s3Select.getProgress())
	case errors.Is(err, sql.ErrRecordTooLarge):
		_ = out.writer.FinishWithError("OverMaxRecordSize", err.Error())
	default:
		_ = out.writer.FinishWithError("InternalError", err.Error())
	}
}
