// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"encoding/binary"
	"errors"
	"net/http"
	"reflect"
	"regexp"
	"sync"
	"sync/atomic"
	"time"

	"github.com/minio/minio/internal/config"
	"github.com/minio/mux"
)

// settingsLease is how long a bucket's settings are trusted while a peer is away.
const settingsLease = time.Second

// iamCacheReplaced counts the reloads of the accounts that no concurrent change has overtaken.
var iamCacheReplaced atomic.Uint64

// iamStarted is set when the first load of the accounts has ended, even with an error that only an
// administrator can correct.
var iamStarted atomic.Bool

// configStarted is the same for the server settings, which load before the accounts.
var configStarted atomic.Bool

var (
	aboutAccounts = regexp.MustCompile(`user|group|polic|account|access-key|iam`)
	aboutConfig   = regexp.MustCompile(`config`)
)

func await(started *atomic.Bool) bool {
	if started.Load() || globalIsTesting {
		return true
	}
	for end := time.Now().Add(5 * time.Second); !started.Load() && time.Now().Before(end); {
		time.Sleep(20 * time.Millisecond)
	}
	return started.Load()
}

// awaitSettings is false for an admin request that would miss accounts, or find default settings.
func awaitSettings(r *http.Request) bool {
	switch {
	case iamStarted.Load():
		return !asksAboutUndecided(r)
	case aboutAccounts.MatchString(r.URL.Path):
		return await(&iamStarted) && !asksAboutUndecided(r)
	default:
		return !aboutConfig.MatchString(r.URL.Path) || await(&configStarted)
	}
}

// peerSessions changes whenever a connection to a peer does. While all are connected and it stays
// the same, this node hears of every change.
func peerSessions() (sessions int64, all bool) {
	all = true
	for _, peer := range globalNotificationSys.peerClients {
		var session int64
		if connection := peer.gridConn(); connection != nil {
			session = connection.Session()
		}
		sessions, all = sessions*31+session, all && session != 0
	}
	return sessions, all
}

// settingsCheck says when a bucket's settings in memory were last those on the drives. Whatever
// changes them in memory removes it from the map.
type settingsCheck struct {
	sync.Mutex
	at       time.Time
	sessions int64
	all      bool
}

func (sys *BucketMetadataSys) distrust(bucket string) {
	sys.Lock()
	defer sys.Unlock()
	delete(sys.checks, bucket)
}

func (sys *BucketMetadataSys) checkOf(bucket string) *settingsCheck {
	sys.RLock()
	check := sys.checks[bucket]
	sys.RUnlock()
	if check != nil {
		return check
	}
	sys.Lock()
	defer sys.Unlock()
	if sys.checks[bucket] == nil {
		sys.checks[bucket] = &settingsCheck{}
	}
	return sys.checks[bucket]
}

// ensureCurrent returns nil if the bucket's settings in memory have every change that was
// acknowledged before the call.
func (sys *BucketMetadataSys) ensureCurrent(ctx context.Context, api ObjectLayer, bucket string) error {
	for called := time.Now(); ; {
		if done, err := sys.check(ctx, api, bucket, called); done || err != nil {
			return err
		}
	}
}

func (sys *BucketMetadataSys) check(ctx context.Context, api ObjectLayer, bucket string, called time.Time) (done bool, err error) {
	check := sys.checkOf(bucket)
	check.Lock()
	defer check.Unlock()
	sessions, all := peerSessions()
	if check.all && all && check.sessions == sessions || called.Sub(check.at) < settingsLease {
		return true, nil
	}

	started := time.Now()
	// Requests can name any bucket, so one that does not exist gets no place in memory.
	meta, err := readBucketMetadata(ctx, api, bucket)
	absent := errors.Is(err, errConfigNotFound)
	known, _ := sys.Get(bucket)
	if isErrReadQuorum(err) && newestOnDrives(ctx, api, known) {
		meta, err = known, nil
	}
	changed := !absent && !sameSettings(meta, known)
	if err == nil && changed {
		meta, err = loadBucketMetadata(ctx, api, bucket)
	}

	sys.Lock()
	defer sys.Unlock()
	switch {
	case err != nil && !absent:
		if _, cached := sys.metadataMap[bucket]; !cached {
			delete(sys.checks, bucket)
		}
		return false, err
	case sys.checks[bucket] != check && !absent:
		return false, nil // What came in meanwhile may be newer or older.
	case absent:
		if sys.checks[bucket] == check && !known.Created.IsZero() {
			delete(sys.metadataMap, bucket)
		}
		delete(sys.checks, bucket)
		return true, nil
	case changed:
		sys.metadataMap[bucket] = meta
		go globalEventNotifier.set(bucket, meta)
		go globalBucketTargetSys.set(bucket, meta)
	}
	check.at, check.sessions, check.all = started, sessions, all
	return true, nil
}

