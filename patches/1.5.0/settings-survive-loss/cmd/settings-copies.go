// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/klauspost/compress/s2"
	"github.com/minio/minio/internal/hash"
)

// A settings file is erasure coded like any object, but many objects depend on it. So its metadata
// holds the whole content as well, and one drive is enough to restore it. Other builds ignore that
// entry, and drop it with their next write.
const (
	wholeCopyKey   = ReservedMetadataPrefixLower + "whole-copy"
	wholeCopyLimit = 4 << 20

	serverConfigPath = minioConfigPrefix + SlashSeparator + minioConfigFile
)

// bucketOfSettings returns the bucket to which a settings file belongs, or "".
func bucketOfSettings(name string) string {
	parts := strings.Split(name, SlashSeparator)
	if len(parts) == 3 && parts[0] == bucketMetaPrefix && (parts[2] == bucketMetadataFile || parts[2] == bucketCorsConfig) {
		return parts[1]
	}
	return ""
}

// isPermanentSettings says whether no request deletes the file, unless with its bucket.
func isPermanentSettings(name string) bool {
	return name == serverConfigPath || name == tierConfigPath || name == poolMetaName || name == getIAMFormatFilePath() ||
		path.Base(name) == bucketMetadataFile && bucketOfSettings(name) != ""
}

// isSettingsFile leaves out temporary credentials, which are many, and which a login replaces.
func isSettingsFile(bucket, name string) bool {
	return bucket == minioMetaBucket && (isPermanentSettings(name) || bucketOfSettings(name) != "" || name == rebalMetaName || name == getSRStateFilePath() ||
		strings.HasPrefix(name, minioConfigPrefix+"/repair/") ||
		strings.HasPrefix(name, iamConfigPrefix+SlashSeparator) && !strings.HasPrefix(name, iamConfigSTSPrefix))
}

// canonicalName undoes a habit of the heal of a new drive, which takes .minio.sys/config and
// .minio.sys/buckets for buckets. Under such a name a file looks temporary.
func canonicalName(bucket, name string) (string, string) {
	if top, folder, _ := strings.Cut(bucket, SlashSeparator); top == minioMetaBucket && (folder == minioConfigPrefix || folder == bucketMetaPrefix) {
		return minioMetaBucket, folder + SlashSeparator + name
	}
	return bucket, name
}

// withWholeCopy passes an upload through. Afterwards, record puts a settings file into its metadata.
func (er erasureObjects) withWholeCopy(bucket, name string, size int64, stored io.Reader) (_ io.Reader, record func(map[string]string)) {
	if er.setDriveCount == 1 || size <= 0 || size > wholeCopyLimit || !isSettingsFile(bucket, name) {
		return stored, func(map[string]string) {}
	}
	var content bytes.Buffer
	return io.TeeReader(stored, &content), func(metadata map[string]string) {
		metadata[wholeCopyKey] = base64.StdEncoding.EncodeToString(s2.Encode(nil, content.Bytes()))
	}
}

// wholeCopy returns the stored bytes of a settings file, or nil. The checksum of xl.meta covers them.
func wholeCopy(fi FileInfo) []byte {
	packed, _ := base64.StdEncoding.DecodeString(fi.Metadata[wholeCopyKey])
	content, err := s2.Decode(nil, packed)
	if err != nil || int64(len(content)) != fi.Size {
		return nil
	}
	return content
}

func (c driveCopies) newest() (newest FileInfo) {
	for _, fi := range c.sound {
		if fi.ModTime.After(newest.ModTime) {
			newest = fi
		}
	}
	return newest
}

// settingsVerdict says what to do about a settings file that cannot be read. Later ones are worse.
type settingsVerdict int

const (
	settingsAsRead     settingsVerdict = iota // The file does not exist.
	settingsRestorable                        // The newest copy has every change that still exists. It is written back.
	settingsUsable                            // The newest copy serves, but must not outvote a silent drive.
	settingsUndecided                         // A silent drive decides.
	settingsLost                              // An operator decides.
	settingsOffline                           // Too few drives answer.
)

