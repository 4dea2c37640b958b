// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "time"

// Lock waits without holding back new readers. Many functions take the read lock while their
// caller has it, and would wait for ever behind a writer that waits for that caller.
func (c *SiteReplicationSys) Lock() {
	for !c.TryLock() {
		time.Sleep(time.Millisecond)
	}
}
