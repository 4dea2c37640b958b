// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package grid

import (
	"context"
	"testing"
	"time"
)

func TestFailedStreamNeverEndsWithoutItsError(t *testing.T) {
	grid, err := SetupTestGrid(2)
	if err != nil {
		t.Fatal(err)
	}
	defer grid.Cleanup()
	for _, manager := range grid.Managers {
		if err := manager.RegisterStreamingHandler(handlerTest, StreamHandler{
			Handle: func(context.Context, []byte, <-chan []byte, chan<- []byte) *RemoteErr {
				return NewRemoteErrString("faulty drive")
			},
			OutCapacity: 1,
		}); err != nil {
			t.Fatal(err)
		}
	}
	connection, lost := grid.Managers[0].Connection(grid.Hosts[1]), 0
	for range 500 {
		stream, err := connection.NewStream(t.Context(), handlerTest, nil)
		if err != nil {
			t.Fatal(err)
		}
		// As on a busy machine, the caller reads only after the error has arrived.
		<-stream.Done()
		time.Sleep(200 * time.Microsecond)
		if stream.Results(func([]byte) error { return nil }) == nil {
			lost++
		}
	}
	if lost > 0 {
		t.Errorf("%d of 500 failed streams ended like empty ones", lost)
	}
}
