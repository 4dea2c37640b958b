// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"slices"
	"sync"
	"syscall"
	"time"
)

const (
	finalReaders = 8
	// Time limit for each pass of the final reads. A read that times out is a violation.
	finalTimeout = 10 * time.Minute
)

// readWithEachNodeDown stops each node in turn and reads back every write. No object is read with
// all nodes up, because that would repair it.
//
// The first pass uses the servers as the faults have left them, with their locks and caches. All
// servers restart before each other pass, so responses come from the drives.
func (m *nemesis) readWithEachNodeDown() {
	c, l := m.cluster, m.load
	if m.awaitRedundancy() {
		c.awaitNoLocks()
		l.readAll(c.nodes, l.openUploads)
	}
	first := m.anyNode()
	logf("final reads with node %d down, before any restart", first.id)
	c.stop(syscall.SIGKILL, first)
	l.readAll(c.except(first), l.finalReads(Op{NodeDown: first.id, Warm: true}, true))
	l.insist(c.except(first), l.listingProbes(first.id))
	c.stop(syscall.SIGKILL, c.nodes...)
	for _, down := range c.nodes {
		logf("final reads with node %d down", down.id)
		up := c.except(down)
		c.start(up...)
		c.awaitServing(up...)
		// Objects are not cached, so the first pass has read them from the same drives.
		l.readAll(up, l.finalReads(Op{NodeDown: down.id}, down != first))
		l.insist(up, l.listingProbes(down.id))
		c.stop(syscall.SIGKILL, up...)
	}
}

func (l *load) readAll(up []*node, reads []func(*node)) {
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
		l.history.violate(notReadable, "the final reads took more than %v", finalTimeout)
	}
}

func (l *load) finalReads(pass Op, objects bool) (reads []func(*node)) {
	for _, k := range slices.DeleteFunc(slices.Clone(l.keys), func(k *key) bool { return k.Class == "object" && !objects }) {
		for _, op := range k.finalReads(k) {
			op.NodeDown, op.Warm = pass.NodeDown, pass.Warm
			reads = append(reads, func(n *node) { k.perform(l, k, n, op) })
		}
	}
	return reads
}
