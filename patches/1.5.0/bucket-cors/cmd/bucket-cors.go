// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/minio/pkg/v3/cors"
)

const (
	bucketCorsConfig  = "cors.xml"
	maxBucketCorsSize = 64 << 10
	// How long a node trusts its copy. Peers announce each change, unless they cannot reach it.
	bucketCorsValidity = 10 * time.Second
)

// globalBucketCors maps a bucket's name to its *cachedCors.
var globalBucketCors sync.Map

type cachedCors struct {
	sync.Mutex
	config *cors.Config
	read   time.Time
}

type invalidCors struct{ error }

func bucketCorsPath(bucket string) string {
	return pathJoin(bucketMetaPrefix, bucket, bucketCorsConfig)
}

func bucketCorsError(ctx context.Context, err error) APIError {
	if _, invalid := err.(invalidCors); !invalid {
		return toAPIError(ctx, err)
	}
	return APIError{Code: "MalformedXML", Description: err.Error(), HTTPStatusCode: http.StatusBadRequest}
}

func parseBucketCors(body io.Reader) ([]byte, error) {
	text, err := io.ReadAll(io.LimitReader(body, maxBucketCorsSize+1))
	if err != nil {
		return nil, err
	}
	if len(text) > maxBucketCorsSize {
		return nil, invalidCors{errors.New("a CORS configuration has at most 64 KiB")}
	}
	config, err := cors.ParseBucketCorsConfig(bytes.NewReader(text))
	if err == nil {
		err = config.Validate()
	}
	if err != nil {
		return nil, invalidCors{err}
	}
	return config.ToXML()
}

// saveBucketCors deletes the rules if body is nil.
func saveBucketCors(ctx context.Context, api ObjectLayer, bucket string, body io.Reader) (err error) {
	if body == nil {
		if _, err = api.DeleteObject(ctx, minioMetaBucket, bucketCorsPath(bucket), ObjectOptions{}); isErrObjectNotFound(err) {
			err = nil
		}
	} else {
		var text []byte
		if text, err = parseBucketCors(body); err != nil {
			return err
		}
		err = saveConfig(ctx, api, bucketCorsPath(bucket), text)
	}
	globalBucketCors.Delete(bucket)
	globalNotificationSys.LoadBucketMetadata(bgContext(ctx), bucket)
	return err
}

// bucketCors is nil for a bucket without rules. It allows nothing while the rules are unknown.
func bucketCors(r *http.Request) *cors.Config {
	api := newObjectLayerFn()
	path, err := getResource(r.URL.Path, r.Host, globalDomainNames)
	if api == nil || err != nil || globalBucketMetadataSys == nil {
		return nil
	}
	bucket, _ := path2BucketObject(path)
	if _, err = globalBucketMetadataSys.Get(bucket); err != nil && (isReservedOrInvalidBucket(bucket, false) || globalBucketMetadataSys.Initialized()) {
		return nil
	}
	entry := &cachedCors{config: &cors.Config{}}
	if err == nil {
		shared, _ := globalBucketCors.LoadOrStore(bucket, entry)
		entry = shared.(*cachedCors)
	}
	entry.Lock()
	defer entry.Unlock()
	if time.Since(entry.read) > bucketCorsValidity && r.Context().Err() == nil {
		switch text, err := readConfig(r.Context(), api, bucketCorsPath(bucket)); err {
		case nil:
			if config, err := cors.ParseBucketCorsConfig(bytes.NewReader(text)); err == nil {
				entry.config, entry.read = config, time.Now()
			}
		case errConfigNotFound:
			entry.config, entry.read = nil, time.Now()
		default:
			if r.Context().Err() == nil {
				entry.read = time.Now().Add(time.Second - bucketCorsValidity) // The next attempt is in a second.
			}
		}
	}
	return entry.config
}

// allowOrigin sets the headers of the first rule that matches, and says whether there is one.
func allowOrigin(header http.Header, r *http.Request, config *cors.Config) bool {
	origin, method := r.Header.Get("Origin"), r.Header.Get("Access-Control-Request-Method")
	if method == "" {
		method = r.Method
	}
	requested := strings.FieldsFunc(strings.Join(r.Header.Values("Access-Control-Request-Headers"), ","), func(c rune) bool { return c == ',' || c == ' ' })
	for _, rule := range config.CORSRules {
		headers, allowed := rule.FilterAllowedHeaders(requested)
		if !allowed || !rule.HasAllowedOrigin(origin) || !rule.HasAllowedMethod(method) {
			continue
		}
		if slices.Contains(rule.AllowedOrigin, "*") {
			origin = "*"
		} else {
			header.Set("Access-Control-Allow-Credentials", "true")
		}
		header.Set("Access-Control-Allow-Origin", origin)
		for name, values := range map[string][]string{"Allow-Methods": rule.AllowedMethod, "Allow-Headers": headers, "Expose-Headers": rule.ExposeHeader} {
			if len(values) > 0 {
				header.Set("Access-Control-"+name, strings.Join(values, ", "))
			}
		}
		if rule.MaxAgeSeconds > 0 {
			header.Set("Access-Control-Max-Age", strconv.Itoa(rule.MaxAgeSeconds))
		}
		return true
	}
	return false
}

// withBucketCors leaves buckets without rules to serverWide.
func withBucketCors(handler, serverWide http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var config *cors.Config
		origin, preflight := r.Header.Get("Origin"), r.Method == http.MethodOptions
		if origin != "" || preflight {
			config = bucketCors(r)
		}
		if config == nil {
			serverWide.ServeHTTP(w, r)
			return
		}
		w.Header().Add("Vary", "Origin, Access-Control-Request-Headers, Access-Control-Request-Method")
		switch {
		case !preflight:
			allowOrigin(w.Header(), r, config)
			handler.ServeHTTP(w, r)
		case origin == "" || r.Header.Get("Access-Control-Request-Method") == "":
			writeErrorResponse(r.Context(), w, APIError{Code: "BadRequest", Description: "A preflight request needs Origin and Access-Control-Request-Method", HTTPStatusCode: http.StatusBadRequest}, r.URL)
		case allowOrigin(w.Header(), r, config):
			w.WriteHeader(http.StatusOK)
		default:
			writeErrorResponse(r.Context(), w, APIError{Code: "AccessForbidden", Description: "No CORS rule of the bucket allows this origin, method and headers", HTTPStatusCode: http.StatusForbidden}, r.URL)
		}
	})
}
