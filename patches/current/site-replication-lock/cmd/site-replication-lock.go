// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"maps"
	"sync"
	"time"
)

// Lock waits without holding back new readers. Many functions take the read lock while their
// caller has it, and would wait for ever behind a writer that waits for that caller.
func (c *SiteReplicationSys) Lock() {
	for !c.TryLock() {
		time.Sleep(time.Millisecond)
	}
}

// copyOfState is for a change. Readers go through the map of sites, also without the lock, and a write beside them ends the process.
func (c *SiteReplicationSys) copyOfState() srState {
	c.RLock()
	defer c.RUnlock()
	state := c.state
	state.Peers = maps.Clone(state.Peers)
	return state
}

// errorNoter lets the requests to several sites write into one map.
func errorNoter(errs map[string]error) func(site string, err error) {
	var lock sync.Mutex
	return func(site string, err error) {
		lock.Lock()
		defer lock.Unlock()
		errs[site] = err
	}
}
