// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"bytes"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"
)

// The pauses before each try of a probe. They add up to recoveryTime, because the running nodes may
// still be recovering from the previous fault.
var probePauses = []time.Duration{0, time.Second, 3 * time.Second, 6 * time.Second, 10 * time.Second}

const burstSize = 12

// A probe is a request that must succeed during a fault. The random load sends it too rarely.
type probe struct {
	name string
	send func(*node) Op
}

// insist sends the probes at once, each to one node after the other until it succeeds.
func (l *load) insist(nodes []*node, probes []probe) {
	var all sync.WaitGroup
	for index, p := range probes {
		all.Go(func() {
			var op Op
			began := now()
			for try, pause := range probePauses {
				time.Sleep(pause)
				if op = p.send(nodes[(index+try)%len(nodes)]); !op.unserved() {
					return
				} else if op.Call > began+recoveryTime {
					break
				}
			}
			l.history.violate(noWayOut, "%s failed for %.0f s; node %d: %s", p.name, (now() - began).Seconds(), op.Node, op.Detail)
		})
	}
	all.Wait()
}

// listingProbes list the buckets, and each bucket with and without a delimiter. nodeDown is that
// of final reads.
func (l *load) listingProbes(nodeDown int) []probe {
	probes := []probe{{"ListBuckets", func(n *node) Op { return l.listBuckets(n, Op{Verb: List, NodeDown: nodeDown}) }}}
	for _, f := range l.buckets {
		add := func(verb Verb, delimiter string) {
			probes = append(probes, probe{verbNames[verb] + " of " + f.bucket.name + delimiter, func(n *node) Op {
				return f.list(l, n, Op{Verb: verb, NodeDown: nodeDown}, delimiter)
			}})
		}
		add(List, "")
		add(List, "/")
		if f.bucket.Versioned {
			add(ListVersions, "")
		}
	}
	return probes
}

func (l *load) listBuckets(n *node, op Op) Op {
	answer := l.send(n, &op, request{method: "GET", path: "/"})
	for _, f := range l.buckets {
		if answer.ok() && !bytes.Contains(answer.body, []byte("<Name>"+f.bucket.name+"<")) {
			op.Outcome, op.Detail = Invalid, "ListBuckets omits "+f.bucket.name
		}
	}
	if op.Outcome != Done {
		l.listings.record(op)
	}
	return op
}

// deleteProbes returns a probe for each object for which choose returns a request. choose is called
// with the key's mutex, for the newest objects first.
func (l *load) deleteProbes(limit int, choose func(*key, *object) (Op, bool)) (probes []probe) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	for _, k := range slices.Backward(l.keys) {
		if o, ok := k.resource.(*object); ok && len(probes) < limit {
			k.mutex.Lock()
			if op, chosen := choose(k, o); chosen && !k.exhausted() {
				probes = append(probes, probe{op.request() + " of " + k.Name, func(n *node) Op { return o.attempt(l, k, n, op) }})
			}
			k.mutex.Unlock()
		}
	}
	return probes
}

// outageDeletes deletes an ordinary object, and some whose write has failed since a time. The
// others stay for the repair.
func (l *load) outageDeletes(since time.Duration) []probe {
	interrupted := l.deleteProbes(burstSize/2, func(k *key, _ *object) (Op, bool) {
		failed := slices.ContainsFunc(k.Ops, func(op Op) bool { return op.indeterminate() && op.Return >= since })
		return Op{Verb: Delete}, failed && rand.IntN(2) == 0
	})
	return append(interrupted, l.deleteProbes(1, func(k *key, _ *object) (Op, bool) {
		return Op{Verb: Delete}, k.latest != 0 && k.Created < since
	})...)
}

// freeingDeletes deletes objects and old versions. Unlike a delete marker, that needs no space.
func (l *load) freeingDeletes() []probe {
	versions := l.deleteProbes(3, func(_ *key, o *object) (Op, bool) {
		if o.bucket.locked || len(o.versionIDs) < 2 {
			return Op{}, false
		}
		return Op{Verb: DeleteVersion, Version: slices.Min(slices.Collect(maps.Keys(o.versionIDs)))}, true
	})
	return append(versions, l.deleteProbes(2, func(k *key, o *object) (Op, bool) {
		return Op{Verb: Delete}, o.bucket.versioning == "" && k.latest != 0
	})...)
}

// burst uploads new objects through one node, and returns when the first upload has ended. A crash
// of the node then finds the others near their commit.
func (l *load) burst(n *node) {
	random, ended := rand.New(rand.NewPCG(l.seed, uint64(now()))), make(chan struct{}, burstSize)
	l.mutex.Lock()
	for index := range burstSize {
		k := l.slots[index%len(dataBuckets)].create(random)
		op := Op{Verb: Put, Value: k.newValue()}
		l.clients.Go(func() { k.perform(l, k, n, op); ended <- struct{}{} })
	}
	l.mutex.Unlock()
	<-ended
}

// serveWithout checks that listings and deletes work while a node is away. That takes at least a
// random pause.
func (m *nemesis) serveWithout(absent *node, minSeconds, maxSeconds float64) {
	var probing sync.WaitGroup
	if !m.newDrive { // Otherwise a second node lacks data.
		since := m.history.Faults[len(m.history.Faults)-1].From
		probing.Go(func() {
			m.load.insist(m.cluster.except(absent), m.load.listingProbes(0))
			m.load.insist(m.cluster.except(absent), m.load.outageDeletes(since))
		})
	}
	m.pause(minSeconds, maxSeconds)
	probing.Wait()
}
