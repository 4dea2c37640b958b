// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/textproto"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/minio/internal/bucket/replication"
	"github.com/minio/minio/internal/crypto"
	"github.com/minio/minio/internal/hash"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/sio"
)

// stageData reads a version from one place. Unless that fails, it sets the functions of staged.
func (job *retrieval) stageData(ctx context.Context, key string, staged *stagedVersion, place versionSource) error {
	first, err := place.get(ctx, key, staged.From, piece{part: min(staged.Parts, 1)})
	if err != nil {
		return err
	}
	defer first.body.Close()
	_, own := place.(ownVersions)
	write, opts, err := job.describe(ctx, key, staged, first, own)
	if err != nil {
		return err
	}
	if staged.Parts > 0 {
		return job.stageParts(ctx, key, staged, place, first, write, opts)
	}
	plain, err := first.reader(ctx, nil)
	if err != nil {
		return err
	}
	if plain.ActualSize() != staged.Size {
		return fmt.Errorf("it has %d bytes, and was listed with %d", plain.ActualSize(), staged.Size)
	}
	if kind, value := first.checksum(); kind.IsSet() {
		opts.WantChecksum = hash.NewChecksumWithType(kind.Base(), value)
		if err = plain.AddNonTrailingChecksum(opts.WantChecksum, false); err != nil {
			return err
		}
	}
	if write.key != nil {
		opts.EncryptFn = metadataEncrypter(*write.key)
	}
	data, release, err := write.reader(ctx, plain, 0, &opts)
	if err != nil {
		return err
	}
	defer release()
	staged.commit, staged.discard, err = stagePut(ctx, job.z, job.Bucket, key, data, opts)
	return err
}

// describe returns how the version is to be stored: with its own metadata, tags and locks, and the bucket's rules for an upload.
func (job *retrieval) describe(ctx context.Context, key string, staged *stagedVersion, got download, own bool) (write pulledWrite, opts ObjectOptions, err error) {
	meta, err := extractMetadata(ctx, textproto.MIMEHeader(got.header))
	if err != nil {
		return write, opts, err
	}
	delete(meta, xhttp.AmzBucketReplicationStatus)
	tagCount, _ := strconv.Atoi(got.header.Get(xhttp.AmzTagCount))
	source := minio.ObjectInfo{Size: staged.Size, ContentType: meta["content-type"], UserTagCount: tagCount}
	if err = job.takeLocks(meta, staged, got.header); err != nil {
		return write, opts, err
	}
	opts = ObjectOptions{
		VersionID: staged.ID, Versioned: staged.ID != nullVersionID, MTime: staged.Time, NoLock: true,
		PreserveETag: canonicalizeETag(got.header.Get(xhttp.ETag)), UserDefined: meta,
	}
	if staged.damaged.Name != "" { // Its metadata is sound, and may be newer than the replica's.
		maps.DeleteFunc(meta, func(name, _ string) bool { return changesLater(name) })
		for name, value := range metadataToMove(staged.damaged) {
			if changesLater(name) {
				meta[name] = value
			}
		}
		opts.MTime, source.UserTagCount = staged.damaged.ModTime, 0
	}
	encryption := http.Header{}
	if got.sealed() {
		if staged.Parts > 0 {
			meta[crypto.MetaMultipart] = ""
		}
		encryption.Set(xhttp.AmzServerSideEncryptionCustomerAlgorithm, xhttp.AmzEncryptionAES)
	} else if meta[xhttp.AmzServerSideEncryption] = got.header.Get(xhttp.AmzServerSideEncryption); own {
		// A replica's keys are those of its site.
		for _, name := range []string{xhttp.AmzServerSideEncryption, xhttp.AmzServerSideEncryptionKmsID, xhttp.AmzServerSideEncryptionKmsContext} {
			if value := got.header.Get(name); value != "" {
				encryption.Set(name, value)
			}
		}
	}
	if write, err = beginPull(ctx, job.Bucket, key, source, pullRules{encryption, !staged.Time.IsZero(), staged.Parts > 0}, &opts); err != nil {
		return write, opts, err
	}
	job.planReplication(ctx, key, staged, opts)
	return write, opts, job.allowsVersion(key, encryption, opts)
}

