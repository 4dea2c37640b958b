// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"net/http"
	"net/url"
	"time"

	"github.com/minio/minio-go/v7/pkg/tags"
	"github.com/minio/minio/internal/config/storageclass"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

// memberError is the response that a PUT of an archive's member would get.
type memberError APIErrorCode

func (e memberError) Error() string { return errorCodes.ToAPIErr(APIErrorCode(e)).Code }

// writeOfMember joins the headers of an archive with a member's own. It completes meta, which has the member's metadata.
func writeOfMember(archive, own http.Header, bucket, key, versionID string, meta map[string]string) (objectWrite, error) {
	write := objectWrite{bucket: bucket, key: key, header: archive.Clone(), meta: meta}
	carryLock(write.header, own, bucket)
	// SN-2026-008, SN-2026-016: a member has headers and a version of its own.
	write.replica = replicates(&http.Request{Header: archive}, policy.PutObjectAction) ||
		replicates(&http.Request{Header: own, Form: url.Values{xhttp.VersionID: {versionID}}}, policy.PutObjectAction)
	if text := cmp.Or(meta[xhttp.AmzObjectTagging], archive.Get(xhttp.AmzObjectTagging)); text != "" {
		if _, err := tags.ParseObjectTags(text); err != nil {
			return write, err
		}
		meta[xhttp.AmzObjectTagging] = text
	}
	return write, nil
}

// dateMember returns the time of a member's version, or zero for that of the write. Versions are ordered by their times,
// so only a replica may choose its place among them. No other object may lie in the future.
func dateMember(packed time.Time, write objectWrite, opts ObjectOptions) time.Time {
	if packed.Unix() <= 0 || !write.replica && (opts.Versioned || opts.VersionSuspended || packed.After(time.Now())) {
		return time.Time{}
	}
	return packed
}

// defaultClass names the storage class of a member that has asked for none.
func defaultClass(meta map[string]string) {
	meta[xhttp.AmzStorageClass] = cmp.Or(meta[xhttp.AmzStorageClass], storageclass.STANDARD)
}

// orNoTags takes the result of parsing stored tags. Other builds store invalid ones for a member, and no target accepts them.
func orNoTags(parsed *tags.Tags, err error) *tags.Tags {
	if err != nil {
		parsed, _ = tags.ParseObjectTags("")
	}
	return parsed
}
