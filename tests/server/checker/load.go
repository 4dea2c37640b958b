// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// How long a client waits for a slow request before it sends the next one anyway, so that a locked
	// key does not stall the client.
	patience = 500 * time.Millisecond
	// Maximum number of in-flight requests per client. More would only slow down a busy cluster.
	maxOpen   = 6
	thinkTime = 25 * time.Millisecond
	// Limit of writes with an unknown outcome per key. The linearizability check takes time
	// exponential in their number.
	maxIndeterminate = 4
	maxOpsPerKey     = 120
)

// A slot holds one key on which all clients send requests, so that their requests collide. After a
// number of requests, a new key takes its place.
type slot struct {
	create func(random *rand.Rand) *key
	weight int
	key    *key
	left   int
}

type load struct {
	options
	cluster *cluster
	history *History

	hangUps atomic.Bool  // writers disconnect near the commit
	latency atomic.Int64 // the latency of recent writes
	open    atomic.Int64 // the number of open requests
	stopped atomic.Bool
	clients sync.WaitGroup

	inFlight sync.Map // the keys are channels, each closed at the end of its request
	listings key      // records the failed listings of whole buckets

	mutex     sync.Mutex
	targets   []*node // if empty, the clients wait
	cautious  bool    // see nemesis.update
	slots     []*slot
	permanent []*key // keys of settings, which last for the whole run
	revisited []*key // retired keys that are used again; all others rest until the final reads
	keys      []*key
	buckets   []*folder

	openUploads []func(*node) // see rememberUpload
}

func newLoad(o options, c *cluster, history *History) *load {
	l := &load{options: o, cluster: c, history: history, targets: c.nodes}
	l.listings.Register = Register{Class: "listing", Name: "of buckets"}
	history.Registers = append(history.Registers, &l.listings.Register)
	return l
}

// add creates a key for the clients to use. The caller must hold the load's mutex if the clients
// are already running.
func (l *load) add(class, name string, semantics Semantics, r resource) *key {
	k := &key{Register: Register{Class: class, Name: name, Created: now(), Semantics: semantics}, resource: r}
	l.keys = append(l.keys, k)
	l.history.Registers = append(l.history.Registers, &k.Register)
	return k
}

func (l *load) newName(prefix string) string { return fmt.Sprintf("%s-%d", prefix, len(l.keys)) }

func (l *load) addBucket(b *dataBucket) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.createBucket(b)
	l.slots = append(l.slots, &slot{create: l.objectsIn(b), weight: b.weight})
}

func (l *load) start() {
	for _, b := range dataBuckets {
		l.addBucket(b)
	}
	l.addServerSettings()
	l.slots = append(l.slots, &slot{create: l.newBucket, weight: 3}, &slot{create: l.newUser, weight: 2}, &slot{create: l.newPolicy, weight: 2})
	for id := range l.options.clients {
		random := rand.New(rand.NewPCG(l.seed, uint64(id+1)))
		l.clients.Go(func() {
			for !l.stopped.Load() {
				l.step(random)
				time.Sleep(time.Duration(random.Int64N(int64(2 * thinkTime))))
			}
		})
	}
}

func (l *load) stop() {
	l.stopped.Store(true)
	l.clients.Wait()
}

func (l *load) step(random *rand.Rand) {
	if l.open.Load() >= int64(maxOpen*l.options.clients) {
		return
	}
	k, n, op := l.next(random)
	if k == nil {
		return
	}
	done := make(chan struct{})
	l.open.Add(1)
	l.clients.Go(func() {
		defer close(done)
		defer l.open.Add(-1)
		k.perform(l, k, n, op)
		k.mutex.Lock()
		defer k.mutex.Unlock()
		k.running--
	})
	select {
	case <-done:
	case <-time.After(patience):
	}
}

// next picks a key, a node and an operation. The key is nil if there is nothing to do now.
func (l *load) next(random *rand.Rand) (*key, *node, Op) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if len(l.targets) == 0 {
		return nil, nil, Op{}
	}
	k, permanent := l.nextKey(random)
	k.mutex.Lock()
	defer k.mutex.Unlock()
	if k.blocked() || !permanent && k.exhausted() || l.cautious && l.races(k) {
		return nil, nil, Op{}
	}
	op := k.choose(k, random)
	if l.cautious && op.Verb == Delete && op.If != 0 {
		op = Op{Verb: Get} // Also applies to buckets, whose Delete is conditional.
	}
	if op.writes() && l.hangUps.Load() && random.IntN(2) == 0 {
		op.HangUp = time.Duration(float64(l.latency.Load())*(0.3+random.Float64())) + 1
	}
	if k.running == 0 {
		k.lastStart = now()
	}
	k.started++
	k.running++
	return k, pick(random, l.targets), op
}