func (c driveCopies) judgeSettings(permanent bool) settingsVerdict {
	drives := c.drives()
	mayBeDeleted := !permanent && c.absent > 0 && !decides(len(c.sound), drives)
	usable := wholeCopy(c.newest()) != nil
	switch {
	case decides(c.absent, drives) && !(permanent && usable):
		return settingsAsRead
	case !c.mostAnswer():
		return settingsOffline
	case (mayBeDeleted || !usable) && c.silent > 0:
		return settingsUndecided
	case mayBeDeleted || !usable:
		return settingsLost
	case c.silent > 0 && !decides(len(c.sound), drives):
		return settingsUsable
	}
	return settingsRestorable
}

// settingsWereDeleted says whether a drive has recorded the deletion of this copy, or of its bucket.
func (er erasureObjects) settingsWereDeleted(ctx context.Context, name string, fi FileInfo) bool {
	holders, lacking := er.readVersionCopies(ctx, minioMetaBucket, name, "").split(fi)
	deleted, err := deletedWithTree(ctx, holders, lacking, minioMetaBucket, name, fi)
	return deleted || err != nil || deletionWitnesses(ctx, er.getDisks(), writeIDOf(minioMetaBucket, name, fi)) > 0
}

// newerInOtherPool finds the successor of a copy whose deletion another build has not recorded.
func (er erasureObjects) newerInOtherPool(ctx context.Context, name string, fi FileInfo) bool {
	z, started := newObjectLayerFn().(*erasureServerPools)
	return started && bucketOfSettings(name) != "" && slices.ContainsFunc(z.setsOf(name), func(set *erasureObjects) bool {
		return set.poolIndex != er.poolIndex && set.readDriveCopies(ctx, minioMetaBucket, name, "").newest().ModTime.After(fi.ModTime) &&
			set.canReadSettings(ctx, name)
	})
}

func (er erasureObjects) inspectSettings(ctx context.Context, name string) (settingsVerdict, FileInfo) {
	copies := er.readDriveCopies(ctx, minioMetaBucket, name, "")
	verdict := copies.judgeSettings(isPermanentSettings(name))
	// A decommission deletes even permanent files, and a bucket can come back in another pool.
	if verdict != settingsAsRead && 2*copies.absent >= copies.drives() &&
		(er.settingsWereDeleted(ctx, name, copies.newest()) || er.newerInOtherPool(ctx, name, copies.newest())) {
		return settingsAsRead, FileInfo{}
	}
	// Starting nodes all write pool.bin, each to the drives that it sees. That is no loss.
	// A drive that was just formatted answers, but counts as offline for reads and writes of objects.
	offline := func(disk StorageAPI) bool { return disk == nil || !disk.IsOnline() }
	if verdict == settingsRestorable && name == poolMetaName && (copies.silent > 0 || slices.ContainsFunc(er.getDisks(), offline)) {
		verdict = settingsUsable
	}
	if bucket := bucketOfSettings(name); bucket != "" && verdict != settingsAsRead && verdict != settingsOffline {
		// A bucket's directories go before its settings do.
		holders := slices.DeleteFunc(er.getDisks(), func(disk StorageAPI) bool {
			if disk == nil {
				return true
			}
			_, err := disk.StatVol(ctx, bucket)
			return err != nil
		})
		if 2*len(holders) < copies.drives() {
			return settingsAsRead, FileInfo{}
		}
	}
	return verdict, copies.newest()
}

func (er erasureObjects) canReadSettings(ctx context.Context, name string) bool {
	fi, metas, disks, err := er.getObjectFileInfo(ctx, minioMetaBucket, name, ObjectOptions{}, true)
	return err == nil && (fi.Size == 0 || er.getObjectWithFileInfo(ctx, minioMetaBucket, name, 0, fi.Size, io.Discard, fi, metas, disks) == nil)
}

// allDrivesStream says whether shards can be read. They use other connections than the metadata, which
// can work earlier, for example when expired certificates have just been replaced.
func (er erasureObjects) allDrivesStream(ctx context.Context) bool {
	return !slices.ContainsFunc(er.getDisks(), func(disk StorageAPI) bool {
		if disk == nil {
			return true
		}
		stream, err := disk.ReadFileStream(ctx, minioMetaBucket, formatConfigFile, 0, 1)
		if err == nil {
			stream.Close()
		}
		return isSilence(err)
	})
}

