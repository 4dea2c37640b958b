// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"fmt"
	"syscall"
	"time"
)

// emptyDrive stops a node and wipes its storage: one drive after SIGTERM, all drives after SIGKILL.
func (m *nemesis) emptyDrive(signal syscall.Signal) {
	if !m.awaitCalm() {
		return
	}
	n := m.anyNode()
	drives := n.drives
	if signal == syscall.SIGTERM {
		drives = []drive{pick(m.random, drives)}
	}
	defer m.begin([]*node{n}, "node %d is %s and returns with %d of %d drives empty", n.id, stopped[signal], len(drives), len(n.drives))()
	m.load.burst(n)
	m.cluster.stop(signal, n)
	m.serveWithout(n, 0, 0)
	m.replaceDrives(drives)
	m.revive(n)
}

// threeInARow injects an outage, a drive replacement and a power loss. The power fails before, during
// or after the heal of the new drive. The history records them under their own names.
func (m *nemesis) threeInARow() {
	m.name = "power-loss"
	if m.coin() {
		m.powerLoss(m.anyNode())
	} else {
		m.name = "kill"
		m.outage(m.anyNode(), syscall.SIGKILL)
	}
	m.name = "empty-drive"
	m.emptyDrive(pick(m.random, []syscall.Signal{syscall.SIGTERM, syscall.SIGKILL}))
	if m.random.IntN(3) == 0 {
		m.awaitRedundancy()
	} else {
		m.pause(0, 12)
	}
	m.name = "power-loss-all"
	m.powerLoss(m.cluster.nodes...)
}

func (m *nemesis) replaceDrives(drives []drive) {
	for _, d := range drives {
		d.unmount()
		d.format()
		d.mount()
	}
	m.newDrive = true
}

// secondFailure wipes a node before another one has caught up. See History.forfeit.
func (m *nemesis) secondFailure() {
	if !m.awaitCalm() {
		return
	}
	away := m.anyNode()
	wiped := pick(m.random, m.cluster.except(away))
	m.load.suspend()
	end := m.begin(m.cluster.nodes, "node %d is stopped, and node %d loses its drives before it returns", away.id, wiped.id)
	m.cluster.stop(syscall.SIGTERM, away)
	m.load.route(m.cluster.nodes...)
	m.pause(2, 3)
	m.load.suspend()
	m.cluster.stop(syscall.SIGTERM, wiped)
	m.replaceDrives(wiped.drives)
	m.cluster.beyondParity = true
	m.revive(away, wiped)
	m.cluster.awaitRedundancy(m.cluster.nodes...)
	end()
	m.load.route(m.cluster.nodes...)
}

// fullDrives lets a foreign file take all space on one node, or on all.
func (m *nemesis) fullDrives() {
	if m.newDrive && !m.awaitCalm() {
		return
	}
	nodes := [][]*node{m.cluster.nodes, {m.anyNode()}}[m.round%2]
	defer m.begin(nodes, "the drives of the nodes %v are full", ids(nodes))()
	eachDrive(nodes, drive.fill)
	m.pause(1, 2)
	eachDrive(nodes, drive.fill) // The clients' deletes have freed some space.
	m.load.insist(m.cluster.nodes, m.load.freeingDeletes())
	m.load.insist(m.cluster.nodes, m.load.listingProbes(0))
	eachDrive(nodes, drive.release)
	m.pause(2, 2) // MinIO caches the free space, at the drive and again at its peers.
}

// takeSnapshots copies the drives of stopped nodes. Then the clients make the copies outdated, also
// with a new bucket.
func (m *nemesis) takeSnapshots(nodes []*node) {
	m.load.suspend()
	end := m.begin(m.cluster.nodes, "the nodes %v are stopped for a snapshot", ids(nodes))
	m.restartWith(nodes, drive.snapshot)
	end()
	m.awaitRedundancy()
	m.load.addBucket(&dataBucket{name: fmt.Sprint("late-", len(m.history.Faults)), weight: 8})
	m.load.route(m.cluster.nodes...)
	m.pause(4, 6)
}

// rollback restores one node from its snapshot, under load. No journal knows what the node lacks,
// so the operator has to request a heal.
func (m *nemesis) rollback() {
	if !m.awaitCalm() {
		return
	}
	nodes := []*node{m.anyNode()}
	defer m.begin(nodes, "node %d returns with old snapshots of its drives, and is healed", nodes[0].id)()
	m.restartWith(nodes, drive.rollBack)
	m.pause(3, 5)
	m.load.suspend()
	m.cluster.heal()
	m.load.route(m.cluster.nodes...)
}

// rollbackMost runs all nodes but one from their snapshots, and then returns their drives one after
// the other. The majority is wrong meanwhile, so clients only read, and the responses are not checked.
func (m *nemesis) rollbackMost() {
	if !m.awaitCalm() {
		return
	}
	// The snapshots are new, because full and replaced drives lack the records of earlier deletions.
	nodes := m.cluster.except(m.anyNode())
	m.takeSnapshots(nodes)
	m.load.suspend()
	defer m.load.route(m.cluster.nodes...)
	m.cluster.awaitRedundancy(m.cluster.nodes...)
	defer m.begin(m.cluster.nodes, "the nodes %v run from old snapshots, get their drives back, and are healed", ids(nodes))()
	m.restartWith(nodes, drive.rollBack)
	for _, n := range nodes {
		m.browse(5 * time.Second)
		m.restartWith([]*node{n}, drive.rollForward)
	}
	m.cluster.heal()
}

func (m *nemesis) restartWith(nodes []*node, change func(drive)) {
	m.cluster.stop(syscall.SIGTERM, nodes...)
	eachDrive(nodes, change)
	m.revive(nodes...)
}

// browse reads objects and listings, which makes the servers notice that their drives differ.
func (m *nemesis) browse(duration time.Duration) {
	for index, end := 0, now()+duration; now() < end; index++ {
		k, n := m.load.keys[index*31%len(m.load.keys)], m.cluster.nodes[index%len(m.cluster.nodes)]
		if o, ok := k.resource.(*object); ok {
			for _, path := range []string{"", o.bucket.name, k.Name} {
				m.cluster.client.send(n, request{method: "GET", path: "/" + path})
			}
		}
		time.Sleep(thinkTime)
	}
}

func eachDrive(nodes []*node, action func(drive)) {
	for _, n := range nodes {
		for _, d := range n.drives {
			action(d)
		}
	}
}
