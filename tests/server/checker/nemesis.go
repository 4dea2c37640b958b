// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

const loadDuringWait = 30 * time.Second

// A nemesis is the fault injector (Jepsen's term). It runs while the clients send requests.
type nemesis struct {
	options
	cluster  *cluster
	load     *load
	history  *History
	random   *rand.Rand
	name     string   // the name of the current fault
	round    int      // how often it was injected before; a short run gets the harder variant
	cleanup  []func() // ends the faults that overlap with the next one
	newDrive bool     // a drive was replaced since the cluster last had healed
}

func newNemesis(o options, c *cluster, l *load, h *History) *nemesis {
	if o.oldBinary != "" && !slices.Contains(o.faults, "update") {
		o.faults = append(o.faults, "update")
	}
	return &nemesis{options: o, cluster: c, load: l, history: h, random: rand.New(rand.NewPCG(o.seed, 0))}
}

// run starts the cluster and the load, and injects the faults in shuffled order. It ends with all
// nodes up.
func (m *nemesis) run() {
	if m.oldBinary != "" {
		for _, n := range m.cluster.nodes {
			n.binary = m.oldBinary
		}
		m.load.cautious = true
	}
	m.cluster.start(m.cluster.nodes...)
	m.cluster.awaitServing(m.cluster.nodes...)
	m.awaitRedundancy()
	m.load.start()
	end := now() + m.duration
	m.pause(2, 3)
	if m.oldBinary != "" {
		m.name = "update"
		m.rollForward()
	}
	if slices.Contains(m.faults, "rollback") {
		m.name = "snapshot"
		m.takeSnapshots(m.cluster.nodes)
	}
	for dealt := 0; !m.cluster.degraded && (dealt < len(m.faults) || now() < end); dealt++ {
		if dealt%len(m.faults) == 0 {
			m.random.Shuffle(len(m.faults), func(i, j int) { m.faults[i], m.faults[j] = m.faults[j], m.faults[i] })
		}
		m.name, m.round = m.faults[dealt%len(m.faults)], dealt/len(m.faults)
		earlier := m.cleanup
		m.cleanup = nil
		if m.name == "update" {
			endAll(earlier) // The old build does not survive overlapping faults.
			earlier = nil
		}
		faultsByName[m.name](m)
		endAll(earlier)
		m.pause(0, 2)
	}
	endAll(m.cleanup)
	if m.shrink {
		m.decommission(slices.Contains(m.faults, "kill"))
	}
	m.load.stop()
}

func endAll(cleanup []func()) {
	for _, end := range cleanup {
		end()
	}
}

// begin records the start of a fault, and returns a function that records its end.
func (m *nemesis) begin(affected []*node, format string, values ...any) func() {
	fault := Fault{Name: m.name, Text: fmt.Sprintf(format, values...), Span: Span{From: now()}, Nodes: ids(affected)}
	logf("%s", fault.Text)
	index := len(m.history.Faults)
	m.history.Faults = append(m.history.Faults, fault)
	return func() { m.history.Faults[index].To = now() }
}

func (m *nemesis) pause(minSeconds, maxSeconds float64) {
	time.Sleep(time.Duration((minSeconds + m.random.Float64()*(maxSeconds-minSeconds)) * float64(time.Second)))
}

func (m *nemesis) anyNode() *node { return pick(m.random, m.cluster.nodes) }
func (m *nemesis) coin() bool     { return m.random.IntN(2) == 0 }

// awaitRedundancy waits until the cluster has healed. If that takes long, it pauses the clients,
// because on a busy machine they can write as fast as a new drive heals.
func (m *nemesis) awaitRedundancy() (healed bool) {
	defer func() {
		if healed {
			m.history.Healed, m.newDrive = append(m.history.Healed, now()), false
		}
	}()
	back := make(chan bool)
	go func() { back <- m.cluster.awaitRedundancy(m.cluster.nodes...) }()
	select {
	case ok := <-back:
		return ok
	case <-time.After(loadDuringWait):
		m.load.route()
		defer m.load.route(m.cluster.nodes...)
		return <-back
	}
}

// awaitCalm waits until the cluster has healed, and lets it serve some requests without a fault.
func (m *nemesis) awaitCalm() bool {
	if !m.awaitRedundancy() {
		return false
	}
	m.pause(1, 2)
	m.load.awaitResponses()
	return m.awaitRedundancy()
}

// revive starts nodes. Clients send them requests at once, as they would without a load balancer.
func (m *nemesis) revive(nodes ...*node) {
	m.cluster.start(nodes...)
	m.cluster.awaitServing(nodes...)
}
