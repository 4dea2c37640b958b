// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"time"

	xhttp "github.com/minio/minio/internal/http"
)

const (
	repairPendingHeader = "X-Minio-Repair-Pending"
	repairSinceHeader   = "X-Minio-Repair-Since"
	repairFailedHeader  = "X-Minio-Repair-Failed"
)

type repairStatus struct {
	pending, failed int
	since           time.Time
	unsure          bool
}

func (q *repairQueue) status() repairStatus {
	if q == nil {
		return repairStatus{}
	}
	// Transfers first: each queues its repair before it ends.
	transfers := q.transfers.pending(time.Now())
	q.mu.Lock()
	defer q.mu.Unlock()
	status := repairStatus{q.counts[repairPending], q.counts[repairFailed] + q.counts[repairStuck], q.oldest, q.unsure}
	if q.unsure {
		status.pending++
	}
	status.add(transfers)
	return status
}

func (s *repairStatus) add(other repairStatus) {
	if other.pending > 0 && (s.pending == 0 || other.since.Before(s.since)) {
		s.since = other.since
	}
	s.pending += other.pending
	s.failed += other.failed
}

func (s repairStatus) setHeaders(header http.Header) {
	header.Set(repairPendingHeader, strconv.Itoa(s.pending))
	header.Set(repairFailedHeader, strconv.Itoa(s.failed))
	if s.pending > 0 {
		header.Set(repairSinceHeader, strconv.FormatInt(s.since.Unix(), 10))
	}
}

// peerRepairStatus reads a peer's liveness check. A build without the journal reports nothing. A
// peer that does not answer may have anything pending.
func peerRepairStatus(ctx context.Context, host string) repairStatus {
	unknown := repairStatus{pending: 1, since: time.Now()}
	address := url.URL{Scheme: getURLScheme(globalIsTLS), Host: host, Path: healthCheckPathPrefix + healthCheckLivenessPath}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), nil)
	if err != nil {
		return unknown
	}
	request.Header.Set(xhttp.MinIOPeerCall, "true")
	response, err := globalInternodeTransport.RoundTrip(request)
	if err != nil {
		return unknown
	}
	xhttp.DrainBody(response.Body)
	number := func(name string) int {
		value, _ := strconv.Atoi(response.Header.Get(name))
		return value
	}
	return repairStatus{pending: number(repairPendingHeader), failed: number(repairFailedHeader), since: time.Unix(int64(number(repairSinceHeader)), 0)}
}

func clusterRepairStatus(ctx context.Context) repairStatus {
	total := globalRepairs.status()
	peers := globalNotificationSys.peerClients
	answers := make(chan repairStatus, len(peers))
	for _, peer := range peers {
		go func() { answers <- peerRepairStatus(ctx, peer.host.String()) }()
	}
	for range peers {
		total.add(<-answers)
	}
	return total
}
