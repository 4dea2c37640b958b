// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A site passes a request for a version that it lacks to its replication targets, with their accounts.
// So its own policies must judge the caller, by the tags that the version has there.

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/tags"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

// statForProxy returns the version also if it lacks the part: only a caller who may read it is told so.
func statForProxy(ctx context.Context, target *TargetClient, key string, opts minio.StatObjectOptions) (info minio.ObjectInfo, partErr, err error) {
	info, err = target.StatObject(ctx, target.Bucket, key, opts)
	if opts.PartNumber > 0 && minio.ToErrorResponse(err).StatusCode == http.StatusRequestedRangeNotSatisfiable {
		partErr, opts.PartNumber = err, 0
		info, err = target.StatObject(ctx, target.Bucket, key, opts)
	}
	return info, partErr, err
}

type responseHeaderKey struct{}

// headerReporter gives a request's caller the headers of the response, because the client library drops those about parts.
type headerReporter struct{ http.RoundTripper }

func (t headerReporter) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := cmp.Or(t.RoundTripper, http.DefaultTransport).RoundTrip(r)
	if header, wanted := r.Context().Value(responseHeaderKey{}).(*http.Header); wanted && err == nil {
		*header = response.Header
	}
	return response, err
}

// placeProxiedPart gives a version its whole size, and a list of parts from which the handlers derive
// the target's range and count. Only the requested part has its true number and size.
func placeProxiedPart(version *ObjectInfo, opts ObjectOptions, header http.Header) {
	if opts.PartNumber == 0 || opts.PartByPosition {
		return
	}
	var first, last, size int64
	if _, err := fmt.Sscanf(header.Get(xhttp.ContentRange), "bytes %d-%d/%d", &first, &last, &size); err != nil || first < 0 || last < first || size <= last {
		return
	}
	parts := slices.DeleteFunc([]ObjectPartInfo{{Size: first}, {Number: opts.PartNumber, Size: last - first + 1}, {Size: size - last - 1}},
		func(part ObjectPartInfo) bool { return part.Size == 0 })
	if count, _ := strconv.Atoi(header.Get(xhttp.AmzMpPartsCount)); count > len(parts) && count <= globalMaxPartID {
		parts = append(parts, make([]ObjectPartInfo, count-len(parts))...)
	}
	version.Size, version.Parts = size, parts
}

// copyProxiedHeader spells a header as stored metadata does, so that a lock is hidden from those who may not read it.
func copyProxiedHeader(meta map[string]string, name, value string) {
	switch {
	case equals(name, xhttp.AmzTagCount, xhttp.AmzObjectTagging): // The response gets them from the tags.
	case stringsHasPrefixFold(name, "x-amz-object-lock-"):
		meta[strings.ToLower(name)] = value
	default:
		meta[name] = value
	}
}

var proxiedTagging = minio.AdvancedObjectTaggingOptions{ReplicationProxyRequest: "true"}

// heldTags are the tags of a version at one target.
type heldTags struct {
	target *TargetClient
	tags   *tags.Tags
}

// findTags asks the targets that take proxied requests. It fails unless one has the version, and all of them answer.
func findTags(ctx context.Context, bucket, key string, opts ObjectOptions, targets *madmin.BucketTargets) (found []heldTags, err error) {
	for _, each := range targets.Targets {
		target := globalBucketTargetSys.GetRemoteTargetClient(bucket, each.Arn)
		if target == nil || target.disableProxy || globalBucketTargetSys.isOffline(target.EndpointURL()) {
			continue
		}
		held, err := target.GetObjectTagging(ctx, target.Bucket, key, minio.GetObjectTaggingOptions{VersionID: opts.VersionID, Internal: proxiedTagging})
		if err == nil {
			found = append(found, heldTags{target, held})
		} else if code := minio.ToErrorResponse(err).Code; code != "NoSuchKey" && code != "NoSuchVersion" {
			return nil, err
		}
	}
	switch {
	case len(found) > 0:
		return found, nil
	case opts.VersionID != "":
		return nil, VersionNotFound{Bucket: bucket, Object: key, VersionID: opts.VersionID}
	}
	return nil, ObjectNotFound{Bucket: bucket, Object: key}
}

// proxyGetTaggingToRepTarget returns tags by which the handler still has to authorize the caller.
func proxyGetTaggingToRepTarget(ctx context.Context, r *http.Request, bucket, key string, opts ObjectOptions, targets *madmin.BucketTargets) (*tags.Tags, proxyResult) {
	found, err := findTags(ctx, bucket, key, opts, targets)
	if err == nil {
		return found[0].tags, proxyResult{}
	}
	return nil, proxyResult{Err: unreadTagsError(ctx, r, err)}
}

// unreadTagsError tells only a caller who may read tags that a version is absent or deleted.
func unreadTagsError(ctx context.Context, r *http.Request, err error) error {
	if !isErrBucketNotFound(err) && !isErrReadQuorum(err) && authorizeRequest(ctx, r, policy.GetObjectTaggingAction) != ErrNone {
		return errAuthentication
	}
	return err
}

// proxyTaggingToRepTarget sets the tags, or with nil removes them, if the caller may do so to every copy.
// One success is enough: that target replicates the change.
func proxyTaggingToRepTarget(ctx context.Context, bucket, key string, wanted *tags.Tags, opts ObjectOptions, targets *madmin.BucketTargets, authorize func(ObjectInfo) APIErrorCode) proxyResult {
	found, err := findTags(ctx, bucket, key, opts, targets)
	if err != nil {
		return proxyResult{Err: err}
	}
	for _, held := range found {
		if authorize(ObjectInfo{Bucket: bucket, Name: key, UserTags: held.tags.String()}) != ErrNone {
			return proxyResult{Err: errAuthentication}
		}
	}
	errs := make([]error, len(found))
	for i, held := range found {
		if wanted == nil {
			errs[i] = held.target.RemoveObjectTagging(ctx, held.target.Bucket, key, minio.RemoveObjectTaggingOptions{VersionID: opts.VersionID, Internal: proxiedTagging})
		} else {
			errs[i] = held.target.PutObjectTagging(ctx, held.target.Bucket, key, wanted, minio.PutObjectTaggingOptions{VersionID: opts.VersionID, Internal: proxiedTagging})
		}
	}
	if slices.Contains(errs, nil) {
		return proxyResult{}
	}
	return proxyResult{Err: cmp.Or(errs...)}
}
