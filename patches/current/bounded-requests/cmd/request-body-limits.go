// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"io"
	"net/http"

	"github.com/dustin/go-humanize"
)

// bodyLimit says how much of a request's body can be read.
type bodyLimit struct {
	bytes int64
	// nodes limits XML elements and attributes, and with them the depth and every list. Each takes
	// some hundred bytes of memory, for four bytes of input. 0 is for bodies that are not XML.
	nodes int
	// partial is for a handler that raises the limit on its way through the body.
	partial bool
}

var (
	smallBody    = bodyLimit{bytes: humanize.MiByte}
	smallXMLBody = bodyLimit{bytes: humanize.MiByte, nodes: 20_000}
	// streamedBody is for handlers that hold only a block at a time, and for authenticated nodes.
	streamedBody = bodyLimit{bytes: requestMaxBodySize}
)

// s3BodyLimits names the S3 handlers for which smallXMLBody is too small.
var s3BodyLimits = map[string]bodyLimit{
	"PutObject":        streamedBody,
	"PutObjectPart":    streamedBody,
	"PutObjectExtract": streamedBody,
	// The fields of a form, with a fan-out list. The file after them is streamed.
	"PostPolicyBucket": {bytes: 4 * humanize.MiByte, partial: true},
	// 1,000 keys of 1,024 bytes, each byte escaped as &quot;.
	"DeleteMultipleObjects": {bytes: 8 * humanize.MiByte, nodes: smallXMLBody.nodes},
	// 10,000 parts, each with all checksums.
	"CompleteMultipartUpload": {bytes: 16 * humanize.MiByte, nodes: 160_000},
	// 1,000 rules, each with a long prefix and ten tags.
	"PutBucketLifecycle":         {bytes: 16 * humanize.MiByte, nodes: 100_000},
	"PutBucketReplicationConfig": {bytes: 16 * humanize.MiByte, nodes: 100_000},
	// An expression of 256 KiB, escaped.
	"SelectObjectContent": {bytes: 2 * humanize.MiByte, nodes: smallXMLBody.nodes},
	"PostRestoreObject":   {bytes: maxRestoreObjectRequestSize, nodes: smallXMLBody.nodes},
}

// adminBodyLimits names the admin handlers for which smallBody is too small. Those that keep the
// body check the caller's permission before they read it.
var adminBodyLimits = map[string]bodyLimit{
	// Speed tests discard what they read.
	"ClientDevNull":          streamedBody,
	"SiteReplicationDevNull": streamedBody,
	// All accounts or buckets of a cluster.
	"ImportIAM":            {bytes: maxImportSize},
	"ImportIAMV2":          {bytes: maxImportSize},
	"ImportBucketMetadata": {bytes: maxImportSize},
	"SRPeerAccounts":       {bytes: maxImportSize},
	// One group with all users, or the largest setting of a bucket in base64.
	"UpdateGroupMembers":        {bytes: 32 * humanize.MiByte},
	"SRPeerReplicateIAMItem":    {bytes: 32 * humanize.MiByte},
	"SRPeerReplicateBucketItem": {bytes: 32 * humanize.MiByte},
	"SRPeerBucketOps":           {bytes: 32 * humanize.MiByte},
	// Lists of keys or prefixes.
	"Retrieve":      {bytes: retrieveBodyLimit},
	"StartBatchJob": {bytes: 4 * humanize.MiByte},
}

// limitedBody fails with errDataTooLarge at its limit. Every routed request gets one with smallBody.
type limitedBody struct {
	io.ReadCloser
	limit    bodyLimit
	declared int64
	read     bodyLimit
	last     byte // The last byte that was no white space.
	exceeded bool
}

func newLimitedBody(r *http.Request) *limitedBody {
	return &limitedBody{ReadCloser: r.Body, limit: smallBody, declared: r.ContentLength}
}

// setBodyLimit changes the limit. It must be called before anything else wraps the body.
func setBodyLimit(r *http.Request, limit bodyLimit) {
	if body, ok := r.Body.(*limitedBody); ok {
		body.limit = limit
	}
}

func (b *limitedBody) Read(p []byte) (int, error) {
	if b.exceeded || b.declared > b.limit.bytes && !b.limit.partial {
		return 0, errDataTooLarge
	}
	n, err := b.ReadCloser.Read(p)
	b.read.bytes += int64(n)
	if b.limit.nodes > 0 {
		b.countNodes(p[:n])
	}
	if b.exceeded = b.read.bytes > b.limit.bytes || b.read.nodes > b.limit.nodes; b.exceeded {
		return 0, errDataTooLarge
	}
	return n, err
}

// countNodes counts what may begin an element or an attribute's value. It knows no comments and
// no quoting, so that neither can hide a node from it.
func (b *limitedBody) countNodes(text []byte) {
	for _, c := range text {
		if c <= ' ' {
			continue
		}
		if b.last == '<' && c != '/' || b.last == '=' && (c == '"' || c == '\'') {
			b.read.nodes++
		}
		b.last = c
	}
}
