// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"github.com/minio/minio/internal/auth"
	"github.com/minio/minio/internal/logger"
	"github.com/minio/pkg/v3/policy"
)

// streamCheckInterval is how long a stream of events, traces, logs or metrics relies on a permission.
const streamCheckInterval = time.Second

// streamCaller is who has opened a stream. It has its own copy of the request, which the handler may change.
type streamCaller struct {
	request *http.Request
	signer  auth.Credentials
}

func newStreamCaller(ctx context.Context, r *http.Request, signer auth.Credentials) streamCaller {
	return streamCaller{r.Clone(ctx), signer}
}

// may asks for a permission as a new request would, but does not judge the age of the signature.
func (c streamCaller) may(action, also policy.Action, bucket string) bool {
	if c.signer.AccessKey == "" {
		return authorizeRequest(logger.SetReqInfo(c.request.Context(), &logger.ReqInfo{BucketName: bucket}), c.request, action) == ErrNone
	}
	cred, owner, code := checkKeyValid(c.request, c.signer.AccessKey)
	if code != ErrNone || cred.SecretKey != c.signer.SecretKey {
		return false
	}
	args := argsOf(c.request, cred, owner, action, bucket, "")
	args.Also = also
	return globalIAMSys.IsAllowed(args)
}

// whileAllowed returns a context that ends when the caller has lost the permission. The handler must call stop.
func whileAllowed(ctx context.Context, r *http.Request, signer auth.Credentials, action policy.Action, bucket string) (_ context.Context, stop context.CancelFunc) {
	ctx, stop = context.WithCancel(ctx)
	caller := newStreamCaller(ctx, r, signer)
	go func() {
		defer stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(streamCheckInterval):
			}
			if !caller.may(action, "", bucket) {
				return
			}
		}
	}()
	return ctx, stop
}

// watchListener is whileAllowed for a listener. One that names no bucket may hear only the buckets that no policy withholds.
func watchListener(ctx context.Context, r *http.Request, bucket string) (_ context.Context, stop context.CancelFunc, mayHear func(frame []byte) bool) {
	signer := logger.GetReqInfo(ctx).Cred
	if bucket != "" {
		ctx, stop = whileAllowed(ctx, r, signer, policy.ListenBucketNotificationAction, bucket)
		return ctx, stop, func([]byte) bool { return true }
	}
	ctx, stop = whileAllowed(ctx, r, signer, policy.ListenNotificationAction, "")
	caller, allowed, since := newStreamCaller(ctx, r, signer), map[string]bool{}, time.Now()
	return ctx, stop, func(frame []byte) bool {
		var events struct {
			Records []struct {
				S3 struct{ Bucket struct{ Name string } }
			}
		}
		if json.Unmarshal(frame, &events) != nil {
			return false
		}
		if time.Since(since) > streamCheckInterval {
			clear(allowed)
			since = time.Now()
		}
		for _, record := range events.Records {
			name := record.S3.Bucket.Name
			if _, known := allowed[name]; !known {
				allowed[name] = caller.may(policy.ListenNotificationAction, policy.ListenBucketNotificationAction, name)
			}
			if !allowed[name] {
				return false
			}
		}
		return true
	}
}