// changesLater says whether this metadata can change after the upload: tags, locks, their times, and the replication status.
func changesLater(name string) bool {
	internal, is := strings.CutPrefix(strings.ToLower(name), ReservedMetadataPrefixLower)
	return name == xhttp.AmzObjectTagging || name == xhttp.AmzBucketReplicationStatus || stringsHasPrefixFold(name, "x-amz-object-lock-") ||
		is && (strings.HasPrefix(internal, "replica") || strings.HasSuffix(internal, "-timestamp"))
}

// takeLocks fails unless the version keeps its locks. A new version drops those that have ended.
func (job *retrieval) takeLocks(meta map[string]string, staged *stagedVersion, header http.Header) error {
	for _, name := range []string{xhttp.AmzObjectLockMode, xhttp.AmzObjectLockRetainUntilDate, xhttp.AmzObjectLockLegalHold} {
		if value := header.Get(name); value != "" {
			meta[strings.ToLower(name)] = value
		}
	}
	retention, hold := objectlock.GetObjectRetentionMeta(meta), objectlock.GetObjectLegalHoldMeta(meta).Status
	if staged.Retained && !retention.Mode.Valid() || staged.Held && !hold.Valid() {
		return errors.New("the replica does not show its lock: that account needs s3:GetObjectRetention and s3:GetObjectLegalHold")
	}
	retained := retention.RetainUntilDate.After(UTCNow())
	if lock, err := globalBucketObjectLockSys.Get(job.Bucket); err != nil {
		return err
	} else if !lock.LockEnabled && (retained || hold == objectlock.LegalHoldOn) {
		return errors.New("it is locked, but the bucket has no object lock")
	}
	if staged.Time.IsZero() && !retained {
		delete(meta, strings.ToLower(xhttp.AmzObjectLockMode))
		delete(meta, strings.ToLower(xhttp.AmzObjectLockRetainUntilDate))
	}
	return nil
}

// replicationStatus says which targets have the version, and whether any has yet to get it.
func (job *retrieval) replicationStatus(staged *stagedVersion, targets ReplicateDecision) (status string, pending bool) {
	status = targets.PendingStatus()
	for arn := range targets.targetsMap {
		target := globalBucketTargetSys.GetRemoteTargetClient(job.Bucket, arn)
		if target != nil && staged.ID == staged.From && slices.ContainsFunc(staged.Replicas, func(i int) bool { return job.Replicas[i].is(target) }) {
			status = strings.Replace(status, arn+"="+replication.Pending.String(), arn+"="+replication.Completed.String(), 1)
		}
	}
	return status, strings.Contains(status, "="+replication.Pending.String())
}

func (job *retrieval) planReplication(ctx context.Context, key string, staged *stagedVersion, opts ObjectOptions) {
	meta := opts.UserDefined
	targets := mustReplicate(ctx, job.Bucket, key, getMustReplicateOptions(meta, "", "", replication.ObjectReplicationType, opts))
	if !targets.ReplicateAny() || staged.damaged.Name != "" {
		return
	}
	status, pending := job.replicationStatus(staged, targets)
	meta[ReservedMetadataPrefixLower+ReplicationTimestamp] = UTCNow().Format(time.RFC3339Nano)
	meta[ReservedMetadataPrefixLower+ReplicationStatus] = status
	if !pending {
		meta[xhttp.AmzBucketReplicationStatus] = replication.Completed.String()
		return
	}
	staged.replicate = func(ctx context.Context, written ObjectInfo) {
		scheduleReplication(ctx, written, job.z, targets, replication.ObjectReplicationType)
	}
}