// sameSettings compares what is stored. The copy in memory has default times filled in.
func sameSettings(stored, known BucketMetadata) bool {
	stored.Name = known.Name
	stored.defaultTimestamps()
	known.defaultTimestamps()
	one, _ := stored.MarshalMsg(nil)
	other, _ := known.MarshalMsg(nil)
	return string(one) == string(other)
}

// newestOnDrives says whether the drives that answer have these settings or older ones. A later
// change would be on one of them, if they are at least half. A damaged copy counts as no later.
func newestOnDrives(ctx context.Context, api ObjectLayer, known BucketMetadata) bool {
	z, ok := api.(*erasureServerPools)
	if !ok {
		return false
	}
	name := pathJoin(bucketMetaPrefix, known.Name, bucketMetadataFile)
	var newest FileInfo
	for _, pool := range z.serverPools {
		copies := pool.getHashedSet(name).readDriveCopies(ctx, minioMetaBucket, name, "")
		// A drive without the file may have seen the bucket's deletion.
		if len(copies.sound) > 0 && copies.absent > 0 || 2*copies.silent > copies.drives() {
			return false
		}
		for _, fi := range copies.sound {
			if fi.ModTime.After(newest.ModTime) {
				newest = fi
			}
		}
	}
	header := binary.LittleEndian.AppendUint16(binary.LittleEndian.AppendUint16(nil, bucketMetadataFormat), bucketMetadataVersion)
	content, err := known.MarshalMsg(header)
	return err == nil && newest.Metadata["etag"] == getMD5Hash(content)
}

// withCurrentSettings answers 503 if this node cannot know the settings of the request's bucket.
func withCurrentSettings(handler http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		api, bucket := newObjectLayerFn(), mux.Vars(r)["bucket"]
		// Without the server settings, a write would get the default parity and send no event.
		if api != nil && !await(&configStarted) {
			writeErrorResponse(r.Context(), w, errorCodes.ToAPIErr(ErrServerNotInitialized), r.URL)
			return
		}
		if globalIsDistErasure && api != nil && bucket != "" && !isReservedOrInvalidBucket(bucket, false) {
			// Settings that are damaged, not unknown, are left to the handler, which can replace them.
			if err := globalBucketMetadataSys.ensureCurrent(r.Context(), api, bucket); err != nil && (configRetriableErrors(err) || r.Context().Err() != nil || errors.As(err, &OperationTimedOut{})) {
				writeErrorResponse(r.Context(), w, errorCodes.ToAPIErr(ErrSlowDownRead), r.URL)
				return
			}
		}
		handler(w, noteBucket(r, bucket))
	}
}

// followPeers reads all settings again when this node may have missed a change, for background
// jobs and for what requests do not check.
func (sys *BucketMetadataSys) followPeers(ctx context.Context) {
	for _, reload := range []func(context.Context) bool{sys.reloadBuckets, reloadAccounts, sys.reloadServerSettings} {
		go func() {
			var seen, tried int64
			var rested, due time.Time
			var pause time.Duration
			for ; ctx.Err() == nil; time.Sleep(250 * time.Millisecond) {
				sessions, all := peerSessions()
				started := time.Now()
				if sessions != tried {
					tried, seen, pause, rested = sessions, 0, 0, time.Time{}
				}
				if started.Before(rested) || sessions == seen && (all || started.Before(due)) {
					continue
				}
				if seen = 0; reload(ctx) {
					seen, pause = sessions, 0
				} else {
					// Frequent logins overtake every reload of the accounts.
					pause = min(pause*3/2+time.Second/2+time.Since(started), 10*time.Minute)
					rested = time.Now().Add(pause)
				}
				due = time.Now().Add(3*time.Second + 20*time.Since(started))
			}
		}()
	}
}

func (sys *BucketMetadataSys) reloadBuckets(ctx context.Context) bool {
	buckets, err := sys.objAPI.ListBuckets(ctx, BucketOptions{NoMetadata: true})
	for _, bucket := range buckets {
		err = errors.Join(err, sys.ensureCurrent(ctx, sys.objAPI, bucket.Name))
	}
	return !configRetriableErrors(err)
}

func reloadAccounts(ctx context.Context) bool {
	select {
	case <-globalIAMSys.configLoaded:
	default:
		return false
	}
	before := iamCacheReplaced.Load()
	return globalIAMSys.HasWatcher() || globalIAMSys.Load(ctx, false) == nil && iamCacheReplaced.Load() != before
}

func (sys *BucketMetadataSys) reloadServerSettings(ctx context.Context) bool {
	stored, err := getValidConfig(sys.objAPI)
	if err != nil {
		return false
	}
	unchanged := true
	for subsystem := range config.SubSystemsDynamic {
		globalServerConfigMu.RLock()
		same := globalServerConfig == nil || reflect.DeepEqual(stored[subsystem], globalServerConfig[subsystem])
		globalServerConfigMu.RUnlock()
		if !same {
			// The next round finds a change that came in meanwhile.
			unchanged = applyDynamicConfigForSubSys(ctx, sys.objAPI, stored, subsystem) != nil && unchanged
		}
	}
	return unchanged
}
