// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package grid

import (
	"context"
	"runtime"
	"sync"
	"testing"
)

func TestCompleteStreamIsNotCanceled(t *testing.T) {
	// With more threads than CPUs, the kernel preempts a thread that has just woken another.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(8 * runtime.NumCPU()))
	nodes, err := SetupTestGrid(2)
	if err != nil {
		t.Fatal(err)
	}
	defer nodes.Cleanup()
	answer := func(_ context.Context, _ []byte, _ <-chan []byte, out chan<- []byte) *RemoteErr {
		out <- []byte("answer")
		return nil
	}
	for _, node := range nodes.Managers {
		if err := node.RegisterStreamingHandler(handlerTest, StreamHandler{Handle: answer, OutCapacity: 1}); err != nil {
			t.Fatal(err)
		}
	}
	peer := nodes.Managers[0].Connection(nodes.Hosts[1])
	var clients sync.WaitGroup
	for range 4 {
		clients.Add(1)
		go func() {
			defer clients.Done()
			for i := range 5000 {
				stream, err := peer.NewStream(t.Context(), handlerTest, nil)
				if err == nil {
					err = stream.Results(func([]byte) error { return nil })
				}
				if err != nil {
					t.Errorf("stream %d: %v", i, err)
					return
				}
			}
		}()
	}
	clients.Wait()
}