func (k *key) exhausted() bool {
	return k.indeterminate >= maxIndeterminate || k.started >= maxOpsPerKey
}

func (l *load) nextKey(random *rand.Rand) (k *key, permanent bool) {
	weights := []int{8, min(len(l.revisited), 20)}
	for _, s := range l.slots {
		weights = append(weights, s.weight)
	}
	index := weighted(random, weights...)
	if index == 0 {
		return pick(random, l.permanent), true
	} else if index == 1 {
		// Pick one of the 200 newest keys, because they were written during the latest outages.
		return pick(random, l.revisited[max(0, len(l.revisited)-200):]), false
	}
	s := l.slots[index-2]
	if s.key != nil {
		s.key.mutex.Lock()
		if s.key.blocked() || s.key.exhausted() {
			s.left = 0
		}
		s.key.mutex.Unlock()
	}
	if s.left == 0 {
		s.key, s.left = s.create(random), pick(random, []int{1, 2, 3, 5, 10, 20, 40})
		if random.IntN(2) == 0 {
			l.revisited = append(l.revisited, s.key)
		}
	}
	s.left--
	return s.key, false
}

// races reports whether a request on this key could run at the same time as another request that
// changes the same file on MinIO's drives. The caller must hold the key's mutex.
func (l *load) races(k *key) bool {
	return k.running > 0 || slices.Contains(l.permanent, k) &&
		slices.ContainsFunc(l.permanent, func(other *key) bool { return other != k && other.busy() })
}

func (k *key) busy() bool {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	return k.running > 0
}

// route sends new requests to these nodes only.
func (l *load) route(nodes ...*node) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.targets = nodes
}

// drain waits until the in-flight requests finish, or until the timeout, because some may be stuck on a lock.
func (l *load) drain(timeout time.Duration) {
	l.mutex.Lock()
	keys := slices.Clone(l.keys)
	l.mutex.Unlock()
	deadline := now() + timeout
	for _, k := range keys {
		for k.busy() && now() < deadline {
			time.Sleep(time.Millisecond)
		}
	}
}

// suspend stops the clients until the next route, and waits for their requests.
func (l *load) suspend() {
	l.route()
	l.drain(2 * requestTimeout)
}

// awaitResponses waits until the requests that are in flight now have ended or timed out, so that
// the next fault is no excuse for them.
func (l *load) awaitResponses() {
	var requests []chan struct{}
	for ended := range l.inFlight.Range {
		requests = append(requests, ended.(chan struct{}))
	}
	for _, ended := range requests {
		<-ended
	}
}

// send sends a request, and records its start time, end time and outcome in op. It records an S3 or
// admin API error as Invalid. The caller corrects that if the error was expected.
func (l *load) send(n *node, op *Op, r request) response {
	ended := make(chan struct{})
	l.inFlight.Store(ended, nil)
	defer l.inFlight.Delete(ended)
	defer close(ended)
	r.hangUp = op.HangUp
	op.Node, op.Call = n.id, now()
	answer := l.cluster.client.send(n, r)
	op.Return, op.Status = now(), answer.status
	switch {
	case answer.ok():
		op.Outcome = Done
		if took := op.Return - op.Call; op.writes() && took < patience/2 {
			l.latency.Store((7*l.latency.Load() + int64(took)) / 8)
		}
		return answer
	case answer.notSent():
		op.Outcome = NotSent
	case errors.Is(answer.err, context.DeadlineExceeded) && op.HangUp != 0:
		op.Outcome, op.Detail = Failed, "the client disconnected"
		return answer
	case errors.Is(answer.err, context.DeadlineExceeded):
		op.Outcome = TimedOut
	case answer.status == 0 || answer.status >= 500 || slices.Contains([]int{408, 429, 499}, answer.status):
		op.Outcome = Failed
	default:
		op.Outcome = Invalid
	}
	op.Detail = answer.complaint()
	return answer
}

// expect sets the operation's outcome if the response has one of these error codes.
func (op *Op) expect(answer response, outcome Outcome, codes ...string) {
	if op.Outcome == Invalid && answer.is(codes...) {
		op.Outcome, op.Detail = outcome, ""
	}
}

// finish adds a completed request to the statistics and to the key's history.
func (l *load) finish(k *key, op Op) {
	if op.Outcome != NotSent {
		if k.Class == "object" {
			l.history.count(op.name())
		} else {
			l.history.count(k.Class)
		}
	}
	k.record(op)
}

func (l *load) setCautious(cautious bool) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.cautious = cautious
}
