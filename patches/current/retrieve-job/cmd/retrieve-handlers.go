// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"maps"
	"net"
	"net/http"
	"time"

	"github.com/dustin/go-humanize"
	"github.com/minio/minio/internal/auth"
	xhttp "github.com/minio/minio/internal/http"
	xioutil "github.com/minio/minio/internal/ioutil"
	"github.com/minio/pkg/v3/policy"
	"github.com/minio/pkg/v3/sync/errgroup"
)

const (
	// A caller sends several requests at a time.
	retrieveWorkers   = 4
	retrieveHeartbeat = 5 * time.Second
	retrieveBodyLimit = 64 * humanize.MiByte
)

// retrieval is a job that brings back the versions that its caller names. It lives only as long as its request.
type retrieval struct {
	Run    string
	Bucket string
	// History lets versions go below a newer change of a client.
	History  bool
	Replicas []*retrievalReplica
	Keys     []retrievedKey

	z       *erasureServerPools
	request *http.Request
	caller  auth.Credentials
}

type retrievedKey struct {
	Key string
	// Newest is the ID of the newest version or delete marker that the caller has seen, and Serves the ID
	// that a GET is to return afterwards. Both are empty for none.
	Newest, Serves string
	Served         bool               // Whether Newest is a version. A lifecycle rule can remove a lone delete marker at any time.
	Versions       []retrievedVersion // Newest first.
}

type retrievedVersion struct {
	ID   string    // Its ID afterwards.
	Time time.Time // Zero for a new current version.
	From string    // Its ID in the places that have it.
	// Own says whether this bucket has it. Replicas are positions in those of the job.
	Own      bool
	Replicas []int
	Size     int64
	Parts    int // 0 unless it is a multipart upload.
	Marker   bool
	Damaged  bool // It replaces the stored version of its ID.
	// A GET silently omits the locks that the account may not read.
	Retained, Held bool
}

// retrievedResult is what has become of a key.
type retrievedResult struct {
	Stored  []string          `json:"stored"`  // The IDs that the bucket has now.
	Failed  map[string]string `json:"failed"`  // The errors by ID.
	Changed bool              `json:"changed"` // A client has changed the key, so nothing was stored.
}

func retrievalRequest(w http.ResponseWriter, r *http.Request) (*erasureServerPools, auth.Credentials) {
	store, caller := validateAdminReq(r.Context(), w, r, policy.StartBatchJobAction)
	z, _ := store.(*erasureServerPools)
	return z, caller
}

// RetrieveRoomHandler - GET /minio/admin/v3/retrieve-room?bucket=NAME
func (a adminAPIHandlers) RetrieveRoomHandler(w http.ResponseWriter, r *http.Request) {
	ctx, bucket := r.Context(), r.Form.Get("bucket")
	z, _ := retrievalRequest(w, r)
	if z == nil {
		return
	}
	type set struct {
		Pool  int         `json:"pool"`
		Data  int         `json:"data"`
		Space [][2]uint64 `json:"space"` // The free and total bytes of each drive that answers.
	}
	room := struct {
		Quota int64 `json:"quota"`
		Used  int64 `json:"used"`
		Sets  []set `json:"sets"`
	}{Quota: quotaOf(bucket), Sets: []set{}}
	for i, pool := range z.serverPools {
		if z.IsSuspended(i) {
			continue
		}
		for _, er := range pool.sets {
			found := set{i, z.BackendInfo().StandardSCData[i], [][2]uint64{}}
			for _, drive := range getDiskInfos(ctx, er.getDisks()...) {
				if drive != nil && drive.Total > 0 {
					found.Space = append(found.Space, [2]uint64{drive.Free, drive.Total})
				}
			}
			room.Sets = append(room.Sets, found)
		}
	}
	var err error
	if room.Quota > 0 {
		room.Used, err = usedOfQuota(ctx, bucket)
	}
	writeJSONOrError(w, r, room, err)
}

func usedOfQuota(ctx context.Context, bucket string) (int64, error) {
	view, err := globalQuotas.watch(bucket).freshView(ctx)
	if view == nil {
		return 0, err
	}
	return view.used, nil
}

// RetrieveRunHandler - POST (begin), PUT (renew) or DELETE (end) /minio/admin/v3/retrieve-run?id=ID
func (a adminAPIHandlers) RetrieveRunHandler(w http.ResponseWriter, r *http.Request) {
	if z, _ := retrievalRequest(w, r); z != nil {
		err := z.changeRetrievalRuns(r.Context(), r.Method, r.Form.Get("id"))
		if r.Method == http.MethodPost {
			time.Sleep(retrievalNotice)
		}
		writeJSONOrError(w, r, map[string]int64{"time": UTCNow().UnixMilli()}, err)
	}
}

func writeJSONOrError(w http.ResponseWriter, r *http.Request, answer any, err error) {
	if err != nil {
		writeErrorResponseJSON(r.Context(), w, toAdminAPIErr(r.Context(), err), r.URL)
		return
	}
	body, _ := json.Marshal(answer)
	writeSuccessResponseJSON(w, body)
}

