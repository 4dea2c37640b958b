// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "context"

// dataDirUnused says whether a drive confirms that no other version needs the data directory of a
// tiered version. A copy onto the same key shares the directory of its source.
func dataDirUnused(ctx context.Context, disk StorageAPI, bucket, object string, tiered FileInfo) bool {
	var xl xlMetaV2
	file, err := disk.ReadXL(ctx, bucket, object, false)
	return err == nil && xl.LoadOrConvert(file.Buf) == nil && xl.SharedDataDirCountStr(tiered.VersionID, tiered.DataDir) == 0
}
