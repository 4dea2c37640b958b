// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"
)

const (
	// Time limit for the cluster to become healthy. It exceeds the two minutes for which a killed
	// node's locks can last.
	healthTimeout = 4 * time.Minute
	// How long to wait for the cluster to recover if the MinIO build does not report its pending
	// repairs. Such a build reconnects to offline drives every 15 s.
	blindWait = 17 * time.Second
	// How long a lock may remain after the clients have stopped and the cluster has healed.
	lockTimeout = 30 * time.Second
	logEvery    = 30 * time.Second
)

// await polls each node until the callback `complaint` returns no problem for any of them. On
// timeout it records a violation.
func (c *cluster) await(rule, what string, nodes []*node, complaint func(*node) string) bool {
	return c.awaitFor(healthTimeout, rule, what, nodes, complaint)
}

func (c *cluster) awaitFor(timeout time.Duration, rule, what string, nodes []*node, complaint func(*node) string) bool {
	deadline, nextLog := now()+timeout, now()+logEvery
	for {
		said := ""
		for _, n := range nodes {
			if text := complaint(n); text != "" {
				said = fmt.Sprintf("node %d: %s", n.id, text)
				break
			}
		}
		if said == "" {
			return true
		}
		if now() > deadline {
			c.history.violate(rule, "waited %v for %s; %s", timeout, what, said)
			return false
		}
		if now() > nextLog {
			logf("waiting for %s; %s", what, said)
			nextLog += logEvery
		}
		time.Sleep(250 * time.Millisecond)
	}
}

func (c *cluster) health(n *node, path string) response {
	return c.client.send(n, request{method: "GET", path: "/minio/health/" + path})
}

func (c *cluster) awaitListening(n *node) {
	c.await(serverFailed, "the server to listen", []*node{n}, func(n *node) string {
		return c.health(n, "live").complaint()
	})
}

func (c *cluster) awaitServing(nodes ...*node) {
	c.await(serverFailed, "the servers to start", nodes, func(n *node) string {
		return c.health(n, "cluster").complaint()
	})
}

// awaitRedundancy waits until these nodes report that any node is safe to stop. It reads no object,
// because a read could repair it.
func (c *cluster) awaitRedundancy(nodes ...*node) bool {
	return c.awaitRepairs(nodes, !c.beyondParity)
}

func (c *cluster) awaitRepairs(nodes []*node, mustSucceed bool) bool {
	if c.degraded {
		return false
	}
	began, blind, failed := now(), false, ""
	complaint := func(n *node) string {
		live := c.health(n, "live")
		if live.status != 200 {
			return live.complaint()
		}
		pending := live.header.Get("X-Minio-Repair-Pending")
		blind = blind || pending == ""
		if pending != "" && pending != "0" {
			return pending + " repairs are pending"
		}
		if count := live.header.Get("X-Minio-Repair-Failed"); count != "" && count != "0" {
			failed = fmt.Sprintf("node %d cannot repair %s objects", n.id, count)
		}
		// Skip MinIO's maintenance health check during a rolling update: it counts an updated node's
		// drives as offline until its peers are updated too.
		if len(nodes) < len(c.nodes) {
			return ""
		}
		maintenance := request{method: "GET", path: "/minio/health/cluster", query: query("maintenance", "true")}
		return c.client.send(n, maintenance).complaint()
	}
	c.degraded = !c.await(noRedundancy, "redundancy", nodes, complaint)
	if blind {
		time.Sleep(began + blindWait - now())
	}
	if failed != "" && mustSucceed {
		c.history.violate(noRedundancy, "%s", failed)
	}
	logf("waited %.1f s for redundancy", (now() - began).Seconds())
	return !c.degraded
}

// awaitNoLocks reports a lock of an object that outlasts all requests and repairs.
func (c *cluster) awaitNoLocks() {
	top := request{method: "GET", path: adminAPI + "top/locks", query: query("stale", "true", "count", "1000")}
	c.awaitFor(lockTimeout, leakedLock, "the locks to be released", c.nodes[:1], func(n *node) string {
		answer := c.client.send(n, top)
		var locks []struct{ Resource, Type, Source, Owner string }
		if !answer.ok() {
			return answer.complaint()
		}
		must(json.Unmarshal(answer.body, &locks))
		for _, lock := range locks {
			if !strings.HasPrefix(lock.Resource, ".minio.sys") {
				return fmt.Sprintf("%+v", lock)
			}
		}
		return ""
	})
}

// heal heals all buckets and settings, as heal.yml does.
func (c *cluster) heal() {
	if !c.awaitRepairs(c.nodes, false) {
		return
	}
	r := request{method: "POST", path: adminAPI + "heal/", query: query("forceStart", "true"), body: []byte(`{"recursive":true,"scanMode":1}`)}
	c.await(noRedundancy, "the heal", c.nodes[:1], func(n *node) string {
		answer := c.client.send(n, r)
		if !answer.ok() {
			return answer.complaint()
		}
		var state struct{ ClientToken, Summary, Detail string }
		must(json.Unmarshal(answer.body, &state))
		if state.ClientToken != "" {
			r.query, r.body = query("clientToken", state.ClientToken), nil
		} else if state.Summary == "finished" {
			return ""
		}
		return "not finished: " + state.Summary + " " + state.Detail
	})
}