// restoreSettings returns settingsRestorable if the file can be read now. The caller holds its lock.
func (er erasureObjects) restoreSettings(ctx context.Context, name string) (settingsVerdict, FileInfo) {
	verdict, newest := er.inspectSettings(ctx, name)
	if verdict == settingsLost {
		// Another build may have been interrupted in an overwrite.
		metas, errs := readAllFileInfo(ctx, er.getDisks(), "", minioMetaBucket, name, nullVersionID, true, true)
		if noCopyHasQuorum(metas, errs) && restoreReplaced(ctx, er.getDisks(), minioMetaBucket, name, metas) != nil {
			return settingsUndecided, newest
		}
	}
	switch {
	case verdict != settingsRestorable && verdict != settingsLost:
		return verdict, newest
	case er.canReadSettings(ctx, name):
		return settingsRestorable, newest
	case verdict == settingsLost && !er.allDrivesStream(ctx):
		return settingsUndecided, newest
	case verdict == settingsLost && er.canReadSettings(ctx, name): // The streams may have just come back.
		return settingsRestorable, newest
	case verdict == settingsLost:
		return er.inspectSettings(ctx, name) // A drive may have left during the read.
	}
	content, err := hash.NewReader(ctx, bytes.NewReader(wholeCopy(newest)), newest.Size, "", "", newest.Size)
	if err == nil {
		metadata := maps.Clone(newest.Metadata)
		delete(metadata, ReservedMetadataPrefixLower+"inline-data")
		_, err = er.putObject(ctx, minioMetaBucket, name, NewPutObjReader(content), ObjectOptions{
			NoLock: true, MaxParity: true, UserDefined: metadata, PreserveETag: metadata["etag"], MTime: newest.ModTime.Add(time.Nanosecond),
		})
	}
	if err != nil {
		return settingsUsable, newest // The drives may be full.
	}
	healingLogEvent(ctx, "too few drives had the settings file %s: restored it from the copy of %s", name, newest.ModTime.Format(time.RFC3339))
	return settingsRestorable, newest
}

// healSettings runs before the heal of a file, under its lock. An error keeps the heal from taking
// lost settings for remains: without them, the defaults would apply unnoticed.
func (er erasureObjects) healSettings(ctx context.Context, bucket, name string, dryRun bool) error {
	if !isSettingsFile(bucket, name) {
		return nil
	}
	look := er.restoreSettings
	if dryRun {
		look = er.inspectSettings
	}
	if verdict, _ := look(ctx, name); verdict == settingsAsRead || er.canReadSettings(ctx, name) {
		return nil
	}
	return errErasureReadQuorum
}

func setsOfSettings(store objectIO, name string) (sets []*erasureObjects) {
	switch store := store.(type) {
	case *erasureSets:
		sets = append(sets, store.getHashedSet(name))
	case *erasureServerPools:
		for _, pool := range store.serverPools {
			sets = append(sets, pool.getHashedSet(name))
		}
	}
	return sets
}

func (er erasureObjects) rescueSettings(ctx context.Context, name string, locked bool) (settingsVerdict, FileInfo) {
	verdict, newest := er.inspectSettings(ctx, name)
	if verdict != settingsRestorable && verdict != settingsLost {
		return verdict, newest
	}
	if !locked {
		lock := er.NewNSLock(minioMetaBucket, name)
		held, err := lock.GetLock(ctx, briefLockTimeout())
		if err != nil {
			return settingsOffline, newest
		}
		defer lock.Unlock(held)
		ctx = held.Context()
	}
	return er.restoreSettings(ctx, name)
}

func readWholeCopy(name string, fi FileInfo) ([]byte, ObjectInfo, error) {
	info := fi.ToObjectInfo(minioMetaBucket, name, false)
	open, _, _, err := NewGetObjectReader(nil, info, ObjectOptions{}, http.Header{})
	if err != nil {
		return nil, info, err
	}
	reader, err := open(bytes.NewReader(wholeCopy(fi)), http.Header{})
	if err != nil {
		return nil, info, err
	}
	defer reader.Close()
	content, err := io.ReadAll(reader)
	return content, info, err
}

// denyEverything stands in for a policy whose Deny statements are unknown.
const denyEverything = `{"Version":"2012-10-17","Statement":[{"Effect":"Deny","Action":["s3:*"],"Resource":["arn:aws:s3:::*"]},{"Effect":"Deny","Action":["admin:*"]},{"Effect":"Deny","Action":["kms:*"]}]}`

