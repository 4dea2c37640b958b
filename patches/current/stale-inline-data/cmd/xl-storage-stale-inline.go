// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"fmt"
	"slices"
)

// latestIsInlineNull settles the usual case from the first header alone.
func latestIsInlineNull(meta xlMetaBuf) (found bool) {
	if versions, format, _, rest, err := decodeXLHeaders(meta); err == nil {
		_ = decodeVersions(rest, versions, func(_ int, encoded, _ []byte) error {
			var header xlMetaV2VersionHeader
			_, err := header.unmarshalV(format, encoded)
			found = err == nil && header.VersionID == [16]byte{} && header.InlineData()
			return errDoneForNow
		})
	}
	return found
}

// withoutStaleInlineData returns the xl.meta of the object in dir without inline data that belongs
// to a replaced null version, and whether there was any.
func withoutStaleInlineData(dir string, buf []byte) ([]byte, bool) {
	meta, data, err := isIndexedMetaV2(buf)
	if err != nil || meta == nil || len(data.find(nullVersionID)) == 0 {
		return buf, false
	}
	if latestIsInlineNull(meta) {
		return buf, false
	}
	fi, err := meta.ToFileInfo("", "", nullVersionID, true)
	if err != nil || fi.InlineData() || len(fi.Parts) == 0 {
		return buf, false
	}
	// Very old inline objects lack the mark, too. They have no part file.
	if _, err = Lstat(pathJoin(dir, fi.DataDir, fmt.Sprintf("part.%d", fi.Parts[0].Number))); err != nil {
		return buf, false
	}
	var xl xlMetaV2
	if xl.Load(buf) != nil {
		return buf, false
	}
	xl.data.remove(nullVersionID)
	cleaned, err := xl.AppendTo(nil)
	if err != nil {
		return buf, false
	}
	return cleaned, true
}

// storedInline says whether a heal must rebuild a version as inline data. The mark alone does not tell,
// since other builds let a copy inherit it. Inline data holds only one part.
func storedInline(version FileInfo, copies []FileInfo) bool {
	return version.InlineData() && len(version.Parts) <= 1 &&
		(version.Size == 0 || slices.ContainsFunc(copies, func(fi FileInfo) bool { return len(fi.Data) > 0 }))
}
