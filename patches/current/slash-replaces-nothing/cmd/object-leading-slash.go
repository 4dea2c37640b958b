// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"archive/tar"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strings"

	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/mux"
)

// keySpelling tells apart "a", "/a" and "//a", which are all stored and listed as "a". It is the client's key if
// that has a leading slash, or else one of the constants.
type keySpelling string

const (
	anySpelling  keySpelling = ""  // Replicas, pulled objects, those of unpatched servers, and requests for a listed key.
	withoutSlash keySpelling = "0" // The key as it is stored.
	someSlash    keySpelling = "1" // The note of 2.0.0 for each key with a leading slash.
)

// slashKey notes in a version's metadata how its key was written.
const slashKey = ReservedMetadataPrefixLower + "slash"

func spellingOf(key string) keySpelling {
	if strings.HasPrefix(key, SlashSeparator) {
		return keySpelling(key)
	}
	return withoutSlash
}

// spellingOfChange is for deletes and changes of metadata. Without a slash, they mean the listed object.
func spellingOfChange(key string) keySpelling {
	if spelling := spellingOf(key); spelling.hasSlash() {
		return spelling
	}
	return anySpelling
}

func notedSpelling(meta map[string]string) keySpelling { return keySpelling(meta[slashKey]) }

func (s keySpelling) hasSlash() bool { return s != anySpelling && s != withoutSlash }

func (s keySpelling) noteIn(meta map[string]string) {
	if delete(meta, slashKey); s != anySpelling {
		meta[slashKey] = string(s)
	}
}

// differs is true only if the two are known to be different keys.
func (s keySpelling) differs(other keySpelling) bool {
	if s == someSlash || other == someSlash {
		return s == withoutSlash || other == withoutSlash
	}
	return s != other && s != anySpelling && other != anySpelling
}

// check fails if the stored version was written under another key.
func (s keySpelling) check(stored ObjectInfo) error {
	noted := notedSpelling(stored.UserDefined)
	if !s.differs(noted) || stored.DeleteMarker || hasExpired(stored) {
		return nil
	}
	key := decodeDirObject(stored.Name)
	wayOut := fmt.Sprintf("use the key %q, or first delete %q", noted, key)
	switch noted {
	case withoutSlash:
		wayOut = "remove the slash"
	case someSlash:
		wayOut = fmt.Sprintf("add the slash, or first delete %q", key)
	}
	return InvalidArgument{Bucket: stored.Bucket, Object: key, Err: fmt.Errorf(
		"keys that differ only in a leading slash are one object, and this one was written under another key. If you mean it, %s", wayOut)}
}

// checkStored reads a version for check. The caller holds the key's lock.
func (s keySpelling) checkStored(ctx context.Context, bucket, object, versionID string) error {
	if s == anySpelling {
		return nil
	}
	stored, err := newObjectLayerFn().GetObjectInfo(ctx, bucket, decodeDirObject(object), ObjectOptions{VersionID: versionID, NoLock: true})
	switch {
	case isMissing(err) || isErrMethodNotAllowed(err):
		return nil
	case err != nil:
		return err
	}
	return s.check(stored)
}

// requestedKey is the key of a request's path, with its leading slashes.
func requestedKey(r *http.Request) string {
	key, _ := url.PathUnescape(mux.Vars(r)["object"])
	return key
}

// checkCopyBetweenSpellings fails for a copy from "a" to "/a" and the like. In a move, the delete that follows
// would remove the only object.
func checkCopyBetweenSpellings(r *http.Request, sourceBucket, source, versionID string) error {
	target := requestedKey(r)
	if versionID != "" || sourceBucket != mux.Vars(r)["bucket"] || source == target || trimLeadingSlash(source) != trimLeadingSlash(target) {
		return nil
	}
	return InvalidArgument{Bucket: sourceBucket, Object: trimLeadingSlash(target), Err: fmt.Errorf(
		"%q and %q are one object, so a move would delete it: go through a third key", source, target)}
}

// memberKey is the key that an archive's member was meant to get. Its name is a path, so "./a" means "a".
func memberKey(r *http.Request, member os.FileInfo, object string) string {
	path := r.Header.Get(xhttp.MinIOSnowballPrefix)
	if header, ok := member.Sys().(*tar.Header); ok {
		path += header.Name
	}
	if strings.HasPrefix(path, SlashSeparator) {
		return SlashSeparator + object
	}
	return object
}

// noteSlash records in meta how the client has written its key, and has the write checked against that.
func (opts *ObjectOptions) noteSlash(meta map[string]string, key string) {
	opts.Spelling = spellingOf(key)
	opts.Spelling.noteIn(meta)
	if opts.ReplicationRequest || opts.VersionID != "" && opts.VersionID != nullVersionID {
		// The key comes from a listing. With versioning, the replica replaces no other version.
		if anySpelling.noteIn(meta); opts.Versioned || opts.VersionSuspended {
			opts.Spelling = anySpelling
		}
	}
}

// noteSlashOfCopy keeps the note of an object that a tool copies onto itself with the listed key.
func (opts *ObjectOptions) noteSlashOfCopy(meta map[string]string, key, sourceKey string, source ObjectInfo, ontoItself bool) {
	noted := notedSpelling(source.UserDefined)
	if opts.noteSlash(meta, key); ontoItself && !spellingOf(key).hasSlash() && !spellingOf(sourceKey).hasSlash() {
		noted.noteIn(meta)
		opts.Spelling = anySpelling
	}
}

// noteSourceOfPart marks a part that is copied from the upload's own key. The map of checksums is not part of the object.
func (opts ObjectOptions) noteSourceOfPart(part *ObjectPartInfo) {
	if opts.CopiesItself != nil {
		if part.Checksums == nil {
			part.Checksums = map[string]string{}
		}
		part.Checksums[slashKey] = string(*opts.CopiesItself)
	}
}

// spellingOfUpload returns what a completion is checked against. A copy onto itself keeps the note, as in
// noteSlashOfCopy. So does a move or a restore, whose upload has no name.
func spellingOfUpload(meta map[string]string, parts []ObjectPartInfo) keySpelling {
	spelling := notedSpelling(meta)
	if meta[uploadNameKey] == "" {
		return anySpelling
	}
	for _, part := range parts {
		if source, ok := part.Checksums[slashKey]; ok && spelling == withoutSlash {
			keySpelling(source).noteIn(meta)
			return anySpelling
		}
	}
	return spelling
}
