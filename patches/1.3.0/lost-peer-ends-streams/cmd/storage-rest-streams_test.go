// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"testing"
)

func TestStreamsSurviveReconnectsAndEndWithTheirPeer(t *testing.T) {
	var watch peerWatch
	watch.renew()
	stream := *watch.streams.Load()
	for range 3 {
		for range lostAfterPolls - 1 {
			watch.poll(false)
		}
		watch.poll(true)
	}
	if stream.Err() != nil {
		t.Fatal("a reconnect ended the stream")
	}
	for range lostAfterPolls {
		watch.poll(false)
	}
	if cause := context.Cause(stream); cause != errDiskNotFound {
		t.Fatalf("the stream of a lost peer has the error %v", cause)
	}
	if (*watch.streams.Load()).Err() != nil {
		t.Fatal("a new stream has ended at once")
	}
}
