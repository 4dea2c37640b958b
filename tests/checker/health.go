// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"fmt"
	"time"
)

const (
	// Time limit for the cluster to become healthy. It exceeds the two minutes for which a killed
	// node's locks can last.
	healthTimeout = 4 * time.Minute
	// How long to wait for the cluster to recover if the MinIO build does not report its pending
	// repairs. Such a build reconnects to offline drives every 15 s.
	blindWait = 17 * time.Second
	logEvery  = 30 * time.Second
)

// await polls each node until the callback `complaint` returns no problem for any of them. On
// timeout it records a violation.
func (c *cluster) await(rule, what string, nodes []*node, complaint func(*node) string) bool {
	deadline, nextLog := now()+healthTimeout, now()+logEvery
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
			c.history.violate(rule, "waited %v for %s; %s", healthTimeout, what, said)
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
	if failed != "" {
		c.history.violate(noRedundancy, "%s", failed)
	}
	logf("waited %.1f s for redundancy", (now() - began).Seconds())
	return !c.degraded
}
