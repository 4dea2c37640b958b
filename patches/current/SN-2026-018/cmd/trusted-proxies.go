// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"net/netip"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/minio/minio/internal/handlers"
	"github.com/minio/minio/internal/logger"
)

// trustedProxiesFile has an address or a CIDR on each line. It is no setting, so that a new load balancer needs no restart.
var trustedProxiesFile = cmp.Or(os.Getenv("ORACLE1_TRUSTED_PROXIES_FILE"), "/etc/minio/trusted-proxies")

// parseTrustedProxies returns the valid lines, and an error for the others.
func parseTrustedProxies(text string) (networks []netip.Prefix, err error) {
	for line := range strings.Lines(text) {
		line, _, _ = strings.Cut(line, "#")
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		if address, invalid := netip.ParseAddr(line); invalid == nil {
			networks = append(networks, netip.PrefixFrom(address.Unmap(), address.Unmap().BitLen()))
		} else if network, invalid := netip.ParsePrefix(line); invalid == nil {
			networks = append(networks, network)
		} else {
			err = errors.Join(err, fmt.Errorf("%s: %q is no IP address or CIDR", trustedProxiesFile, line))
		}
	}
	return networks, err
}

func loadTrustedProxies() {
	text, err := os.ReadFile(trustedProxiesFile)
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		var networks []netip.Prefix
		networks, err = parseTrustedProxies(string(text))
		handlers.SetTrustedProxies(networks)
	}
	if err != nil {
		configLogOnceIf(GlobalContext, err, "trusted-proxies")
	}
}

// watchProxies keeps the trusted proxies current. It logs a peer whose forwarding headers are ignored, once a minute at most.
func watchProxies(next http.Handler) http.Handler {
	loadTrustedProxies()
	go func() {
		for range time.Tick(time.Second) {
			loadTrustedProxies()
		}
	}()
	var logged atomic.Int64
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if handlers.IgnoresForwarding(r) {
			if last, now := logged.Load(), time.Now().Unix(); now-last >= 60 && logged.CompareAndSwap(last, now) {
				peer, _, _ := net.SplitHostPort(r.RemoteAddr)
				configLogIf(GlobalContext, fmt.Errorf("%s reports a client's address, but is not in %s, so it counts as the client", peer, trustedProxiesFile), logger.WarningKind)
			}
		}
		next.ServeHTTP(w, r)
	})
}

// withBelievedClient is for the console, which passes the client's address on to the S3 API.
func withBelievedClient(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		handlers.KeepBelieved(r)
		next.ServeHTTP(w, r)
	})
}
