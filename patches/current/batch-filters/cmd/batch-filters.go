// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"net/url"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/tags"
	"github.com/minio/minio/internal/crypto"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/xtime"
	"gopkg.in/yaml.v3"
)

// selects says whether a version meets all conditions of the filter.
func (f BatchReplicateFilter) selects(version ObjectInfo) bool {
	age := time.Since(version.ModTime)
	switch {
	case f.OlderThan > 0 && age < f.OlderThan.D(),
		f.NewerThan > 0 && age >= f.NewerThan.D(),
		!f.CreatedAfter.IsZero() && version.ModTime.Before(f.CreatedAfter),
		!f.CreatedBefore.IsZero() && version.ModTime.After(f.CreatedBefore):
		return false
	}
	return hasTagsAndHeaders(version, f.Tags, f.Metadata)
}

func (f BatchKeyRotateFilter) selects(version ObjectInfo) bool {
	keyName := func(id string) string { return strings.TrimPrefix(id, crypto.ARNPrefix) }
	if f.KMSKeyID != "" && keyName(f.KMSKeyID) != keyName(version.UserDefined[crypto.MetaKeyID]) {
		return false
	}
	return BatchReplicateFilter{
		NewerThan: xtime.Duration(f.NewerThan), OlderThan: xtime.Duration(f.OlderThan),
		CreatedAfter: f.CreatedAfter, CreatedBefore: f.CreatedBefore, Tags: f.Tags, Metadata: f.Metadata,
	}.selects(version)
}

// kmsKeyField is what mc's template calls the field kmskeyid.
const kmsKeyField = "kmskey"

// UnmarshalYAML takes both names of the key.
func (f *BatchKeyRotateFilter) UnmarshalYAML(node *yaml.Node) error {
	type plain BatchKeyRotateFilter
	var template struct {
		Key string `yaml:"kmskey"`
	}
	err := cmp.Or(node.Decode((*plain)(f)), node.Decode(&template))
	f.KMSKeyID = cmp.Or(f.KMSKeyID, template.Key)
	return err
}

// hasTagsAndHeaders says whether a version has all of them. A delete marker has none.
func hasTagsAndHeaders(version ObjectInfo, tags, headers []BatchJobKV) bool {
	if len(tags)+len(headers) == 0 {
		return true
	}
	tagged, _ := url.ParseQuery(version.UserTags)
	return !version.DeleteMarker && hasAllPairs(tagged, tags) && (len(headers) == 0 || hasAllPairs(filteredHeaders(version), headers))
}

// filteredHeaders returns the standard headers and the user metadata, as a HEAD request shows them.
func filteredHeaders(version ObjectInfo) map[string][]string {
	headers := map[string][]string{
		xhttp.AmzStorageClass: {cmp.Or(version.StorageClass, version.UserDefined[xhttp.AmzStorageClass], globalMinioDefaultStorageClass)},
	}
	if version.UserTags != "" {
		headers[xhttp.AmzObjectTagging] = []string{version.UserTags}
	}
	for name, value := range cleanReservedKeys(version.UserDefined) {
		if stringsHasPrefixFold(name, "x-amz-meta-") || isStandardHeader(name) && !equals(name, xhttp.AmzStorageClass) {
			headers[name] = []string{value}
		}
	}
	return headers
}

func hasAllPairs(present map[string][]string, wanted []BatchJobKV) bool {
	for _, pair := range wanted {
		found := false
		for name, values := range present {
			found = found || pair.Match(BatchJobKV{Key: name, Value: values[0]})
		}
		if !found {
			return false
		}
	}
	return true
}

// contentSize is the size that clients see, without compression and encryption.
func contentSize(version ObjectInfo) int64 {
	if size, err := version.GetActualSize(); err == nil {
		return size
	}
	return version.Size
}

// describeListed asks the source for what the filter needs and its listing has left out.
// Only MinIO lists tags and metadata, and only to an account that may read them.
func (r *BatchJobReplicateV1) describeListed(ctx context.Context, source *minio.Client, listed minio.ObjectInfo) (ObjectInfo, error) {
	filter, bucket := r.Flags.Filter, r.Source.Bucket
	onlyClass := len(filter.Metadata) == 1 && equals(filter.Metadata[0].Key, xhttp.AmzStorageClass)
	if !listed.IsDeleteMarker && len(filter.Metadata) > 0 && !onlyClass && len(listed.UserMetadata) == 0 {
		head, err := source.StatObject(ctx, bucket, listed.Key, minio.StatObjectOptions{VersionID: listed.VersionID})
		if err != nil {
			return ObjectInfo{}, ErrorRespToObjectError(err, bucket, listed.Key, listed.VersionID)
		}
		listed.Metadata, listed.ContentType = head.Metadata, head.ContentType
	}
	if !listed.IsDeleteMarker && len(filter.Tags) > 0 && len(listed.UserTags) == 0 {
		tags, err := source.GetObjectTagging(ctx, bucket, listed.Key, minio.GetObjectTaggingOptions{VersionID: listed.VersionID})
		if err != nil {
			return ObjectInfo{}, ErrorRespToObjectError(err, bucket, listed.Key, listed.VersionID)
		}
		listed.UserTags = tags.ToMap()
	}
	if _, err := tags.MapToObjectTags(listed.UserTags); err != nil {
		return ObjectInfo{}, err
	}
	version := toObjectInfo(bucket, listed.Key, listed)
	_, err := tags.ParseObjectTags(version.UserDefined[xhttp.AmzObjectTagging]) // Stored as metadata, they would become the tags.
	return version, err
}
