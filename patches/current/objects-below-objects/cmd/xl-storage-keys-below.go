// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"context"
	"io"
	"os"
	"path"
	"slices"
	"syscall"

	"github.com/google/uuid"
	xioutil "github.com/minio/minio/internal/ioutil"
	"golang.org/x/sys/unix"
)

// atWorkingDir stands in for an open directory where a path is complete.
const atWorkingDir = unix.AT_FDCWD

// dataDirSet holds the data directories that an object's versions name, sorted.
type dataDirSet []uuid.UUID

// What precedes a data directory's id in xl.meta: the field's name, and the header of 16 bytes.
var dataDirField = []byte("\xa4DDir\xc4\x10")

func compareUUIDs(a, b uuid.UUID) int {
	return bytes.Compare(a[:], b[:])
}

// dataDirsOf searches xl.meta, which is much cheaper than decoding it. The set only saves looking into
// these directories, so it need not be complete.
func dataDirsOf(metadata []byte) (dirs dataDirSet) {
	for {
		_, rest, found := bytes.Cut(metadata, dataDirField)
		if !found || len(rest) < len(uuid.Nil) {
			slices.SortFunc(dirs, compareUUIDs)
			return dirs
		}
		dirs, metadata = append(dirs, uuid.UUID(rest)), rest
	}
}

// isKeyDir tells a subdirectory that belongs to other keys from a data directory, current or left over.
// Its path is relative to the open directory at.
func (dirs dataDirSet) isKeyDir(at int, dir string) bool {
	name := path.Base(dir)
	id, err := uuid.Parse(name)
	if err != nil && name != legacyDataDir {
		return true
	}
	if _, known := slices.BinarySearchFunc(dirs, id, compareUUIDs); known && id != uuid.Nil {
		return false
	}
	return holdsKeys(at, dir)
}

// foldersWithKeys drops the data directories from the scanner's list.
func (dirs dataDirSet) foldersWithKeys(root string, folders []cachedFolder) []cachedFolder {
	return slices.DeleteFunc(folders, func(folder cachedFolder) bool {
		return !dirs.isKeyDir(atWorkingDir, pathJoin(root, folder.name))
	})
}

// keyDir is what a walk finds in a directory.
type keyDir struct {
	metadata  []byte
	err       error // Of reading the metadata.
	keysBelow bool
	opened    bool // If not, err is about the directory.
}

// readKeyDirs reads the first of a directory's entries, at least one. They share one deadline and one path
// lookup, and need no os.File, unlike calls of readMetadata. That pays for reading their directories as well.
func readKeyDirs(ctx context.Context, parent string, entries []string, limit int) []keyDir {
	count := min(len(entries), 16)
	if limit > 0 {
		count = min(count, limit)
	}
	found, err := xioutil.WithDeadline(ctx, globalDriveConfig.GetMaxTimeout(), func(context.Context) ([]keyDir, error) {
		defer updateOSMetrics(osMetricOpenFileR, parent)(nil)
		fd, err := openAt(atWorkingDir, parent, syscall.O_DIRECTORY)
		if err != nil {
			return nil, err
		}
		defer syscall.Close(fd)
		found := make([]keyDir, count)
		for i := range found {
			found[i] = readKeyDir(fd, encodeDirObject(entries[i]))
		}
		return found, nil
	})
	if err != nil {
		return []keyDir{{err: err}}
	}
	return found
}

func readKeyDir(at int, dir string) (found keyDir) {
	fd, err := openAt(at, dir, syscall.O_DIRECTORY)
	if err != nil {
		return keyDir{err: err}
	}
	defer syscall.Close(fd)
	found.opened = true
	found.metadata, found.err = readMetadataAt(fd)
	dirs := dataDirsOf(found.metadata)
	found.keysBelow = anyDirEntry(fd, func(name string, isDir bool) bool {
		return isDir && dirs.isKeyDir(fd, name)
	})
	return found
}

func openAt(dir int, name string, flags int) (int, error) {
	flags |= readMode | syscall.O_CLOEXEC
	for {
		fd, err := unix.Openat(dir, name, flags, 0)
		switch {
		case err == nil:
			return fd, nil
		case err == syscall.EINTR:
		case err == syscall.EPERM && flags&unix.O_NOATIME != 0:
			flags &^= unix.O_NOATIME // Only the owner may ask for it.
		default:
			return -1, &os.PathError{Op: "open", Path: name, Err: err}
		}
	}
}

func readMetadataAt(dir int) ([]byte, error) {
	fd, err := openAt(dir, xlStorageFormatFile, 0)
	if err != nil {
		return nil, err
	}
	defer syscall.Close(fd)
	head := metaDataPoolGet()[:metaDataReadDefault]
	defer metaDataPoolPut(head)
	n, err := fdReader(fd).Read(head)
	if err != nil {
		return nil, err
	}
	// Mostly that was the whole file.
	stat := unix.Stat_t{Size: int64(n)}
	if n == len(head) {
		if err := unix.Fstat(fd, &stat); err != nil {
			return nil, err
		}
	}
	return readXLMetaNoData(io.MultiReader(bytes.NewReader(head[:n]), fdReader(fd)), stat.Size)
}

type fdReader int

func (fd fdReader) Read(buf []byte) (int, error) {
	for {
		switch n, err := syscall.Read(int(fd), buf); {
		case err == syscall.EINTR:
		case err != nil:
			return 0, err
		case n == 0 && len(buf) > 0:
			return 0, io.EOF
		default:
			return n, nil
		}
	}
}

// holdsKeys is false for a data directory, which has only parts and perhaps a backup of xl.meta.
func holdsKeys(at int, dir string) bool {
	fd, err := openAt(at, dir, syscall.O_DIRECTORY)
	if err != nil {
		return !osIsNotExist(err)
	}
	defer syscall.Close(fd)
	return anyDirEntry(fd, func(name string, isDir bool) bool {
		return isDir || name == xlStorageFormatFile || name == xlStorageFormatFileV1
	})
}

// anyDirEntry reports whether an entry matches, or may match because the directory is unreadable.
// Unlike readDirFn it reads little at a time, since the first entry of a large directory mostly decides.
func anyDirEntry(fd int, match func(name string, isDir bool) bool) bool {
	buf := metaDataPoolGet()
	defer metaDataPoolPut(buf)
	buf = buf[:metaDataReadDefault]
	for {
		// parseDirEnt may look at a whole dirent, so the end of the buffer stays free.
		n, err := syscall.ReadDirent(fd, buf[:len(buf)/2])
		if err == syscall.EINTR {
			continue
		}
		if n <= 0 {
			return err != nil && err != syscall.ENOENT
		}
		for rest := buf[:n]; len(rest) > 0; {
			consumed, entry, typ, err := parseDirEnt(rest)
			if err != nil {
				return true
			}
			rest = rest[consumed:]
			name := string(entry)
			if name == "" || name == "." || name == ".." {
				continue
			}
			isDir := typ == os.ModeDir
			if typ == unexpectedFileMode {
				// Some file systems do not tell the type.
				var stat unix.Stat_t
				isDir = unix.Fstatat(fd, name, &stat, unix.AT_SYMLINK_NOFOLLOW) == nil && stat.Mode&unix.S_IFMT == unix.S_IFDIR
			}
			if match(name, isDir) {
				return true
			}
		}
	}
}
