// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package kafka

import (
	"context"
	"testing"
	"time"

	"github.com/IBM/sarama"
)

// channelProducer panics after Close, as sarama's does.
type channelProducer struct {
	sarama.SyncProducer
	sent chan struct{}
}

func (p channelProducer) SendMessage(*sarama.ProducerMessage) (int32, int64, error) {
	time.Sleep(time.Millisecond)
	p.sent <- struct{}{}
	return 0, 0, nil
}

func (p channelProducer) Close() error { close(p.sent); return nil }

type idleClient struct{ sarama.Client }

func (idleClient) Close() error { return nil }

func TestCancelledTargetSendsItsQueueAndThenRefuses(t *testing.T) {
	target, producer := New(Config{QueueSize: 50}), channelProducer{sent: make(chan struct{}, 50)}
	target.producer, target.client = producer, idleClient{}
	_ = target.initKafkaOnce.Do(func() error { return nil })
	for range 50 {
		if err := target.Send(context.Background(), "entry"); err != nil {
			t.Fatal(err)
		}
	}
	target.startSender()
	<-producer.sent
	target.Cancel()
	if len(producer.sent) != 49 || target.send("late") == nil {
		t.Fatalf("%d of 49 further entries were sent, or a late one was", len(producer.sent))
	}
}
