// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"net/http"
	"sync/atomic"
)

// longDownloads have lasted for keepAfter. Their clients decide how long they hold their request slots.
var longDownloads, borrowedSlots atomic.Int64

// borrowSlot admits a request for which no slot is free because of such downloads. It returns nil if it does not.
// A download needs less than half of a slot's memory, so a quarter more requests fit.
func borrowSlot(handlerName string, r *http.Request, slots int) (end func()) {
	if handlerName == "GetObject" || longDownloads.Load() == 0 || r.ContentLength != 0 && !hasSigner(handlerName, r) {
		return nil
	}
	end = func() { borrowedSlots.Add(-1) }
	if borrowedSlots.Add(1) > min(longDownloads.Load(), int64(slots+3)/4) {
		end()
		return nil
	}
	return end
}
