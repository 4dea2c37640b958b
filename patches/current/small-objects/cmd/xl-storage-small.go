// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"os"
	"path"
)

const (
	// The metadata of one version with the largest inline shard.
	smallMetadataSize = 136 << 10

	// From this size on, a new buffer for each upload makes the garbage collector a noticeable cost.
	smallestPooledBody = 64 << 10

	// With this parameter, ReadXL returns the whole file if that is small, with the mark as its first byte.
	storageRESTSmallData = "oracle1-small-data"
	// No metadata begins with it.
	smallDataMark = 0
)

// backUpMetadata keeps the content of current under a second name. A link needs no sync: the
// content is durable, and the journal has the link before the rename that replaces current.
func (s *xlStorage) backUpMetadata(ctx context.Context, volume, backup, current string, content []byte, skipParent string) error {
	name := pathJoin(s.drivePath, volume, backup)
	if mkdirAll(path.Dir(name), 0o777, skipParent) == nil && os.Link(current, name) == nil {
		return nil
	}
	// After a crash the name can be a link to current, which must not be truncated.
	Remove(name)
	return s.writeAll(ctx, volume, backup, content, true, skipParent)
}

// commitDirectory commits a new inline object by renaming its temporary directory, which holds only
// xl.meta. That saves creating one directory and removing another. It fails if the object's directory exists.
func commitDirectory(temporaryMeta, objectMeta, skipParent string) bool {
	from, to := path.Dir(temporaryMeta), path.Dir(objectMeta)
	return Rename(from, to) == nil || renameAll(from, to, skipParent) == nil
}
