// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package kafka

import (
	"context"
	"testing"

	xnet "github.com/minio/pkg/v3/net"
)

func TestTargetWhoseStartHasFailedSendsEveryEntry(t *testing.T) {
	// The version fails the start at once, before any connection.
	target := New(Config{Enabled: true, Brokers: []xnet.Host{{Name: "127.0.0.1"}}, Version: "none", QueueSize: 20})
	if target.Init(t.Context()) == nil {
		t.Fatal("the start has succeeded")
	}
	producer := channelProducer{sent: make(chan struct{}, 20)}
	_ = target.initKafkaOnce.Do(func() error {
		target.producer, target.client = producer, idleClient{}
		return nil
	})
	ended, end := context.WithCancel(t.Context())
	end()
	for range 20 {
		if err := target.Send(ended, "entry"); err != nil {
			t.Fatal(err)
		}
	}
	target.Cancel()
	if len(producer.sent) != 20 {
		t.Fatalf("%d of 20 entries were sent", len(producer.sent))
	}
}
