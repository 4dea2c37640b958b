// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"archive/tar"
	"context"
	"errors"
	"net/http"
	"net/url"
	"os"
	"strings"

	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/mux"
)

// "/a" is stored as "a". slashKey notes which of them the client wrote. Replicas and the objects of other builds have no note.
const (
	slashKey     = ReservedMetadataPrefixLower + "slash"
	withSlash    = "1"
	withoutSlash = "0"
)

var errReplacesOtherKey = errors.New("a key with a leading slash is stored without it, and would replace this object: " +
	"remove the slash, or choose another key")

// requestedKey is the key of a request's path, with its leading slashes.
func requestedKey(r *http.Request) string {
	key, _ := url.PathUnescape(mux.Vars(r)["object"])
	return key
}

// memberKey begins like the key that an archive's member was meant to get.
func memberKey(r *http.Request, member os.FileInfo) string {
	key := r.Header.Get(xhttp.MinIOSnowballPrefix)
	if header, ok := member.Sys().(*tar.Header); ok {
		key += header.Name
	}
	return key
}

// noteSlash records in meta whether the client's key has a leading slash.
func (opts *ObjectOptions) noteSlash(meta map[string]string, key string) {
	switch {
	case opts.ReplicationRequest || opts.VersionID != "":
		delete(meta, slashKey)
	case strings.HasPrefix(key, SlashSeparator):
		meta[slashKey], opts.LeadingSlash = withSlash, true
	default:
		meta[slashKey] = withoutSlash
	}
}

// noteSlashOfCopy keeps the note of an object that is copied onto itself, as tools do with the listed key.
func (opts *ObjectOptions) noteSlashOfCopy(meta map[string]string, key string, source ObjectInfo, ontoItself bool) {
	note, noted := source.UserDefined[slashKey]
	if opts.noteSlash(meta, key); ontoItself && !opts.LeadingSlash {
		if delete(meta, slashKey); noted {
			meta[slashKey] = note
		}
	}
}

// checkSlash fails if a write of "/a" would replace an object that was written as "a". It takes no lock.
func checkSlash(ctx context.Context, bucket, object string, leadingSlash bool) error {
	if !leadingSlash {
		return nil
	}
	key := decodeDirObject(object)
	stored, err := newObjectLayerFn().GetObjectInfo(ctx, bucket, key, ObjectOptions{NoLock: true})
	switch {
	case isErrObjectNotFound(err) || isErrVersionNotFound(err):
		return nil
	case err == nil && stored.UserDefined[slashKey] == withoutSlash && !hasExpired(stored):
		return InvalidArgument{Bucket: bucket, Object: key, Err: errReplacesOtherKey}
	}
	return err
}
