// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package dsync

import "sync/atomic"

var refreshSignal atomic.Pointer[chan struct{}]

func init() {
	RefreshAll()
}

// RefreshAll makes this process refresh all locks that it holds, without waiting for their interval.
func RefreshAll() {
	next := make(chan struct{})
	if last := refreshSignal.Swap(&next); last != nil {
		close(*last)
	}
}

// refreshRequested returns a channel that the next RefreshAll closes.
func refreshRequested() <-chan struct{} {
	return *refreshSignal.Load()
}
