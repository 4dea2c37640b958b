// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"context"
	"testing"
	"time"

	"github.com/minio/minio/internal/event"
	"github.com/minio/minio/internal/grid"
)

// The filter outlives the handler, whose values then serve another request.
func TestListenerOfAPeerDoesNotReadItsRequestAgain(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	values := grid.URLValues{peerRESTListenBucket: {"mine"}, peerRESTListenEvents: {"s3:ObjectCreated:*"}}
	reused, out, ended := values.Values(), make(chan *grid.Bytes, 10_000), make(chan struct{})
	go func() {
		defer close(ended)
		(&peerRESTServer{}).ListenHandler(ctx, &values, out)
	}()
	defer func() { stop(); <-ended }()
	next := func() []byte {
		for range 5000 {
			for _, bucket := range []string{"other", "mine"} {
				sent := event.Event{EventName: event.ObjectCreatedPut}
				sent.S3.Bucket.Name = bucket
				globalHTTPListen.Publish(sent)
			}
			select {
			case frame := <-out:
				return *frame
			case <-time.After(time.Millisecond):
			}
		}
		t.Fatal("no event has arrived")
		return nil
	}
	next()
	reused.Set(peerRESTListenBucket, "other")
	for range 100 {
		if frame := next(); !bytes.Contains(frame, []byte(`"mine"`)) {
			t.Fatalf("got %s", frame)
		}
	}
}
