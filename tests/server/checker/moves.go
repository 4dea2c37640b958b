// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"syscall"
	"time"
)

// On a busy machine, the clients leave the single mover only a few versions a second.
const moveTimeout = 15 * time.Minute

// admin sends a request to the admin API, and returns its complaint.
func (c *cluster) admin(method, path string, result any, parameters ...string) string {
	answer := c.client.send(c.nodes[0], request{method: method, path: adminAPI + path, query: query(parameters...)})
	if answer.ok() && result != nil {
		must(json.Unmarshal(answer.body, result))
	}
	return answer.complaint()
}

// rebalance moves all objects to the other pool, in turns. A move hits no node, so it excuses no failed request.
func (m *nemesis) rebalance() {
	if !m.awaitCalm() {
		return
	}
	c, source := m.cluster, m.round%2
	defer m.begin(nil, "a rebalance moves the objects of pool %d", source+1)()
	for _, n := range c.nodes {
		run("fallocate", "--length", fmt.Sprint(driveBytes/3), n.drives[source].filler())
		defer n.drives[source].release()
	}
	m.pause(3, 3) // MinIO caches the free space.
	c.await(serverFailed, "the rebalance to start", c.nodes[:1], func(*node) string { return c.admin("POST", "rebalance/start", nil) })
	c.awaitFor(moveTimeout, serverFailed, "the rebalance", c.nodes[:1], func(*node) string {
		var state struct {
			Pools []struct {
				Status   string
				Progress struct{ Versions int }
			}
		}
		if complaint := c.admin("GET", "rebalance/status", &state); complaint != "" {
			return complaint
		}
		if pool := state.Pools[source]; pool.Status != "Completed" || pool.Progress.Versions == 0 {
			return fmt.Sprintf("%+v", pool)
		}
		logf("the rebalance has moved %d versions", state.Pools[source].Progress.Versions)
		return ""
	})
}

// decommission empties the first pool. With "kill" among the faults, a node dies meanwhile.
func (m *nemesis) decommission(kill bool) {
	if !m.awaitCalm() {
		return
	}
	c := m.cluster
	var pools []struct{ CmdLine string }
	if !c.await(serverFailed, "the list of pools", c.nodes[:1], func(*node) string { return c.admin("GET", "pools/list", &pools) }) {
		return
	}
	pool := []string{"pool", pools[0].CmdLine}
	m.name = "decommission"
	defer m.begin(nil, "pool 1 is decommissioned")()
	start := func(*node) string { return c.admin("POST", "pools/decommission", nil, pool...) }
	c.await(serverFailed, "the decommission to start", c.nodes[:1], start)
	if kill {
		m.pause(2, 6)
		m.outage(pick(m.random, c.nodes[1:]), syscall.SIGKILL)
	}
	c.awaitFor(moveTimeout, serverFailed, "the decommission", c.nodes[:1], func(n *node) string {
		var state struct {
			DecommissionInfo struct {
				Complete, Failed      bool
				ObjectsDecommissioned int
			}
		}
		complaint := c.admin("GET", "pools/status", &state, pool...)
		if state.DecommissionInfo.Complete {
			logf("the decommission has moved %d versions", state.DecommissionInfo.ObjectsDecommissioned)
			return ""
		}
		if state.DecommissionInfo.Failed && kill { // The operator runs the playbook again.
			logf("the decommission has failed, and starts again")
			kill, complaint = false, start(n)
		}
		return fmt.Sprintf("%s %+v", complaint, state)
	})
	m.pause(5, 5)
}

// removePool restarts the cluster without its first pool, so that the final reads miss what was left there.
func (m *nemesis) removePool() {
	c := m.cluster
	m.awaitRedundancy()
	defer m.begin(c.nodes, "pool 1 is removed")()
	c.stop(syscall.SIGTERM, c.nodes...)
	c.configure(c.pools[1:])
	m.revive(c.nodes...)
}

// configure writes the servers' list of pools, and returns its path.
func (c *cluster) configure(pools [][]string) string {
	c.pools = pools
	path := c.directory + "/config.yml"
	content, _ := json.Marshal(map[string]any{"version": "v1", "pools": pools})
	must(os.WriteFile(path, content, 0o600))
	return path
}
