// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"encoding/json"
	"math/rand/v2"
	"slices"
)

const adminAPI = "/minio/admin/v3/"

// A user is an IAM user that the test clients create, change and delete. Its recorded value is 1
// while it exists. Its recorded tag is the index of its policy in the list `attachable`, or `disabled`.
type user struct{}

var attachable = []string{"", "readonly", "writeonly", "readwrite", "diagnostics"}

func (l *load) newUser(*rand.Rand) *key {
	return l.add("user", l.newName("user"), Semantics{Cached: true, DisablesFirst: true}, user{})
}

func (user) choose(k *key, random *rand.Rand) Op {
	if k.started == 0 {
		return Op{Verb: Put, Value: 1}
	}
	ops := []Op{{Verb: SetTag, Value: 1 + random.IntN(len(attachable)-1)}, {Verb: Delete}, {Verb: GetTag}}
	return ops[weighted(random, 4, 1, 5)]
}

func (user) finalReads(*key) []Op { return []Op{{Verb: GetTag}} }

func (user) perform(l *load, k *key, n *node, op Op) {
	r := request{query: query("accessKey", k.Name)}
	switch op.Verb {
	case Put:
		r.method, r.path, r.body = "PUT", adminAPI+"add-user", seal(`{"secretKey":"a-users-secret","status":"enabled"}`)
	case Delete:
		r.method, r.path = "DELETE", adminAPI+"remove-user"
	case SetTag:
		r.method, r.path = "PUT", adminAPI+"set-user-or-group-policy"
		r.query = query("userOrGroup", k.Name, "isGroup", "false", "policyName", attachable[op.Value])
	case GetTag:
		r.method, r.path = "GET", adminAPI+"user-info"
	}
	answer := l.send(n, &op, r)
	if op.Verb != Put {
		op.expectAbsent(answer, "XMinioAdminNoSuchUser")
	}
	if op.Verb == GetTag && answer.ok() {
		var info struct{ PolicyName, Status string }
		must(json.Unmarshal(answer.body, &info))
		op.Value = slices.Index(attachable, info.PolicyName)
		if info.Status == "disabled" {
			op.Value = disabled
		}
	}
	l.finish(k, op)
}

// expectAbsent handles a "does not exist" response. It records a write that got this response as a
// read, because the node wrote nothing and only reported what its cache held.
func (op *Op) expectAbsent(answer response, code string) {
	op.expect(answer, Missing, code)
	if op.Outcome == Missing && op.writes() {
		read := Get
		if op.Verb == SetTag {
			read = GetEnabled // MinIO also gives this response if the user is disabled.
		}
		op.Verb, op.Value, op.Detail = read, 0, "in answer to "+op.request()
	}
}

type policy struct{}

func (l *load) newPolicy(*rand.Rand) *key {
	return l.add("policy", l.newName("policy"), Semantics{Cached: true}, policy{})
}

func (policy) choose(k *key, random *rand.Rand) Op { return chooseForDocument(k, random) }
func (policy) finalReads(*key) []Op                { return []Op{{Verb: Get}} }

func (policy) perform(l *load, k *key, n *node, op Op) {
	action := map[Verb]string{Put: "add", Delete: "remove", Get: "info"}[op.Verb]
	r := request{method: verbNames[op.Verb], path: adminAPI + action + "-canned-policy", query: query("name", k.Name)}
	if op.Verb == Put {
		r.body = []byte(policyDocument("", "unused", op.Value))
	}
	answer := l.send(n, &op, r)
	if op.Verb != Put {
		op.expectAbsent(answer, "XMinioAdminNoSuchPolicy")
	}
	if op.Verb == Get && answer.ok() {
		op.Value = extract(marked, answer.body)
	}
	l.finish(k, op)
}
