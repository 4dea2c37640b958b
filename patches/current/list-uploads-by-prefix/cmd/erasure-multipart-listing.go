// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"encoding/base64"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/minio/pkg/v3/sync/errgroup"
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

// uploadNames knows the "bucket/key" that each upload directory of a set is the hash of.
type uploadNames struct {
	mu     sync.Mutex
	byHash map[string]string
}

// uploadNamesOf is by the numbers of pool and set.
var uploadNamesOf sync.Map

// fewUploads is the number of directories that are cheaper to walk than to choose from.
const fewUploads = 16

func (n *uploadNames) learn(hashedName, name string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.byHash[hashedName] = name
}

func (n *uploadNames) count() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return len(n.byHash)
}

// choose returns the directories whose name is unknown or has the prefix, and forgets absent ones.
func (n *uploadNames) choose(present map[string]bool, prefix string) (chosen []string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	maps.DeleteFunc(n.byHash, func(hashedName, _ string) bool { return !present[hashedName] })
	for hashedName := range present {
		if name := n.byHash[hashedName]; name == "" || strings.HasPrefix(name, prefix) {
			chosen = append(chosen, hashedName+SlashSeparator)
		}
	}
	return chosen
}

// uploadDirectories returns what to walk for a prefix: some directories, or "" for all of them.
func uploadDirectories(ctx context.Context, disks []StorageAPI, names *uploadNames, prefix string) []string {
	all := []string{""}
	if names.count() <= fewUploads {
		return all
	}
	lists := make([][]string, len(disks))
	group := errgroup.WithNErrs(len(disks))
	for i, disk := range disks {
		group.Go(func() (err error) {
			lists[i], err = disk.ListDir(ctx, "", minioMetaMultipartBucket, "", -1)
			return err
		}, i)
	}
	if countErrs(group.Wait(), nil) < len(disks) {
		return all
	}
	present := make(map[string]bool, names.count())
	for _, list := range lists {
		for _, entry := range list {
			if hashedName, isDir := strings.CutSuffix(entry, SlashSeparator); isDir {
				present[hashedName] = true
			}
		}
	}
	if chosen := names.choose(present, prefix); len(chosen) <= len(present)/fewUploads {
		return chosen
	}
	return all
}

// walkUploads reports at least each client's upload that has a read quorum and the prefix, which begins with
// the bucket. Uploads of older builds have no name.
func (er erasureObjects) walkUploads(ctx context.Context, prefix string, found func(hashedName, uploadID, name string)) error {
	const root = "multipart/"
	quorum := (er.setDriveCount + 1) / 2
	stored, _ := uploadNamesOf.LoadOrStore([2]int{er.poolIndex, er.setIndex}, &uploadNames{byHash: map[string]string{}})
	names := stored.(*uploadNames)
	report := func(entry *metaCacheEntry) {
		hashedName, id, ok := strings.Cut(strings.TrimPrefix(entry.name, root), SlashSeparator)
		if fi, err := entry.fileInfo(minioMetaBucket); ok && err == nil && entry.isObject() {
			names.learn(hashedName, fi.Metadata[uploadNameKey])
			if !copiesVersion(fi) {
				found(hashedName, base64.RawURLEncoding.EncodeToString([]byte(globalDeploymentID()+"."+id)), fi.Metadata[uploadNameKey])
			}
		}
	}
	disks := slices.DeleteFunc(er.getDisks(), func(disk StorageAPI) bool { return disk == nil || !disk.IsOnline() })
	if len(disks) < quorum {
		return errErasureReadQuorum
	}
	for _, directory := range uploadDirectories(ctx, disks, names, prefix) {
		err := listPathRaw(ctx, listPathRawOptions{
			disks: disks, bucket: minioMetaBucket, path: root + directory, recursive: true, minDisks: quorum,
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
