// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"sync"
	"time"
)

// A resource turns the checker's abstract operations into requests for one kind of key, such as an
// object or a user.
type resource interface {
	// choose picks the next operation. The caller holds the key's lock.
	choose(k *key, random *rand.Rand) Op
	// perform sends the operation and records it in the key's history.
	perform(l *load, k *key, n *node, op Op)
	// finalReads returns the reads that verify the key's final state, after the clients have stopped.
	finalReads(k *key) []Op
}

// A key is one object, bucket, setting, user or policy under test. It holds the recorded requests,
// and what the clients need to choose the next one.
type key struct {
	Register
	resource
	mutex         sync.Mutex
	values        int // the last value assigned to a write
	latest        int // the last value that was written or read
	started       int
	indeterminate int
	running       int
	lastStart     time.Duration
	lastTimeout   time.Duration
}

func (k *key) newValue() int {
	k.values++
	return k.values
}

func (k *key) record(op Op) {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	k.Ops = append(k.Ops, op)
	if op.indeterminate() {
		k.indeterminate++
	}
	if op.Outcome == TimedOut {
		k.lastTimeout = op.Return
	}
	if op.Outcome == Done && op.Version == 0 && (op.Verb == Put || op.Verb == Get) {
		k.latest = op.Value
	}
}

// blocked reports whether MinIO seems to hold a lock on the key. More requests would then only
// queue up.
func (k *key) blocked() bool {
	return k.running >= 4 || k.running > 0 && now()-k.lastStart > patience ||
		k.lastTimeout != 0 && now()-k.lastTimeout < requestTimeout
}

func (k *key) attempted(verb Verb, version int) bool {
	return slices.ContainsFunc(k.Ops, func(op Op) bool { return op.Verb == verb && op.Version == version })
}

// weighted picks an index with a probability in proportion to its weight.
func weighted(random *rand.Rand, weights ...int) int {
	sum := 0
	for _, weight := range weights {
		sum += weight
	}
	index := 0
	for rest := random.IntN(sum); rest >= weights[index]; index++ {
		rest -= weights[index]
	}
	return index
}

func pick[T any](random *rand.Rand, choices []T) T { return choices[random.IntN(len(choices))] }

// marked matches the number that the checker embeds in each document it writes, as in "value-7-".
var marked = regexp.MustCompile(`value-(\d+)-`)

func mark(value int) string { return "value-" + strconv.Itoa(value) + "-" }

// extract returns the number that the pattern's first capture group matches in body, or 0 if there
// is no match.
func extract(pattern *regexp.Regexp, body []byte) int {
	value := 0
	if match := pattern.FindSubmatch(body); match != nil {
		value, _ = strconv.Atoi(string(match[1]))
	}
	return value
}
