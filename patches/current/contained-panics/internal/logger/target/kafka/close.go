// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

//go:build go1.25

package kafka

import (
	"errors"
	"sync/atomic"
	"time"

	"github.com/IBM/sarama"
)

// drainTimeout is how long the entries of a cancelled target can take to leave its queue.
const drainTimeout = 10 * time.Second

// startSender sends the queue in memory, also if Cancel follows at once. What the closed producer cannot take counts as failed.
func (h *Target) startSender() {
	h.logChMu.RLock()
	defer h.logChMu.RUnlock()
	if queue := h.logCh; queue != nil {
		h.wg.Go(func() {
			for entry := range queue {
				if h.isClosed() {
					atomic.AddInt64(&h.totalMessages, 1)
					atomic.AddInt64(&h.failedMessages, 1)
				} else {
					h.logEntry(entry)
				}
			}
		})
	}
}

func (h *Target) isClosed() bool {
	h.closeMu.RLock()
	defer h.closeMu.RUnlock()
	return h.closed
}

// produce fails once the producer is closed. The producer itself would panic.
func (h *Target) produce(message *sarama.ProducerMessage) error {
	h.closeMu.RLock()
	defer h.closeMu.RUnlock()
	if h.closed {
		return errors.New("the target was closed before the entry was sent")
	}
	_, _, err := h.producer.SendMessage(message)
	return err
}

func (h *Target) closeProducer() {
	drained := make(chan struct{})
	go func() {
		h.wg.Wait()
		close(drained)
	}()
	select {
	case <-drained:
	case <-time.After(drainTimeout):
	}
	h.closeMu.Lock()
	defer h.closeMu.Unlock()
	if h.closed = true; h.producer != nil {
		h.producer.Close()
		h.client.Close()
	}
}
