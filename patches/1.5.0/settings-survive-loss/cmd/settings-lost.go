// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"net/http"
	"path"
	"slices"
	"sync"

	"github.com/minio/pkg/v3/policy"
)

// suspectSettings has the names of the files that a read on this node has found lost.
var suspectSettings sync.Map

// lostFile is a settings file without a usable copy. After a reset, it says what the bucket has kept.
type lostFile struct {
	File       string `json:"file"`
	Bucket     string `json:"bucket"`
	Versioning bool   `json:"versioning"`
	ObjectLock bool   `json:"objectLock"`
}

// settingsToCheck names the files of the server and the buckets, and the accounts on which the drives disagree.
func (z *erasureServerPools) settingsToCheck(ctx context.Context) ([]string, error) {
	names := []string{serverConfigPath, tierConfigPath, getSRStateFilePath()}
	buckets, err := z.ListBuckets(ctx, BucketOptions{NoMetadata: true})
	if err != nil {
		return nil, err
	}
	for _, bucket := range buckets {
		names = append(names, pathJoin(bucketMetaPrefix, bucket.Name, bucketMetadataFile), bucketCorsPath(bucket.Name))
	}
	for _, set := range z.setsFor(minioMetaBucket, "") {
		err := set.listByQuorum(ctx, "strict", true, listPathRawOptions{
			disks: set.getDisks(), bucket: minioMetaBucket, path: iamConfigPrefix + SlashSeparator, recursive: true, listUndecided: true,
			agreed: func(entry metaCacheEntry) {
				if entry.isUndecided() && isSettingsFile(minioMetaBucket, entry.name) {
					names = append(names, entry.name)
				}
			},
		})
		if isSilence(err) {
			return nil, err
		}
	}
	for name := range suspectSettings.Range {
		names = append(names, name.(string))
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// protectiveSettings is what a bucket starts with after a reset: versioning and object lock, if this
// node remembers them or any version shows them.
func (z *erasureServerPools) protectiveSettings(ctx context.Context, bucket string) (BucketMetadata, error) {
	known, _ := globalBucketMetadataSys.Get(bucket)
	meta := newBucketMetadata(bucket)
	meta.SetCreatedAt(known.Created)
	meta.VersioningConfigXML, meta.ObjectLockConfigXML, meta.EncryptionConfigXML = known.VersioningConfigXML, known.ObjectLockConfigXML, known.EncryptionConfigXML
	locked := func() bool { return len(meta.ObjectLockConfigXML) > 0 }

	ctx, stop := context.WithCancel(ctx)
	defer stop()
	look := func(entry metaCacheEntry) {
		key, _ := entry.fileInfoVersions(bucket)
		for _, fi := range key.Versions {
			if lock := fi.protection(); !locked() && lock.hold+lock.mode != "" {
				meta.VersioningConfigXML, meta.ObjectLockConfigXML = enabledBucketVersioningConfig, enabledBucketObjectLockConfig
			}
			if fi.VersionID != "" && len(meta.VersioningConfigXML) == 0 {
				meta.VersioningConfigXML = enabledBucketVersioningConfig
			}
		}
		if locked() {
			stop()
		}
	}
	for _, set := range z.setsFor(minioMetaBucket, "") {
		err := set.listByQuorum(ctx, "strict", false, listPathRawOptions{disks: set.getDisks(), bucket: bucket, recursive: true, listUndecided: true, agreed: look})
		if isSilence(err) && !locked() {
			return meta, err
		}
	}
	return meta, nil
}

// resetSettings gives up a lost file. A bucket's file is replaced, so it is never without its protection.
func (z *erasureServerPools) resetSettings(ctx context.Context, set *erasureObjects, lost *lostFile) error {
	var content []byte
	if lost.Bucket != "" && path.Base(lost.File) == bucketMetadataFile {
		meta, err := z.protectiveSettings(ctx, lost.Bucket)
		if err != nil {
			return err
		}
		lost.Versioning, lost.ObjectLock = len(meta.VersioningConfigXML) > 0, len(meta.ObjectLockConfigXML) > 0
		header := binary.LittleEndian.AppendUint16(binary.LittleEndian.AppendUint16(nil, bucketMetadataFormat), bucketMetadataVersion)
		if content, err = meta.MarshalMsg(header); err != nil {
			return err
		}
	}
	if err := set.replaceLostSettings(ctx, lost.File, content); err != nil || content == nil {
		return err
	}
	meta, err := loadBucketMetadata(ctx, z, lost.Bucket)
	if err == nil {
		globalBucketMetadataSys.Set(lost.Bucket, meta)
		globalNotificationSys.LoadBucketMetadata(ctx, lost.Bucket)
	}
	return err
}

// replaceLostSettings removes the file if there is no content.
func (er *erasureObjects) replaceLostSettings(ctx context.Context, name string, content []byte) error {
	lock := er.NewNSLock(minioMetaBucket, name)
	held, err := lock.GetLock(ctx, globalOperationTimeout)
	if err != nil {
		return err
	}
	defer lock.Unlock(held)
	ctx = held.Context()
	if verdict, _ := er.restoreSettings(ctx, name); verdict != settingsLost {
		return toObjectErr(errErasureWriteQuorum, minioMetaBucket, name) // A retry sees the new state.
	}
	healingLogEvent(ctx, "an administrator resets the lost settings file %s", name)
	if content == nil {
		return er.deletePrefix(ctx, minioMetaBucket, name)
	}
	return saveConfigWithOpts(ctx, er, name, content, ObjectOptions{MaxParity: true, NoLock: true})
}

func (z *erasureServerPools) lostSettings(ctx context.Context, reset bool) ([]lostFile, error) {
	names, err := z.settingsToCheck(ctx)
	if err != nil {
		return nil, err
	}
	files := []lostFile{}
	for _, name := range names {
		for _, set := range setsOfSettings(z, name) {
			if set.canReadSettings(ctx, name) {
				continue
			}
			if verdict, _ := set.rescueSettings(ctx, name, false); verdict != settingsLost {
				continue
			}
			lost := lostFile{File: name, Bucket: bucketOfSettings(name)}
			if reset {
				if err := z.resetSettings(ctx, set, &lost); err != nil {
					return nil, err
				}
			}
			files = append(files, lost)
		}
	}
	return files, nil
}

// LostSettingsHandler lists the lost settings files (GET), or resets them (POST). It also answers
// while the server waits for its configuration.
func (a adminAPIHandlers) LostSettingsHandler(w http.ResponseWriter, r *http.Request) {
	ctx, reset := r.Context(), r.Method == http.MethodPost
	action := policy.AdminAction(policy.HealAdminAction)
	if reset {
		action = policy.ConfigUpdateAdminAction
	}
	api, _ := validateAdminReq(ctx, w, r, action)
	z, ok := api.(*erasureServerPools)
	if !ok {
		return
	}
	files, err := z.lostSettings(ctx, reset)
	if err != nil {
		writeErrorResponseJSON(ctx, w, toAdminAPIErr(ctx, toObjectErr(err)), r.URL)
		return
	}
	forgetRemovedRecords(ctx, z)
	// A reset leaves an unreadable file that is not lost: the right key or build may still read it.
	body, _ := json.Marshal(map[string]any{"lost": files, "unreadable": unreadableNames()})
	writeSuccessResponseJSON(w, body)
}
