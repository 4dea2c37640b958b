// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package grid

import (
	"net"
	"runtime"
	"sync"
	"testing"

	"github.com/gobwas/ws"
)

func TestStatedSizeOfAFrameReservesLittleMemory(t *testing.T) {
	ours, theirs := net.Pipe()
	go func() {
		ws.WriteHeader(theirs, ws.Header{Fin: true, OpCode: ws.OpBinary, Length: 256 << 20})
		theirs.Close()
	}()
	c := &Connection{state: StateConnected, side: ws.StateClientSide, connChange: sync.NewCond(&sync.Mutex{})}
	c.handleMsgWg.Add(1)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	c.readStream(t.Context(), ours, func(error) {})
	if runtime.ReadMemStats(&after); after.TotalAlloc-before.TotalAlloc > 64<<20 {
		t.Errorf("a header has cost %d MiB", (after.TotalAlloc-before.TotalAlloc)>>20)
	}
}
