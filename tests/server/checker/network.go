// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"fmt"
	"runtime"
	"syscall"
)

const bridge, bridgeAddress = "switch", "192.0.2.254"

// A host is the network namespace in which one MinIO node runs. A bridge connects it to the other
// hosts and to the clients.
type host struct {
	address string
	calls   chan func()
}

func createBridge() {
	run("ip", "link", "add", "name", bridge, "type", "bridge")
	// Give the bridge a fixed MAC address, which would otherwise change whenever a host is attached.
	run("ip", "link", "set", bridge, "address", "02:00:00:00:00:01", "up")
	run("ip", "address", "add", bridgeAddress+"/24", "dev", bridge)
}

func newHost(id int) *host {
	h := &host{address: fmt.Sprintf("192.0.2.%d", id), calls: make(chan func())}
	go func() {
		// Pin the goroutine to its thread, because a network namespace applies only to one thread and the
		// processes that it starts.
		runtime.LockOSThread()
		must(syscall.Unshare(syscall.CLONE_NEWNET))
		for call := range h.calls {
			call()
		}
	}()
	port := fmt.Sprintf("node%d", id)
	h.run("ip", "link", "add", "name", "eth0", "type", "veth", "peer", "name", port, "netns", "1")
	h.run("ip", "address", "add", h.address+"/24", "dev", "eth0")
	h.run("ip", "link", "set", "eth0", "up")
	h.run("ip", "link", "set", "lo", "up")
	run("ip", "link", "set", port, "master", bridge, "up")
	return h
}

func (h *host) inside(call func()) {
	done := make(chan struct{})
	h.calls <- func() { call(); close(done) }
	<-done
}

func (h *host) run(words ...string) { h.inside(func() { run(words...) }) }

// block drops the packets from a peer. If reset is true, open connections break at once instead of
// timing out.
func (h *host) block(peer *host, reset bool) {
	rule := []string{"iptables", "--wait", "-A", "INPUT", "-s", peer.address}
	if reset {
		h.run(append(rule, "-p", "tcp", "--tcp-flags", "RST", "NONE", "-j", "REJECT", "--reject-with", "tcp-reset")...)
	} else {
		h.run(append(rule, "-j", "DROP")...)
	}
}

func (h *host) unblock() { h.run("iptables", "--wait", "-F", "INPUT") }
