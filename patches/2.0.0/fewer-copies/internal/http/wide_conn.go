// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package http

import (
	"io"
	"net"
	"sync"
)

var wideBuffers = sync.Pool{New: func() any { return new([256 << 10]byte) }}

// wideConn sends the bodies of requests in larger writes than Go's 32 KiB.
type wideConn struct{ net.Conn }

func (c wideConn) ReadFrom(body io.Reader) (int64, error) {
	buffer := wideBuffers.Get().(*[256 << 10]byte)
	defer wideBuffers.Put(buffer)
	return io.CopyBuffer(struct{ io.Writer }{c.Conn}, body, buffer[:])
}
