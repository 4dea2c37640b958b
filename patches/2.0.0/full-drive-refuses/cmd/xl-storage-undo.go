// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"os"

	"github.com/google/uuid"
)

// undoDirectory names the place for the old xl.meta if a write replaces a delete marker, or a version that
// shares its data. Neither has a directory of its own. All drives choose the same name.
func undoDirectory(written FileInfo) string {
	return uuid.NewSHA1(uuid.Nil, []byte(written.DataDir)).String()
}

// replaceMeta writes an object's xl.meta. A full drive lends the half of its reserve that deletes do not need,
// so that a lock can be lifted there, and a refused change undone.
func (s *xlStorage) replaceMeta(ctx context.Context, volume, object string, buf []byte, sync bool) error {
	write := func() error { return s.writeAllMeta(ctx, volume, pathJoin(object, xlStorageFormatFile), buf, sync) }
	err := write()
	if !isNoSpace(err) || isMinioMetaBucketName(volume) {
		return err
	}
	r := reserveOf(s.drivePath)
	r.lent.Lock()
	defer r.lent.Unlock()
	if held, missing := os.Stat(r.file); missing != nil || held.Size() <= leaveHalf {
		return err
	}
	defer r.fill()
	os.Truncate(r.file, leaveHalf)
	return write()
}
