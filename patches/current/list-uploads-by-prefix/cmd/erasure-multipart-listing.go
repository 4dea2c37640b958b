// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"
	"time"
)

// uploadNameKey has "bucket/key" while an upload is unfinished.
const uploadNameKey = ReservedMetadataPrefixLower + "upload-name"

// copiesVersion says whether an upload recreates an existing version, for a move, replication or a batch job.
// Only those know their ETag from the start. Clients such as minio-js would continue them with other data.
func copiesVersion(upload FileInfo) bool { return upload.Metadata["etag"] != "" }

// uploadTime is the time in an upload ID.
func uploadTime(uploadID string) time.Time {
	decoded, _ := base64.RawURLEncoding.DecodeString(uploadID)
	nanoseconds, _ := strconv.ParseInt(string(decoded[strings.LastIndexByte(string(decoded), 'x')+1:]), 10, 64)
	return time.Unix(0, nanoseconds)
}

func compareUploads(a, b MultipartInfo) int {
	return cmp.Or(cmp.Compare(a.Object, b.Object), a.Initiated.Compare(b.Initiated), cmp.Compare(a.UploadID, b.UploadID))
}

// walkUploads reports at least each client's upload that has a read quorum and the prefix, which begins with
// the bucket. Uploads of older builds have no name.
func (er erasureObjects) walkUploads(ctx context.Context, prefix string, found func(hashedName, uploadID, name string)) error {
	const root = "multipart/"
	quorum := (er.setDriveCount + 1) / 2
	report := func(entry *metaCacheEntry) {
		hashedName, id, ok := strings.Cut(strings.TrimPrefix(entry.name, root), SlashSeparator)
		if fi, err := entry.fileInfo(minioMetaBucket); ok && err == nil && entry.isObject() && !copiesVersion(fi) {
			found(hashedName, base64.RawURLEncoding.EncodeToString([]byte(globalDeploymentID()+"."+id)), fi.Metadata[uploadNameKey])
		}
	}
	disks := slices.DeleteFunc(er.getDisks(), func(disk StorageAPI) bool { return disk == nil || !disk.IsOnline() })
	if len(disks) < quorum {
		return errErasureReadQuorum
	}
	err := listPathRaw(ctx, listPathRawOptions{
		disks: disks, bucket: minioMetaBucket, path: root, uploadPrefix: prefix, recursive: true, minDisks: quorum,
		agreed: func(entry metaCacheEntry) { report(&entry) },
		partial: func(entries metaCacheEntries, _ []error) {
			sound := slices.IndexFunc(entries, func(entry metaCacheEntry) bool { return entry.isObject() && !unusable(entry) })
			if _, holders := entries.firstFound(); holders >= quorum && sound >= 0 {
				report(&entries[sound])
			}
		},
	})
	if err != nil {
		return cmp.Or(ctx.Err(), error(errErasureReadQuorum))
	}
	return nil
}

func (z *erasureServerPools) listUploadsByPrefix(ctx context.Context, bucket, prefix, keyMarker, uploadIDMarker, delimiter string, maxUploads int) (ListMultipartsInfo, error) {
	result := ListMultipartsInfo{MaxUploads: maxUploads, KeyMarker: keyMarker, UploadIDMarker: uploadIDMarker, Prefix: prefix, Delimiter: delimiter}
	if err := checkListMultipartArgs(ctx, bucket, "", "", uploadIDMarker, delimiter); err != nil {
		return result, err
	}
	if !startsKeys(prefix) {
		return result, z.listNothing(ctx, bucket, prefix)
	}
	if _, err := z.GetBucketInfo(ctx, bucket, BucketOptions{}); err != nil {
		return result, toObjectErr(err, bucket)
	}

	var uploads []MultipartInfo
	for _, pool := range z.serverPools {
		for _, set := range pool.sets {
			exact := set.getMultipartSHADir(bucket, prefix)
			err := set.walkUploads(ctx, bucket+SlashSeparator+prefix, func(hashedName, uploadID, name string) {
				if known, ok := z.mpCache.Load(uploadID); name == "" && ok {
					name = known.Bucket + SlashSeparator + known.Object
				} else if name == "" && hashedName == exact && IsValidObjectPrefix(prefix) {
					name = bucket + SlashSeparator + prefix
				}
				if key, ours := strings.CutPrefix(name, bucket+SlashSeparator); ours && strings.HasPrefix(key, prefix) {
					uploads = append(uploads, MultipartInfo{Bucket: bucket, Object: key, UploadID: uploadID, Initiated: uploadTime(uploadID)})
				}
			})
			if err != nil {
				return result, toObjectErr(err, bucket)
			}
		}
	}
	slices.SortFunc(uploads, compareUploads)

	marker := MultipartInfo{Object: keyMarker, UploadID: uploadIDMarker, Initiated: uploadTime(uploadIDMarker)}
	for _, upload := range uploads {
		if upload.Object == keyMarker && uploadIDMarker == "" || compareUploads(upload, marker) <= 0 {
			continue
		}
		common := ""
		if index := strings.Index(upload.Object[len(prefix):], delimiter); delimiter != "" && index >= 0 {
			if common = upload.Object[:len(prefix)+index+len(delimiter)]; common == keyMarker || common == result.NextKeyMarker {
				continue
			}
		}
		if len(result.Uploads)+len(result.CommonPrefixes) >= maxUploads {
			result.IsTruncated = maxUploads > 0
			break
		}
		if common != "" {
			result.CommonPrefixes = append(result.CommonPrefixes, common)
			result.NextKeyMarker, result.NextUploadIDMarker = common, ""
		} else {
			result.Uploads = append(result.Uploads, upload)
			result.NextKeyMarker, result.NextUploadIDMarker = upload.Object, upload.UploadID
		}
	}
	if !result.IsTruncated {
		result.NextKeyMarker, result.NextUploadIDMarker = "", ""
	}
	return result, nil
}
