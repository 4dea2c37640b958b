// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"maps"
	"net/http"
	"runtime"
	"slices"
	"strconv"
	"syscall"
	"time"
)

// The faults that the checker can inject, by name. Those that call awaitCalm and
// "update" first wait until the cluster has healed. The others start at once.
var faultsByName = map[string]func(*nemesis){
	"none":           func(m *nemesis) { m.pause(1, 1) },
	"disconnect":     (*nemesis).disconnect,
	"kill":           func(m *nemesis) { m.outage(m.anyNode(), syscall.SIGKILL) },
	"restart":        func(m *nemesis) { m.outage(m.anyNode(), syscall.SIGTERM) },
	"outages":        (*nemesis).outages,
	"kill-in-repair": (*nemesis).killInRepair,
	"single-outage":  (*nemesis).singleOutage,
	"partition":      func(m *nemesis) { m.partition(m.coin(), 3, 8) },
	"long-partition": func(m *nemesis) { m.partition(false, 35, 40) },
	"freeze":         (*nemesis).freeze,
	"power-loss":     func(m *nemesis) { m.powerLoss(m.anyNode()) },
	"power-loss-all": func(m *nemesis) { m.powerLoss(m.cluster.nodes...) },
	"empty-drive":    func(m *nemesis) { m.emptyDrive(syscall.SIGTERM) },
	"lost-host":      func(m *nemesis) { m.emptyDrive(syscall.SIGKILL) },
	"second-failure": (*nemesis).secondFailure,
	"three-in-a-row": (*nemesis).threeInARow,
	"full-drives":    (*nemesis).fullDrives,
	"rollback":       (*nemesis).rollback,
	"rollback-most":  (*nemesis).rollbackMost,
	"clock-skew":     (*nemesis).clockSkew,
	"slow-readers":   (*nemesis).slowReaders,
	"rebalance":      (*nemesis).rebalance,
	"update":         (*nemesis).update,
}

func defaultFaults() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(faultsByName)), func(name string) bool {
		return slices.Contains([]string{"none", "update", "second-failure", "three-in-a-row", "rebalance"}, name) || name == "clock-skew" && runtime.GOARCH != "amd64"
	})
}

// MinIO notices within this time that a peer's packets are dropped.
const silentPeerSeconds = 30

var stopped = map[syscall.Signal]string{syscall.SIGKILL: "killed", syscall.SIGTERM: "stopped"}

// disconnect makes clients hang up during their writes, until the next fault ends.
func (m *nemesis) disconnect() {
	if !m.load.hangUps.Swap(true) {
		end := m.begin(nil, "clients disconnect during their writes")
		m.cleanup = append(m.cleanup, func() { m.load.hangUps.Store(false); end() })
	}
	m.pause(3, 5)
}

// clockSkew shifts a node's clock until the next fault ends. The shift stays below 10 s, because on
// a real cluster the collection's watchdog service stops a node with more skew.
func (m *nemesis) clockSkew() {
	n, skew := m.anyNode(), time.Duration(pick(m.random, []int{-8, -5, -2, 3, 8}))*time.Second
	if n.skew == 0 {
		end := m.begin(nil, "the clock of node %d is off by %v", n.id, skew)
		m.stepClock(n, skew)
		m.cleanup = append(m.cleanup, func() { m.stepClock(n, 0); end() })
	}
	m.pause(3, 5)
}

func (m *nemesis) stepClock(n *node, skew time.Duration) {
	n.skew = skew
	setClock(n.process.Pid, n.binary, skew)
	before := time.Now().Add(skew).Truncate(time.Second)
	date, err := http.ParseTime(m.cluster.health(n, "live").header.Get("Date"))
	if err == nil && (date.Before(before) || date.After(time.Now().Add(skew))) {
		abort("the clock of node %d should be off by %v, but shows %v", n.id, skew, date)
	}
}

func (m *nemesis) outage(n *node, signal syscall.Signal) {
	defer m.begin([]*node{n}, "node %d is %s and returns", n.id, stopped[signal])()
	m.cluster.stop(signal, n)
	m.serveWithout(n, 0.5, 4)
	m.revive(n)
}

// outages stops two nodes in turn: the second as soon as the first is serving again.
func (m *nemesis) outages() {
	first := m.anyNode()
	for _, n := range []*node{first, pick(m.random, m.cluster.except(first))} {
		m.outage(n, pick(m.random, []syscall.Signal{syscall.SIGKILL, syscall.SIGTERM}))
	}
}

