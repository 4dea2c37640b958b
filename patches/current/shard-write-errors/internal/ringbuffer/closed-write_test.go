// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package ringbuffer

import (
	"io"
	"testing"
	"testing/synctest"
)

// After the error, the memory goes back to a pool, and so to another upload.
func TestWaitingWriteTouchesNothingAfterAnError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		memory := make([]byte, 4)
		r := NewBuffer(memory).SetBlocking(true)
		result := make(chan error)
		go func() {
			_, err := r.Write([]byte("1234late"))
			result <- err
		}()
		synctest.Wait()
		r.mu.Lock()
		r.read(make([]byte, 4))
		r.setErr(io.ErrClosedPipe, true)
		r.mu.Unlock()
		if err := <-result; err != io.ErrClosedPipe || string(memory) != "1234" {
			t.Errorf("the write gives %v, and the memory has %q", err, memory)
		}
	})
}
