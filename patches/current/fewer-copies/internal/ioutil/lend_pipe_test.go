// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package ioutil

import (
	"bytes"
	"io"
	"testing"
	"testing/iotest"
)

func TestLendPipePassesDataAndErrors(t *testing.T) {
	data := bytes.Repeat([]byte("abc"), lendBlock)
	for _, failure := range []error{nil, io.ErrUnexpectedEOF} {
		pipe := Produce(func(w io.Writer) error { w.Write(data); return failure })
		var got bytes.Buffer
		io.CopyN(&got, iotest.OneByteReader(pipe), 5)
		if n, err := pipe.SendTo(&got); err != failure || n != int64(len(data)-5) || !bytes.Equal(got.Bytes(), data) {
			t.Errorf("%d bytes and %v, want %v", n, err, failure)
		}
		pipe.Stop()
	}
}

func TestLendPipeStopsItsProducerAfterAFailedWrite(t *testing.T) {
	var seen error
	pipe := Produce(func(w io.Writer) error { _, seen = w.Write([]byte("data")); return seen })
	reader, client := io.Pipe()
	reader.CloseWithError(io.ErrNoProgress)
	_, err := pipe.SendTo(client)
	if pipe.Stop(); err != io.ErrNoProgress || seen != io.ErrClosedPipe {
		t.Errorf("the consumer got %v, and the producer %v", err, seen)
	}
}
