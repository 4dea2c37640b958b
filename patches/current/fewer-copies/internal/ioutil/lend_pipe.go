// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package ioutil

import (
	"cmp"
	"io"
	"sync"

	"github.com/minio/pkg/v3/sync/errgroup"
)

// lendBlock bounds a write to the consumer, whose deadline counts for each write.
const lendBlock = 2 * MediumBlock

// LendPipe is a WaitPipe whose SendTo passes on the producer's own buffers, without a copy.
type LendPipe struct {
	offered      chan []byte
	taken        chan int
	closed, done chan struct{}
	closeOnce    sync.Once
	err          error // Valid once done is closed.
}

// Produce runs a producer in the background, and returns the pipe that has its output.
func Produce(producer func(io.Writer) error) *LendPipe {
	p := &LendPipe{offered: make(chan []byte), taken: make(chan int), closed: make(chan struct{}), done: make(chan struct{})}
	go func() {
		GrowStack()
		defer close(p.done)
		defer errgroup.Recover(func(err error) { p.err = err })
		p.err = cmp.Or(producer(lender{p}), io.EOF)
	}()
	return p
}

type lender struct{ pipe *LendPipe }

func (l lender) Write(data []byte) (n int, err error) {
	for n < len(data) {
		select {
		case l.pipe.offered <- data[n:]:
			n += <-l.pipe.taken
		case <-l.pipe.closed:
			return n, io.ErrClosedPipe
		}
	}
	return n, nil
}

// borrow lets use take some of the producer's next bytes.
func (p *LendPipe) borrow(use func([]byte) (int, error)) (n int, err error) {
	select {
	case data := <-p.offered:
		defer func() { p.taken <- n }()
		return use(data)
	case <-p.done:
		return 0, p.err
	case <-p.closed:
		return 0, io.ErrClosedPipe
	}
}

func (p *LendPipe) Read(buffer []byte) (int, error) {
	return p.borrow(func(data []byte) (int, error) { return copy(buffer, data), nil })
}

// SendTo writes the rest of the output. It is not named WriteTo, so that only callers who can hold up the producer use it.
func (p *LendPipe) SendTo(w io.Writer) (total int64, err error) {
	var failed error
	for n := 0; err == nil; total += int64(n) {
		n, err = p.borrow(func(data []byte) (n int, _ error) {
			n, failed = w.Write(data[:min(len(data), lendBlock)])
			return n, failed
		})
	}
	if err == io.EOF {
		return total, failed
	}
	return total, err
}

// Stop ends the producer's writes, and waits for the producer.
func (p *LendPipe) Stop() {
	p.closeOnce.Do(func() { close(p.closed) })
	<-p.done
}
