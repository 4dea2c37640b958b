// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"fmt"
	"sync"
	"time"
)

var began = time.Now()

// now is the time since the run began. All timestamps in the history use it.
func now() time.Duration { return time.Since(began) }

type Verb int

const (
	Put Verb = iota
	Delete
	DeleteVersion
	SetTag
	SetHold
	SetRetention
	Disable // the first step of a user's deletion; never sent as a request
	Get
	List
	ListVersions
	GetTag
	GetHold
	GetRetention
	GetEnabled // whether a user exists and is enabled; never sent as a request
	Upload     // a step of a multipart upload before its completion; recorded only if it fails
)

type Outcome int

const (
	Done     Outcome = iota
	Refused          // rejected by a precondition or by object lock
	Missing          // the object or version does not exist
	Failed           // 5xx or a broken connection: a write may take effect at any later time, or never
	TimedOut         // same meaning as Failed
	NotSent          // never reached a server, so it had no effect
	Invalid          // a response that is wrong in every state, such as corrupt content
)

// IfAbsent is the value of Op.If for a request with the header If-None-Match: *.
const IfAbsent = -1

// An Op is one recorded request on one key. Instead of the written content, it stores a number that
// identifies that content (0 means none). The same number identifies an object version.
type Op struct {
	Verb         Verb
	Value        int // the value written or read
	Version      int // 0 is the current version
	If           int // 0, IfAbsent, or the value whose ETag must match
	Versions     []int
	Outcome      Outcome
	Node         int
	Call, Return time.Duration
	NodeDown     int           // for a final read, the node that was down
	Warm         bool          // a final read before the servers restart
	Status       int           // 0 if no response arrived
	HangUp       time.Duration // the client disconnects after this time
	Detail       string
}

func (op Op) writes() bool   { return op.Verb < Get }
func (op Op) lists() bool    { return op.Verb == List || op.Verb == ListVersions }
func (op Op) answered() bool { return op.Outcome <= Missing }

// indeterminate is true for a write that may or may not have taken effect.
func (op Op) indeterminate() bool { return op.writes() && !op.answered() && op.Outcome != NotSent }

// Semantics describes how a key must behave, for example whether it is versioned or cached.
type Semantics struct {
	Versioned        bool
	DefaultRetention bool // new versions get the retention 1
	Cached           bool // nodes respond from an in-memory cache: see allowCachedReads
	Announced        bool // a write reaches the nodes one by one, and all before its response
	DisablesFirst    bool // a Delete disables the key, then removes it; it may fail in between
}

// A Register holds all recorded requests on one item under test: an object, a bucket, a setting, a
// user or a policy.
type Register struct {
	Class   string // "object", "user", ...
	Name    string
	Created time.Duration
	Semantics
	Ops []Op
}

type Span struct{ From, To time.Duration }

func (s Span) contains(t time.Duration) bool { return s.From <= t && t <= s.To }

type Fault struct {
	Name, Text string
	Span
	Nodes []int // the nodes that may have missed a change
}

func (f Fault) replacesDrive() bool { return f.Name == "empty-drive" || f.Name == "lost-host" }

// An Outage is a period in which exactly one node of a fully healed cluster was down.
type Outage struct {
	Node     int
	Stopping time.Duration // when the node got its signal
	Span                   // the period in which the other nodes must serve
}

type History struct {
	mutex      sync.Mutex
	Registers  []*Register
	Faults     []Fault
	Outages    []Outage
	Healed     []time.Duration // when the cluster reported redundancy, first at its start
	Requests   map[string]int  // counts by request type; a LIST counts once, although it reads many keys
	violations []Violation
	// A listing needs half of the drives. If a GET needs more, a listing can show a failed write.
	ListsFailedWrites bool
	WithOldBuild      bool // the run includes a build that may answer 499 or 500
}

func (h *History) count(name string) {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if h.Requests == nil {
		h.Requests = map[string]int{}
	}
	h.Requests[name]++
}

// violate records a problem of the cluster as a whole, such as a crashed server.
func (h *History) violate(rule, format string, values ...any) {
	text := fmt.Sprintf(format, values...)
	logf("VIOLATION: %s", text)
	h.mutex.Lock()
	defer h.mutex.Unlock()
	h.violations = append(h.violations, Violation{Rule: rule, Why: text, Span: Span{now(), now()}})
}
