// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"strings"

	xhttp "github.com/minio/minio/internal/http"
)

const ifRangeHeader = "If-Range"

// isRangeOf says whether If-Range names this object, by its strong ETag or its exact time.
func isRangeOf(validator string, object ObjectInfo) bool {
	if modified, err := http.ParseTime(validator); err == nil {
		return modified.Unix() == object.ModTime.Unix()
	}
	return !strings.HasPrefix(validator, "W/") && canonicalizeETag(validator) == canonicalizeETag(object.ETag)
}

// openRange opens the range, or the whole object if If-Range names another one. It returns the range that applies.
func openRange(ctx context.Context, store ObjectLayer, bucket, object string, wanted *HTTPRangeSpec, r *http.Request, opts ObjectOptions) (*GetObjectReader, *HTTPRangeSpec, error) {
	validator := r.Header.Get(ifRangeHeader)
	if wanted == nil || validator == "" {
		reader, err := store.GetObjectNInfo(ctx, bucket, object, wanted, r.Header, opts)
		return reader, wanted, err
	}
	var matches bool
	ranged := opts
	ranged.CheckPrecondFn = func(found ObjectInfo) bool {
		plain := found
		if _, err := DecryptObjectInfo(&plain, r); err != nil || !isRangeOf(validator, plain) {
			return true
		}
		matches = true
		return opts.CheckPrecondFn(found)
	}
	reader, err := store.GetObjectNInfo(ctx, bucket, object, wanted, r.Header, ranged)
	if err == nil || matches {
		return reader, wanted, err
	}
	reader, err = store.GetObjectNInfo(ctx, bucket, object, nil, r.Header, opts)
	return reader, nil, err
}

// abortResponse keeps a client from taking a body that has ended early for the whole. With a Content-Length,
// the HTTP server closes the connection by itself. A compressed response has none.
func abortResponse(w http.ResponseWriter) {
	for w.Header().Get(xhttp.ContentLength) == "" {
		if tracking, found := w.(*trackingResponseWriter); found {
			tracking.aborted = true
			return
		}
		inner, wraps := w.(unwrapper)
		if !wraps {
			return
		}
		w = inner.Unwrap()
	}
}
