// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
)

// uploadIndex knows the "bucket/key" that each upload directory of a drive is the hash of. It only narrows a walk,
// so an entry too many costs a read, and changes no result.
type uploadIndex struct {
	root string

	loading sync.Mutex
	loaded  atomic.Bool

	mu     sync.Mutex
	byHash map[string]string
	sorted []uploadDirectory
}

// uploadDirectory has no name if its uploads are damaged, or come from an unpatched server.
type uploadDirectory struct{ name, hash string }

func compareUploadDirectories(a, b uploadDirectory) int {
	return cmp.Or(cmp.Compare(a.name, b.name), cmp.Compare(a.hash, b.hash))
}

// uploadIndexes is by the drive's path, because a drive that reconnects gets a second xlStorage.
var uploadIndexes sync.Map

func (s *xlStorage) uploads() *uploadIndex {
	index, known := uploadIndexes.Load(s.drivePath)
	if !known {
		index, _ = uploadIndexes.LoadOrStore(s.drivePath, &uploadIndex{root: pathJoin(s.drivePath, minioMetaMultipartBucket), byHash: map[string]string{}})
	}
	return index.(*uploadIndex)
}

// remove needs x.mu.
func (x *uploadIndex) remove(hash string) {
	if at, found := slices.BinarySearchFunc(x.sorted, uploadDirectory{x.byHash[hash], hash}, compareUploadDirectories); found {
		x.sorted = slices.Delete(x.sorted, at, at+1)
	}
	delete(x.byHash, hash)
}

// add is called after the directory is made. A directory keeps its name.
func (x *uploadIndex) add(hash, name string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if known, ok := x.byHash[hash]; ok && (name == "" || name == known) {
		return
	}
	x.remove(hash)
	directory := uploadDirectory{name, hash}
	at, _ := slices.BinarySearchFunc(x.sorted, directory, compareUploadDirectories)
	x.sorted, x.byHash[hash] = slices.Insert(x.sorted, at, directory), name
}

// dropIfGone looks at the drive under the mutex, so that it cannot undo the add of a new upload.
func (x *uploadIndex) dropIfGone(hash string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if _, known := x.byHash[hash]; known && osIsNotExist(Access(pathJoin(x.root, hash))) {
		x.remove(hash)
	}
}

func (x *uploadIndex) hasName(hash string) bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.byHash[hash] != ""
}

// matching returns the directories whose name has the prefix or is unknown, as ListDir would.
func (x *uploadIndex) matching(prefix string) (entries []string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	unnamed := 0
	for ; unnamed < len(x.sorted) && x.sorted[unnamed].name == ""; unnamed++ {
		entries = append(entries, x.sorted[unnamed].hash+SlashSeparator)
	}
	named := x.sorted[unnamed:]
	at, _ := slices.BinarySearchFunc(named, uploadDirectory{name: prefix}, compareUploadDirectories)
	for ; at < len(named) && strings.HasPrefix(named[at].name, prefix); at++ {
		entries = append(entries, named[at].hash+SlashSeparator)
	}
	return entries
}

// indexUpload follows each write of metadata. No listing shows an upload that copies a version, and it may have no name.
func (s *xlStorage) indexUpload(volume, path string, upload FileInfo) {
	if name := upload.Metadata[uploadNameKey]; volume == minioMetaMultipartBucket && (name != "" || !copiesVersion(upload)) {
		hash, _, _ := strings.Cut(path, SlashSeparator)
		s.uploads().add(hash, name)
	}
}

// unindexUpload follows each removal.
func (s *xlStorage) unindexUpload(volume, path string) {
	if volume == minioMetaMultipartBucket {
		hash, _, _ := strings.Cut(path, SlashSeparator)
		s.uploads().dropIfGone(hash)
	}
}

// dropExpiredUploads follows the cleanup of stale uploads, which removes their directories by itself.
func dropExpiredUploads(drivePath string) {
	if stored, known := uploadIndexes.Load(drivePath); known {
		index := stored.(*uploadIndex)
		for _, entry := range index.matching("") {
			index.dropIfGone(strings.TrimSuffix(entry, SlashSeparator))
		}
	}
}

// loadUploads reads the uploads that the drive had when it was connected. After an error, the next call continues.
func (s *xlStorage) loadUploads(ctx context.Context) (err error) {
	index := s.uploads()
	index.loading.Lock()
	defer index.loading.Unlock()
	if index.loaded.Swap(true) {
		return nil
	}
	defer func() {
		if err != nil {
			index.loaded.Store(false)
		}
	}()
	entries, err := s.ListDir(ctx, "", minioMetaMultipartBucket, "", -1)
	for _, entry := range entries {
		hash, isDir := strings.CutSuffix(entry, SlashSeparator)
		if !isDir || index.hasName(hash) {
			continue
		}
		ids, err := s.ListDir(ctx, "", minioMetaMultipartBucket, hash, -1)
		if err != nil {
			index.add(hash, "")
		}
		for _, id := range ids {
			if upload, err := s.ReadVersion(ctx, "", minioMetaMultipartBucket, pathJoin(hash, id), "", ReadOptions{}); !isAbsence(err) {
				s.indexUpload(minioMetaMultipartBucket, hash, upload)
			}
			if index.hasName(hash) {
				break
			}
		}
		index.dropIfGone(hash)
		if contextCanceled(ctx) {
			return ctx.Err()
		}
		diskHealthCheckOK(ctx, nil)
	}
	return err
}

// listForWalk is ListDir, but takes the top directory of a walk for uploads from the index.
func (s *xlStorage) listForWalk(ctx context.Context, opts WalkDirOptions, directory string) ([]string, error) {
	if opts.UploadPrefix == "" || directory != opts.BaseDir {
		return s.ListDir(ctx, "", opts.Bucket, directory, -1)
	}
	return s.uploads().matching(opts.UploadPrefix), nil
}