// RetrieveHandler - POST /minio/admin/v3/retrieve
// The response has a result for each key. It ends early, with "stopped", if all keys would fail alike.
func (a adminAPIHandlers) RetrieveHandler(w http.ResponseWriter, r *http.Request) {
	job := retrieval{request: r}
	if job.z, job.caller = retrievalRequest(w, r); job.z == nil {
		return
	}
	if err := job.load(); err != nil {
		writeJSONOrError(w, r, nil, err)
		return
	}
	ctx, stop := context.WithCancelCause(context.WithValue(r.Context(), retrievalKey{}, true))
	defer stop(nil)

	results := make([]retrievedResult, len(job.Keys))
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		keys := errgroup.WithNErrs(len(results)).WithConcurrency(retrieveWorkers)
		for i, key := range job.Keys {
			keys.Go(func() error {
				results[i] = job.retrieveKey(ctx, key, stop)
				return nil
			}, i)
		}
		keys.Wait()
	}()

	w.Header().Set(xhttp.ContentType, string(mimeJSON))
	for waiting, leased := true, time.Now(); waiting; {
		select {
		case <-ended:
			waiting = false
		case <-time.After(retrieveHeartbeat):
			w.Write([]byte(" "))
			xhttp.Flush(w)
			if err := job.z.checkRetrievalRun(ctx, job.Run); err == nil {
				leased = time.Now()
			} else if errors.Is(err, errRetrievalLapsed) || time.Since(leased) > retrievalGrace/2 {
				stop(err)
			}
		}
	}
	answer := map[string]any{"keys": results}
	if cause := context.Cause(ctx); cause != nil {
		answer["stopped"] = cause.Error()
	}
	json.NewEncoder(w).Encode(answer)
}

func invalidRetrieval(err error) error {
	return AdminError{Code: "XMinioInvalidRetrieval", Message: err.Error(), StatusCode: http.StatusBadRequest}
}

func (job *retrieval) load() error {
	ctx := job.request.Context()
	if err := json.NewDecoder(xioutil.HardLimitReader(job.request.Body, retrieveBodyLimit)).Decode(job); err != nil {
		return invalidRetrieval(err)
	}
	if isMinioMetaBucketName(job.Bucket) || !globalBucketVersioningSys.Enabled(job.Bucket) {
		return invalidRetrieval(errors.New("the bucket needs versioning"))
	}
	for _, replica := range job.Replicas {
		if err := replica.connect(); err != nil {
			return invalidRetrieval(err)
		}
	}
	for _, key := range job.Keys {
		for _, version := range key.Versions {
			if err := version.validate(len(job.Replicas)); err != nil {
				return invalidRetrieval(err)
			}
		}
	}
	return job.z.checkRetrievalRun(ctx, job.Run)
}

type retrievalKey struct{}

func isRetrieval(ctx context.Context) bool { return ctx.Value(retrievalKey{}) != nil }

// stopsRetrieval says whether the other keys would get this error, too.
func stopsRetrieval(err error) bool {
	var network *net.OpError
	var untrusted *tls.CertificateVerificationError
	return errors.As(err, &network) && network.Op == "dial" || errors.As(err, &untrusted) ||
		errors.As(err, &StorageFull{}) || errors.As(err, &BucketQuotaExceeded{}) || isErrBucketNotFound(err)
}

// allows says whether the caller may do this to the key, in a request with these headers.
func (job *retrieval) allows(action policy.Action, key string, header http.Header) error {
	request := *job.request
	request.Header = job.request.Header.Clone()
	for name, values := range header {
		request.Header[name] = values
	}
	cred := job.caller
	if globalIAMSys.IsAllowed(policy.Args{
		AccountName: cred.AccessKey, Groups: cred.Groups, Claims: cred.Claims, IsOwner: cred.AccessKey == globalActiveCred.AccessKey,
		Action: action, BucketName: job.Bucket, ObjectName: key, ConditionValues: getConditionValues(&request, "", cred),
	}) {
		return nil
	}
	return errors.New("the account's policy, or a Deny in the bucket policy, forbids " + string(action))
}

// allowsVersion admits a version by its encryption alone, or else as a replica: the bucket's policy may demand its tags, class or lock.
func (job *retrieval) allowsVersion(key string, encryption http.Header, version ObjectOptions) error {
	err := job.allows(policy.PutObjectAction, key, encryption)
	if err == nil {
		return nil
	}
	write := storedWrite(job.request.Header, job.Bucket, key, version.UserDefined)
	maps.Copy(write.header, encryption)
	write.readings = append(originalReadings(write, version.MTime, true), replicaReadings(write.header, true)...)
	if authorizeWrite(newWriter(job.request, job.caller, job.caller.AccessKey == globalActiveCred.AccessKey), write) != ErrNone {
		return err
	}
	return nil
}