// loadPoolMeta reads pool.bin from the first pool that has not lost it. It is saved in all of them.
func (z *erasureServerPools) loadPoolMeta(ctx context.Context, meta *poolMeta) error {
	for _, pool := range z.serverPools {
		if err := meta.load(ctx, pool, z.serverPools); err != nil || len(meta.Pools) > 0 {
			if err == nil && pool != z.serverPools[0] {
				err = replaceLostPoolMeta(ctx, pool, z.serverPools[0])
			}
			return err
		}
		// Another node may have just replaced the lost file.
		if verdict, _ := pool.getHashedSet(poolMetaName).inspectSettings(ctx, poolMetaName); verdict == settingsAsRead {
			break
		}
	}
	return nil
}

// replaceLostPoolMeta copies pool.bin, unless another node has saved it meanwhile.
func replaceLostPoolMeta(ctx context.Context, from, to *erasureSets) error {
	content, err := readConfig(ctx, from, poolMetaName)
	if err != nil {
		return err
	}
	set := to.getHashedSet(poolMetaName)
	lock := set.NewNSLock(minioMetaBucket, poolMetaName)
	held, err := lock.GetLock(ctx, globalOperationTimeout)
	if err != nil {
		return err
	}
	defer lock.Unlock(held)
	if set.canReadSettings(held.Context(), poolMetaName) {
		return nil
	}
	return saveConfigWithOpts(held.Context(), to, poolMetaName, content, ObjectOptions{NoLock: true, MaxParity: true})
}

// accountsLoadKey marks the context of a load of all accounts. Its value says whether the load
// accepts undecided files. An export does not.
type accountsLoadKey struct{}

// readConfigWithMetadata reads one of the server's own files, and restores it if that is needed and safe.
func readConfigWithMetadata(ctx context.Context, store objectIO, name string, opts ObjectOptions) ([]byte, ObjectInfo, error) {
	content, info, err := readStoredConfig(ctx, store, name, opts)
	if err == nil || ctx.Err() != nil || !isSettingsFile(minioMetaBucket, name) || errors.As(err, &OperationTimedOut{}) ||
		err == errConfigNotFound && !isPermanentSettings(name) {
		return content, info, err
	}
	var worst settingsVerdict
	var newest FileInfo
	for _, set := range setsOfSettings(store, name) {
		verdict, found := set.rescueSettings(ctx, name, opts.NoLock)
		if worst = max(worst, verdict); verdict != settingsAsRead && found.ModTime.After(newest.ModTime) {
			newest = found
		}
	}
	acceptsUndecided, loading := ctx.Value(accountsLoadKey{}).(bool)
	switch {
	case worst == settingsAsRead && isErrReadQuorum(err) && strings.HasPrefix(name, iamConfigPrefix):
		return nil, info, errConfigNotFound // A drive has recorded the deletion.
	case worst == settingsAsRead || worst == settingsOffline && err != errConfigNotFound:
		return content, info, err
	case worst == settingsRestorable:
		return readStoredConfig(ctx, store, name, opts)
	case worst == settingsUsable && wholeCopy(newest) != nil:
		return readWholeCopy(name, newest)
	case worst == settingsLost && strings.HasPrefix(name, iamConfigPoliciesPrefix):
		storageLogOnceIf(ctx, fmt.Errorf("the policy %s cannot be read, and denies everything meanwhile", name), name)
		suspectSettings.Store(name, nil)
		return nil, info, errRecordUnreadable
	case worst == settingsUndecided && name == getIAMFormatFilePath():
		return nil, info, errConfigNotFound
	case worst == settingsUndecided && acceptsUndecided:
		// The first read may only have lost a drive half-way.
		if content, info, err = readStoredConfig(ctx, store, name, opts); err == nil || err == errConfigNotFound {
			return content, info, err
		}
		if wholeCopy(newest) != nil {
			content, _, _ = readWholeCopy(name, newest)
		}
		return content, info, errRecordUndecided
	case worst == settingsLost && (name == poolMetaName || name == rebalMetaName || name == getIAMFormatFilePath()):
		storageLogOnceIf(ctx, fmt.Errorf("the settings file %s is lost and starts empty: check the state of any decommission or rebalance", name), name)
		return nil, info, errConfigNotFound
	case worst == settingsLost:
		storageLogOnceIf(ctx, fmt.Errorf("the settings file %s is lost: no drive has a usable copy", name), name)
		suspectSettings.Store(name, nil)
		if loading {
			return nil, info, errRecordUnreadable
		}
	}
	return nil, info, toObjectErr(errErasureReadQuorum, minioMetaBucket, name)
}
