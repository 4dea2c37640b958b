// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/minio/minio/internal/checked"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

const (
	repairPendingHeader = "X-Minio-Repair-Pending"
	repairSinceHeader   = "X-Minio-Repair-Since"
	repairFailedHeader  = "X-Minio-Repair-Failed"
	// Shows that a comparison, which counts as one pending repair, makes progress.
	repairComparedHeader = "X-Minio-Repair-Compared"
)

type repairStatus struct {
	pending, failed int
	since           time.Time
	unsure          bool
	compared        uint64
}

func (q *repairQueue) status() repairStatus {
	if q == nil {
		return repairStatus{}
	}
	// Transfers first: each queues its repair before it ends.
	transfers := q.transfers.pending(time.Now())
	q.mu.Lock()
	defer q.mu.Unlock()
	status := repairStatus{q.counts[repairPending], q.counts[repairFailed] + q.counts[repairStuck], q.oldest, q.unsure, q.compared.Load()}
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
		header.Set(repairComparedHeader, strconv.FormatUint(s.compared, 10))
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

// repairOutlook says what the drives that answer still lack, while pending repairs cannot finish.
type repairOutlook struct {
	Open       int `json:"open"`       // Not yet repaired on these drives.
	Unrepaired int `json:"unrepaired"` // Tried in vain.
	// What waits for all drives. Only a heal can bring it to some of them.
	Settings bool     `json:"settings"` // Buckets and the server's own files.
	Buckets  []string `json:"buckets"`  // Unknown objects in these buckets; "" stands for all.
}

// outlook leaves out the misses after a given time: while a drive is away, each write adds one.
func (q *repairQueue) outlook(drives string, before time.Time) repairOutlook {
	outlook := repairOutlook{Buckets: []string{}}
	ready, enough := strings.Trim(drives, driveReady) == "", repairTries
	if ready {
		enough = repairStuckTries
		if transfers := q.transfers.pending(time.Now()); !transfers.since.After(before) {
			outlook.Open += transfers.pending
		}
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.unsure {
		outlook.Open++
	}
	for key, entry := range q.entries {
		switch {
		case entry.state != repairPending:
		case !ready && key.scope == repairUpload:
		case !ready && (key.scope == repairBucket || key.scope == repairPrefix && key.bucket == minioMetaBucket):
			outlook.Settings = true
		case !ready && key.scope == repairPrefix:
			if !slices.Contains(outlook.Buckets, key.bucket) {
				outlook.Buckets = append(outlook.Buckets, key.bucket)
			}
		case entry.since.After(before):
		case entry.agreed == drives && (entry.unchecked.IsZero() || entry.unchecked.After(before)):
		case entry.drives == drives && entry.tries >= enough && key.scope != repairPrefix:
			outlook.Unrepaired++
		default:
			outlook.Open++
		}
	}
	return outlook
}

// RepairOutlookHandler reports on the misses that are at least ?age= seconds old.
func (a adminAPIHandlers) RepairOutlookHandler(w http.ResponseWriter, r *http.Request) {
	api, _ := validateAdminReq(r.Context(), w, r, policy.HealAdminAction)
	if api == nil {
		return
	}
	outlook := repairOutlook{Buckets: []string{}}
	z, ok := api.(*erasureServerPools)
	// A node that still waits for its first quorum repairs nothing until the next one has restarted.
	if ok && globalRepairs != nil && (configStarted.Load() || z.Health(r.Context(), HealthOptions{NoLogging: true}).HealthyRead) {
		age, _ := strconv.Atoi(r.Form.Get("age"))
		outlook = globalRepairs.outlook(z.driveStates(r.Context()), time.Now().Add(-checked.Duration(age, time.Second)))
	}
	body, _ := json.Marshal(outlook)
	writeSuccessResponseJSON(w, body)
}
