// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"slices"
	"syscall"
)

// update does a rolling downgrade to an older MinIO build, and then a rolling upgrade back.
//
// The aim is to check that both builds work together on the same drives, so the clients switch to
// a cautious mode that avoids the older build's known bugs. They send no concurrent requests on a
// key, no conditional DELETE and no DeleteBucket. While a node is down, they use only nodes with the
// new build, or wait, because the older build never repairs a write that a node missed.
func (m *nemesis) update() {
	m.load.setCautious(true)
	m.load.drain(2 * requestTimeout)
	m.cluster.awaitRedundancy(m.cluster.nodes...)
	m.roll(m.oldBinary, "back to the old build")
	m.rollForward()
}

func (m *nemesis) rollForward() {
	m.roll(m.binary, "to the new build")
	m.load.setCautious(false)
}

func (m *nemesis) roll(binary, direction string) {
	nodes := m.cluster.nodes
	serving := slices.Clone(nodes)
	for index, n := range nodes {
		serving = slices.DeleteFunc(slices.Clone(serving), func(other *node) bool { return other == n })
		m.load.route(slices.DeleteFunc(slices.Clone(serving), func(other *node) bool { return other.binary != m.binary })...)
		m.load.drain(2 * requestTimeout)

		end := m.begin([]*node{n}, "node %d is updated %s", n.id, direction)
		m.cluster.stop(syscall.SIGTERM, n)
		n.binary = binary
		m.cluster.start(n)
		m.cluster.awaitListening(n)
		// Send requests to all nodes only once enough are restarted: a node serves only when half of its
		// peers run the same binary as it does.
		if index >= (len(nodes)-1)/2 {
			serving = nodes
		}
		m.cluster.awaitServing(serving...)
		m.cluster.awaitRedundancy(serving...)
		end()
		m.load.route(serving...)
		m.pause(3, 4)
	}
}
