// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A node that takes writes for buckets with a quota asks all nodes for their sizes, in one call for all buckets.

import (
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/sync/errgroup"
)

const (
	peerRESTMethodQuotaReports = "/quotareports" // A node of an older build answers 426, and is left out.

	exchangeInterval = 500 * time.Millisecond
	exchangePause    = 50 * time.Millisecond // Between exchanges that writes wait for.
	exchangeTimeout  = 500 * time.Millisecond
	// How long a bucket is asked for after its last write.
	quotaIdleAfter = time.Minute
	// How long writes wait for a count that has just begun.
	countPatience = 2 * time.Second
)

// quotaReport is what one node knows of one bucket.
type quotaReport struct {
	Drives     []driveSize
	Uploads    map[string]int64 // What its parts have added to each upload, by upload ID.
	Committing int64
	Moving     int64 // What two pools may have at the moment.
	Waiting    []quotaClaim
}

type setID struct{ pool, set int }

// quotaView is the sum of all reports. It never changes.
type quotaView struct {
	sets       map[setID]int64
	used       int64 // By stored versions.
	uploads    map[string]int64
	parts      int64 // The sum of uploads.
	committing int64
	waiting    []quotaClaim
	nodes      int
	counting   bool // A count may end in a moment.
}

type quotaExchange struct {
	mu      sync.Mutex
	buckets map[string]*bucketQuota
	running bool
	next    chan struct{} // Closed when the exchange that begins next has ended.
	hurry   chan struct{}
}

var globalQuotas = &quotaExchange{buckets: map[string]*bucketQuota{}, next: make(chan struct{}), hurry: make(chan struct{}, 1)}

// watch includes a bucket in the exchanges.
func (e *quotaExchange) watch(bucket string) *bucketQuota {
	e.mu.Lock()
	defer e.mu.Unlock()
	b := e.buckets[bucket]
	if b == nil {
		b = &bucketQuota{name: bucket, claims: map[*quotaClaim]bool{}, uploads: map[string]int64{}}
		e.buckets[bucket] = b
	}
	if b.asked = time.Now(); !e.running {
		e.running = true
		go e.run()
	}
	return b
}