// killInRepair kills a node again each time that its peers have begun to repair what it has missed.
func (m *nemesis) killInRepair() {
	n := m.anyNode()
	defer m.begin([]*node{n}, "node %d is killed, and twice more during its repair", n.id)()
	m.cluster.stop(syscall.SIGKILL, n)
	for range 2 {
		m.serveWithout(n, 2, 4)
		m.cluster.start(n)
		most := 0
		for end := now() + 30*time.Second; now() < end; time.Sleep(10 * time.Millisecond) {
			pending, _ := strconv.Atoi(m.cluster.health(m.cluster.except(n)[0], "live").header.Get("X-Minio-Repair-Pending"))
			if most = max(most, pending); pending < most*3/4 {
				logf("node %d is killed with %d of %d repairs left on a peer", n.id, pending, most)
				break
			}
		}
		m.cluster.stop(syscall.SIGKILL, n)
	}
	m.revive(n)
}

// singleOutage stops one node of a fully healed cluster. The other nodes must keep serving all
// requests.
func (m *nemesis) singleOutage() {
	if !m.awaitCalm() {
		return
	}
	n, signal := m.anyNode(), []syscall.Signal{syscall.SIGKILL, syscall.SIGTERM}[m.round%2]
	defer m.begin([]*node{n}, "node %d is %s while no repair is pending, and returns", n.id, stopped[signal])()
	m.load.burst(n)
	outage := Outage{Node: n.id, Stopping: now()}
	m.cluster.stop(signal, n)
	m.pause(1, 1)
	outage.From = now()
	m.serveWithout(n, 4, 6)
	m.load.awaitResponses()
	outage.To = now()
	m.history.Outages = append(m.history.Outages, outage)
	m.revive(n)
}

// partition cuts a node off from one peer or from all peers. Clients still reach every node.
func (m *nemesis) partition(reset bool, minSeconds, maxSeconds float64) {
	n := m.anyNode()
	peers, affected := m.cluster.except(n), []*node{n}
	how := map[bool]string{true: "connections are reset", false: "packets are dropped"}[reset]
	if m.random.IntN(3) == 0 {
		peers = []*node{pick(m.random, peers)}
		defer m.begin(append(affected, peers...), "partition between nodes %d and %d: %s", n.id, peers[0].id, how)()
	} else {
		defer m.begin(affected, "partition between node %d and the others: %s", n.id, how)()
	}
	for _, peer := range peers {
		n.block(peer.host, reset)
		peer.block(n.host, reset)
	}
	m.pause(minSeconds, maxSeconds)
	if reset || minSeconds > silentPeerSeconds {
		m.serveWithout(n, 0, 0)
	}
	for _, each := range m.cluster.nodes {
		each.unblock()
	}
}

// freeze pauses a server. The server then either resumes, or is killed after 5 s, as the
// collection's watchdog service would kill it.
func (m *nemesis) freeze() {
	n, watchdog := m.anyNode(), m.coin()
	defer m.begin([]*node{n}, "node %d is frozen, then %s", n.id, map[bool]string{true: "killed and started", false: "continues"}[watchdog])()
	m.cluster.signal(syscall.SIGSTOP, n)
	if watchdog {
		m.pause(5, 5)
		m.cluster.stop(syscall.SIGKILL, n)
		m.serveWithout(n, 0, 0)
		m.revive(n)
	} else {
		m.pause(1, 4.5)
		m.cluster.signal(syscall.SIGCONT, n)
	}
}

func (m *nemesis) powerLoss(nodes ...*node) {
	// Sometimes pause the clients before the power loss. Under load, later fsyncs also flush earlier
	// writes, which would hide a missing fsync.
	if m.coin() {
		m.load.route()
		m.load.drain(time.Second)
	}
	if len(nodes) == 1 {
		defer m.begin(nodes, "node %d loses power and returns", nodes[0].id)()
	} else {
		defer m.begin(nodes, "all nodes lose power and return")()
	}
	m.cluster.cutPower(nodes...)
	m.load.route(m.cluster.nodes...)
	if len(nodes) == 1 {
		m.serveWithout(nodes[0], 0, 2)
	} else {
		m.pause(0, 2)
	}
	m.revive(nodes...)
}
