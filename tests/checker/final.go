// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"sync"
	"syscall"
	"time"
)

const (
	finalReaders = 8
	// Time limit for the last phase of a run, which reads back all keys while one node is down. A read
	// that times out is a violation.
	finalTimeout = 10 * time.Minute
)

// readWithEachNodeDown stops each node in turn and reads back every write.
//
// All servers restart before each pass, so responses come from the drives and no stale lock
// remains. One node is always down, because a read with all nodes up would repair the object.
func readWithEachNodeDown(c *cluster, l *load) {
	c.awaitRedundancy(c.nodes...)
	c.stop(syscall.SIGKILL, c.nodes...)
	for _, down := range c.nodes {
		logf("final reads with node %d down", down.id)
		up := c.except(down)
		c.start(up...)
		c.awaitServing(up...)
		reads := l.finalReads(down)
		deadline := now() + finalTimeout
		var readers sync.WaitGroup
		for reader := range finalReaders {
			readers.Go(func() {
				for i := reader; i < len(reads) && now() < deadline; i += finalReaders {
					reads[i](up[(i/finalReaders+reader)%len(up)])
				}
			})
		}
		readers.Wait()
		if now() > deadline {
			c.history.violate(notReadable, "the reads with node %d down took more than %v", down.id, finalTimeout)
		}
		c.stop(syscall.SIGKILL, up...)
	}
}

func (l *load) finalReads(down *node) (reads []func(*node)) {
	for _, k := range l.keys {
		for _, op := range k.finalReads(k) {
			op.NodeDown = down.id
			reads = append(reads, func(n *node) { k.perform(l, k, n, op) })
		}
	}
	for _, f := range l.folders {
		reads = append(reads, func(n *node) { f.list(l, n, Op{Verb: List, NodeDown: down.id}) })
		if f.bucket.Versioned {
			reads = append(reads, func(n *node) { f.list(l, n, Op{Verb: ListVersions, NodeDown: down.id}) })
		}
	}
	return reads
}