// await returns when an exchange that began after the call has ended.
func (e *quotaExchange) await(ctx context.Context, bucket string) error {
	e.mu.Lock()
	ended := e.next
	e.mu.Unlock()
	e.watch(bucket)
	select {
	case e.hurry <- struct{}{}:
	default:
	}
	select {
	case <-ended:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (e *quotaExchange) run() {
	for {
		var active []*bucketQuota
		e.mu.Lock()
		ended := e.next
		e.next = make(chan struct{})
		for name, b := range e.buckets {
			if time.Since(b.asked) < quotaIdleAfter && quotaOf(name) > 0 {
				active = append(active, b)
			} else if b.rest() && quotaOf(name) == 0 {
				delete(e.buckets, name)
			}
		}
		e.running = len(active) > 0
		e.mu.Unlock()
		if len(active) == 0 {
			close(ended)
			return
		}
		exchangeQuotas(active)
		close(ended)
		time.Sleep(exchangePause)
		select {
		case <-e.hurry:
		case <-time.After(exchangeInterval - exchangePause):
		}
	}
}

func otherNodes() []*peerRESTClient {
	if globalNotificationSys == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(globalNotificationSys.peerClients), func(peer *peerRESTClient) bool { return peer == nil })
}

func exchangeQuotas(buckets []*bucketQuota) {
	z, started := newObjectLayerFn().(*erasureServerPools)
	if !started {
		return
	}
	names, seen := make([]string, len(buckets)), make([]int64, len(buckets))
	for i, b := range buckets {
		names[i], seen[i] = b.name, b.committedSoFar()
	}
	peers := otherNodes()
	answers := make([]map[string]quotaReport, len(peers)+1)
	g := errgroup.WithNErrs(len(peers))
	for i, peer := range peers {
		g.Go(func() error {
			answers[i+1] = peer.quotaReports(names)
			return nil
		}, i)
	}
	answers[0] = z.quotaReports(names)
	g.Wait()
	for i, b := range buckets {
		reports := make([]quotaReport, len(answers))
		for node, answer := range answers {
			reports[node] = answer[b.name]
		}
		b.update(z.sumReports(b.name, reports, b.lastView()), seen[i])
	}
}

// sumReports takes the lower median of each erasure set, because a drive may have missed changes. last is for silent sets.
func (z *erasureServerPools) sumReports(bucket string, reports []quotaReport, last *quotaView) *quotaView {
	last = cmp.Or(last, &quotaView{})
	view := &quotaView{sets: map[setID]int64{}, uploads: map[string]int64{}, nodes: len(reports)}
	based, unbased := map[setID][]int64{}, map[setID]int64{}
	for _, report := range reports {
		for _, drive := range report.Drives {
			if id := (setID{drive.Pool, drive.Set}); drive.Based {
				based[id] = append(based[id], drive.Bytes)
			} else {
				unbased[id] = max(unbased[id], drive.Bytes)
			}
			view.counting = view.counting || drive.Counting > 0 && drive.Counting < countPatience
		}
		for id, bytes := range report.Uploads {
			view.uploads[id] += bytes
			view.parts += bytes
		}
		view.used -= report.Moving
		view.committing += report.Committing
		view.waiting = append(view.waiting, report.Waiting...)
	}

	sets := 0
	for _, pool := range z.serverPools {
		sets += len(pool.sets)
	}
	scanned := sync.OnceValue(func() int64 {
		return int64(globalBucketQuotaSys.GetBucketUsageInfo(GlobalContext, bucket).Size) / int64(sets)
	})
	z.eachSet(func(id setID, set *erasureObjects) {
		sizes := based[id]
		bytes, known := last.sets[id]
		if slices.Sort(sizes); len(sizes) > 0 {
			bytes, known = sizes[(len(sizes)-1)/2], true
		} else if !known {
			bytes = scanned()
		}
		for _, drive := range localDrivesOf(set) {
			if usage := drive.usageOf(bucket); usage != nil {
				usage.assume(bytes, known)
			}
		}
		if len(sizes) == 0 {
			bytes = max(bytes, unbased[id])
		}
		view.sets[id] = bytes
		view.used += bytes
	})
	view.used = max(view.used, 0)
	return view
}

func (z *erasureServerPools) eachSet(visit func(setID, *erasureObjects)) {
	for p, pool := range z.serverPools {
		for s, set := range pool.sets {
			visit(setID{p, s}, set)
		}
	}
}

func localDrivesOf(set *erasureObjects) (drives []*xlStorage) {
	for _, disk := range set.getDisks() {
		if local, ok := disk.(*xlStorageDiskIDCheck); ok && !local.health.isFaulty() {
			drives = append(drives, local.storage)
		}
	}
	return drives
}

// quotaReports answers from memory.
func (z *erasureServerPools) quotaReports(buckets []string) map[string]quotaReport {
	reports := make(map[string]quotaReport, len(buckets))
	for _, bucket := range buckets {
		globalQuotas.mu.Lock()
		b := globalQuotas.buckets[bucket]
		globalQuotas.mu.Unlock()
		// The writes first: one that ends in between then counts twice, and not never.
		report := b.report()
		z.eachSet(func(id setID, set *erasureObjects) {
			for _, drive := range localDrivesOf(set) {
				if usage := drive.usageOf(bucket); usage != nil {
					size := drive.sizeOf(bucket, usage)
					size.Pool, size.Set = id.pool, id.set
					report.Drives = append(report.Drives, size)
				}
			}
		})
		reports[bucket] = report
	}
	return reports
}

func (client *peerRESTClient) quotaReports(buckets []string) (reports map[string]quotaReport) {
	if !client.IsOnline() {
		return nil
	}
	ctx, cancel := context.WithTimeout(GlobalContext, exchangeTimeout)
	defer cancel()
	names := strings.NewReader(strings.Join(buckets, " "))
	body, err := client.callWithContext(ctx, peerRESTMethodQuotaReports, nil, names, names.Size())
	if err != nil {
		return nil
	}
	defer xhttp.DrainBody(body)
	if json.NewDecoder(body).Decode(&reports) != nil {
		return nil
	}
	return reports
}

// QuotaReportsHandler answers peerRESTClient.quotaReports.
func (s *peerRESTServer) QuotaReportsHandler(w http.ResponseWriter, r *http.Request) {
	if !s.IsValid(w, r) {
		return
	}
	z, started := newObjectLayerFn().(*erasureServerPools)
	if !started {
		s.writeErrorResponse(w, errServerNotInitialized)
		return
	}
	names, err := io.ReadAll(r.Body)
	if err != nil {
		s.writeErrorResponse(w, err)
		return
	}
	json.NewEncoder(w).Encode(z.quotaReports(strings.Fields(string(names))))
}