// stageParts keeps the parts' sizes. After a gap in their numbers, which an older replica cannot show, it divides the rest evenly.
func (job *retrieval) stageParts(ctx context.Context, key string, staged *stagedVersion, place versionSource, first download, write pulledWrite, opts ObjectOptions) (err error) {
	kind, _ := first.checksum()
	if kind.IsSet() {
		opts.WantChecksum = &hash.Checksum{Type: kind | hash.ChecksumMultipart | hash.ChecksumIncludesMultipart}
	}
	eTag, stamp := opts.PreserveETag, opts.MTime
	opts.PreserveETag, opts.MTime = "", time.Time{}
	upload, err := job.z.NewMultipartUpload(ctx, job.Bucket, key, opts)
	if err != nil {
		return err
	}
	committed := false
	discard := func() {
		if !committed {
			batchLogIf(ctx, job.z.AbortMultipartUpload(context.WithoutCancel(ctx), job.Bucket, key, upload.UploadID, ObjectOptions{}))
		}
	}

	var parts []CompletePart
	got, offset, even := first, int64(0), int64(0)
	for {
		part, err := job.putPart(ctx, key, upload.UploadID, len(parts)+1, got, write, kind)
		if err == nil && (offset+part.ActualSize > staged.Size || part.ActualSize == 0 && staged.Size > 0) {
			err = IncompleteBody{Bucket: job.Bucket, Object: key}
		}
		parts = append(parts, CompletePart{
			PartNumber: part.PartNumber, ETag: part.ETag, ChecksumCRC32: part.ChecksumCRC32, ChecksumCRC32C: part.ChecksumCRC32C,
			ChecksumSHA1: part.ChecksumSHA1, ChecksumSHA256: part.ChecksumSHA256, ChecksumCRC64NVME: part.ChecksumCRC64NVME,
		})
		offset += part.ActualSize
		rest := staged.Size - offset
		if err == nil && rest == 0 {
			break
		}
		if err == nil && even == 0 {
			if got, err = place.get(ctx, key, staged.From, piece{part: len(parts) + 1}); errors.Is(err, errNoSuchPart) {
				even, err = max(globalMinPartSize, ceilFrac(rest, int64(max(1, staged.Parts-len(parts))))), nil
			}
		}
		if err == nil && even > 0 {
			got, err = place.get(ctx, key, staged.From, piece{span: &HTTPRangeSpec{Start: offset, End: offset + min(rest, even) - 1}})
		}
		if err != nil {
			discard()
			return err
		}
	}
	staged.discard = discard
	staged.commit = func(held context.Context) (ObjectInfo, error) {
		written, err := job.z.CompleteMultipartUpload(held, job.Bucket, key, upload.UploadID, parts, ObjectOptions{
			Versioned: opts.Versioned, MTime: stamp, NoLock: true, UserDefined: map[string]string{"etag": eTag},
		})
		committed = err == nil
		return written, err
	}
	return nil
}

func (job *retrieval) putPart(ctx context.Context, key, uploadID string, number int, got download, write pulledWrite, kind hash.ChecksumType) (PartInfo, error) {
	defer got.body.Close()
	if got.sealed() { // The key of a part depends on its number.
		number, _ = strconv.Atoi(got.header.Get(ciphertextHeader))
	}
	computed := newComputedChecksum(kind)
	plain, err := got.reader(ctx, computed)
	if err != nil {
		return PartInfo{}, err
	}
	var opts ObjectOptions
	data, release, err := write.reader(ctx, plain, number, &opts)
	if err != nil {
		return PartInfo{}, err
	}
	defer release()
	data.computed = computed
	part, err := job.z.PutObjectPart(ctx, job.Bucket, key, uploadID, number, data, opts)
	if err == nil {
		part.ETag, part.ActualSize = write.partETag(part.ETag), plain.ActualSize()
	}
	return part, err
}

// download is the response to the GET of a version, or of a piece of it.
type download struct {
	body   io.ReadCloser
	header http.Header
}

func (d download) sealed() bool { return d.header.Get(ciphertextHeader) != "" }

func (d download) reader(ctx context.Context, computed *computedChecksum) (*hash.Reader, error) {
	size, err := strconv.ParseInt(d.header.Get(xhttp.ContentLength), 10, 64)
	actual := uint64(size)
	if err == nil && d.sealed() {
		actual, err = sio.DecryptedSize(actual)
	}
	if err != nil {
		return nil, err
	}
	return hash.NewReader(ctx, computed.tee(d.body), size, "", "", int64(actual))
}

func (d download) checksum() (hash.ChecksumType, string) {
	for _, kind := range hash.BaseChecksumTypes {
		if value := d.header.Get(kind.Key()); value != "" {
			if whole := d.header.Get(xhttp.AmzChecksumType); kind.CanMerge() {
				kind = hash.NewChecksumType(kind.String(), whole)
			}
			return kind, value
		}
	}
	return hash.ChecksumNone, ""
}
