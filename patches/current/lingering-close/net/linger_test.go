// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

//go:build go1.25

package net

import (
	"net"
	"testing"
	"testing/synctest"
	"time"
)

func TestLingeringIsBounded(t *testing.T) {
	for name, peer := range map[string]struct {
		bytesPerSecond int
		lingers        time.Duration
	}{
		"silent":   {0, lingerInterval},
		"dripping": {100, lingerInterval},
		"endless":  {16 << 10, lingerLimit},
	} {
		synctest.Test(t, func(t *testing.T) {
			server, client := net.Pipe()
			began, ended := time.Now(), make(chan time.Duration, 1)
			go func() {
				discardAndClose(server)
				ended <- time.Since(began)
			}()
			for data := make([]byte, peer.bytesPerSecond); ; time.Sleep(time.Second) {
				if _, err := client.Write(data); err != nil {
					break
				}
			}
			if took := <-ended; took < peer.lingers || took >= peer.lingers+lingerInterval {
				t.Errorf("%s: lingered for %v", name, took)
			}
		})
	}
}
