// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"encoding/xml"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/minio/minio/internal/crypto"
	xhttp "github.com/minio/minio/internal/http"
)

// setTargetCondition hands the conditions of a delete or a copy to the layer that takes the lock.
func setTargetCondition(opts *ObjectOptions, r *http.Request) {
	get := r.Header.Get
	opts.setCondition(listOf(r.Header, xhttp.IfMatch), listOf(r.Header, xhttp.IfNoneMatch), get("X-Amz-If-Match-Size"), get("X-Amz-If-Match-Last-Modified-Time"))
}

func (opts *ObjectOptions) setCondition(match, noneMatch, size, modified string) {
	if match+noneMatch+size+modified == "" {
		return
	}
	opts.HasIfMatch = match+size+modified != ""
	opts.CheckPrecondFn = func(oi ObjectInfo) (failed bool) {
		if actual, _ := oi.GetActualSize(); size != "" && size != strconv.FormatInt(actual, 10) {
			return true
		}
		if modified != "" {
			when, err := http.ParseTime(modified)
			if err != nil {
				when, err = time.Parse(time.RFC3339Nano, modified)
			}
			if err != nil || when.Unix() != oi.ModTime.Unix() {
				return true
			}
		}
		etag := oi.ETag
		if _, encrypted := crypto.IsEncrypted(oi.UserDefined); encrypted && len(etag) > 32 {
			etag = getDecryptedETag(http.Header{}, oi, false)
		}
		return match != "" && !matchesETag(etag, match) || noneMatch != "" && matchesETagWeakly(etag, noneMatch) && !hasExpired(oi)
	}
}

// keyCondition is a condition on a key in DeleteObjects. Only an absent element leaves it empty.
type keyCondition string

// UnmarshalXML turns an empty, repeated or nested element into a condition that no object meets.
func (c *keyCondition) UnmarshalXML(d *xml.Decoder, start xml.StartElement) error {
	var element struct {
		Text     string     `xml:",chardata"`
		Children []struct{} `xml:",any"`
	}
	err := d.DecodeElement(&element, &start)
	if *c != "" || element.Text == "" || len(element.Children) > 0 {
		element.Text = "malformed"
	}
	*c = keyCondition(element.Text)
	return err
}

func anyConditional(objects []ObjectToDelete) bool {
	return slices.ContainsFunc(objects, func(o ObjectToDelete) bool {
		return o.ETag+o.Size+o.LastModifiedTime != "" || o.spelling != anySpelling
	})
}

// deleteMatchingObjects is called under the lock of all objects.
func (z *erasureServerPools) deleteMatchingObjects(ctx context.Context, bucket string, objects []ObjectToDelete, opts ObjectOptions) ([]DeletedObject, []error) {
	deleted, errs := make([]DeletedObject, len(objects)), make([]error, len(objects))
	var matching []ObjectToDelete
	var invalid []error
	for i, object := range objects {
		var condition ObjectOptions
		condition.setCondition(string(object.ETag), "", string(object.Size), string(object.LastModifiedTime))
		errs[i] = z.checkTargetCondition(ctx, bucket, object.ObjectName, object.VersionID, condition)
		if isErrObjectNotFound(errs[i]) || isErrVersionNotFound(errs[i]) {
			errs[i] = PreConditionFailed{}
		}
		if errs[i] == nil {
			errs[i] = object.spelling.checkStored(ctx, bucket, object.ObjectName, object.VersionID)
		}
		if errs[i] == nil && opts.CheckDeleteFn != nil {
			errs[i] = opts.CheckDeleteFn(ctx, object.ObjectV)
		}
		if errs[i] == nil {
			matching, invalid = append(matching, object), append(invalid, checkDelObjArgs(ctx, bucket, object.ObjectName))
		}
	}
	if len(matching) == 0 {
		return deleted, errs
	}
	results, failures := z.deleteLockedObjects(ctx, bucket, matching, opts, make([]DeletedObject, len(matching)), invalid)
	for i := range objects {
		if errs[i] == nil {
			deleted[i], errs[i] = results[0], failures[0]
			results, failures = results[1:], failures[1:]
		}
	}
	return deleted, errs
}

// checkTargetCondition is called under the object's lock.
func (z *erasureServerPools) checkTargetCondition(ctx context.Context, bucket, object, versionID string, opts ObjectOptions) error {
	if opts.CheckPrecondFn == nil {
		return nil
	}
	oi, err := z.GetObjectInfo(ctx, bucket, decodeDirObject(object), ObjectOptions{VersionID: versionID, NoLock: true})
	switch {
	case err == nil && opts.CheckPrecondFn(oi):
		return PreConditionFailed{}
	case !opts.HasIfMatch && (isErrObjectNotFound(err) || isErrVersionNotFound(err)):
		return nil
	}
	return err
}
