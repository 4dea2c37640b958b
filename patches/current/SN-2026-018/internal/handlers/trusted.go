// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package handlers

import (
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync/atomic"
)

var trustedProxies atomic.Pointer[[]netip.Prefix]

// SetTrustedProxies names who may report a client's address and scheme, besides this host.
func SetTrustedProxies(networks []netip.Prefix) {
	trustedProxies.Store(&networks)
}

func parseAddress(text string) (netip.Addr, bool) {
	address, err := netip.ParseAddr(strings.Trim(text, "[]"))
	if err != nil {
		withPort, _ := netip.ParseAddrPort(text)
		address = withPort.Addr()
	}
	return address.Unmap().WithZone(""), address.IsValid()
}

func isTrusted(address netip.Addr) bool {
	// The console, FTP and SFTP call the S3 API from here.
	if address == netip.AddrFrom4([4]byte{127, 0, 0, 1}) || address == netip.IPv6Loopback() {
		return true
	}
	networks := trustedProxies.Load()
	return networks != nil && slices.ContainsFunc(*networks, func(network netip.Prefix) bool { return network.Contains(address) })
}

// fromUntrusted says whether the request came over a connection from another peer than a trusted proxy.
func fromUntrusted(r *http.Request) bool {
	peer, err := netip.ParseAddrPort(r.RemoteAddr)
	return err == nil && !isTrusted(peer.Addr().Unmap().WithZone(""))
}

// IgnoresForwarding says whether the request names a client, and is not believed.
func IgnoresForwarding(r *http.Request) bool {
	return (r.Header[xForwardedFor] != nil || r.Header[xRealIP] != nil || r.Header[forwarded] != nil) && fromUntrusted(r)
}

// lastUntrusted returns the client in a chain of hops. A proxy appends its peer, so the client can
// have written all before the last hop that is no proxy.
func lastUntrusted(hops []string) (client string) {
	for _, hop := range slices.Backward(hops) {
		client = strings.Trim(hop, " \t\"")
		address, valid := parseAddress(client)
		if !valid {
			break
		}
		if client = address.String(); !isTrusted(address) {
			break
		}
	}
	return client
}

// reportedClient returns the client's address as a trusted proxy reports it, or "".
func reportedClient(r *http.Request) string {
	if fromUntrusted(r) {
		return ""
	}
	if lines := r.Header[xForwardedFor]; enableXFFHeader && lines != nil {
		return lastUntrusted(strings.Split(strings.Join(lines, ","), ","))
	}
	if lines := r.Header[xRealIP]; lines != nil {
		return lastUntrusted(lines)
	}
	var hops []string
	for _, line := range r.Header[forwarded] {
		for element := range strings.SplitSeq(line, ",") {
			if match := forRegex.FindStringSubmatch(element); match != nil {
				hops = append(hops, match[1])
			}
		}
	}
	return lastUntrusted(hops)
}

// IsSecureTransport says whether the client uses TLS, to this server or to its proxy.
func IsSecureTransport(r *http.Request) bool {
	if scheme := GetSourceScheme(r); scheme != "" {
		return scheme == "https"
	}
	return r.TLS != nil
}

// KeepBelieved reduces the forwarding headers to what is believed, for a receiver that trusts this host.
func KeepBelieved(r *http.Request) {
	client := GetSourceIPRaw(r)
	if fromUntrusted(r) {
		r.Header.Del(xForwardedProto)
		r.Header.Del(xForwardedScheme)
		r.Header.Del(forwarded)
	}
	r.Header.Set(xForwardedFor, client)
	r.Header.Set(xRealIP, client)
}
