// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"context"
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

// listPage returns the objects or versions that follow the markers, and the last entry that the
// walk has skipped among them. Like listPath, it returns io.EOF with the last page. No other page
// is empty, because the callers take an empty page for the end.
func (z *erasureServerPools) listPage(ctx context.Context, o *listPathOptions, versionMarker string) ([]ObjectInfo, string, error) {
	asked, start := *o, listPathOptions{Marker: o.Marker}
	start.parseMarker()
	marker := start.Marker
	for first := true; ; first = false {
		// A background scan can keep reading these options, so each round has its own.
		round := asked
		if !first {
			round.Marker, round.Limit = o.encodeMarker(marker), maxObjectList+1
		}
		entries, err := z.listPath(ctx, &round)
		if err != nil && err != io.EOF {
			return nil, "", err
		}
		*o = round
		last, skipped := marker, entries.lastSkippedEntry
		if entries.len() > 0 {
			last = entries.o[entries.len()-1].name
		}
		objects, unplaced := entries.following(&asked, marker, versionMarker)
		entries.truncate(0)
		if unplaced != nil {
			return nil, "", unplaced
		}
		objects = z.withoutDeletedFolders(ctx, &asked, objects)
		if !first || asked.walksCommonPrefixes() {
			// As a marker, it could pass keys or a common prefix that the caller cuts from this page.
			skipped = ""
		}
		// The limit counts the marker, too, so the last case is max-keys=0.
		if len(objects) > 0 || err != nil || asked.Limit <= 1 && asked.Marker != "" {
			return objects, skipped, err
		}
		marker, versionMarker = pastCommonPrefix(&asked, last), ""
	}
}

// following converts the entries, without what the page that ended at the markers has shown.
func (m *metaCacheEntriesSorted) following(o *listPathOptions, marker, versionMarker string) (objects []ObjectInfo, err error) {
	if versionMarker != "" {
		// The marker's key may be gone, and the next key can have the same ID: "null".
		if at := slices.IndexFunc(m.o, func(entry metaCacheEntry) bool { return entry.name == marker && entry.isObject() }); at >= 0 {
			if objects, err = parseVersionPlace(o.Marker, versionMarker).versionsAfter(o, m.o[at]); err != nil {
				return nil, err
			}
		}
	}
	m.forwardPast(marker)
	if o.Versioned {
		objects = append(objects, m.fileInfoVersions(o.Bucket, o.Prefix, o.Separator, "")...)
	} else {
		objects = m.fileInfos(o.Bucket, o.Prefix, o.Separator)
	}
	return slices.DeleteFunc(objects, func(object ObjectInfo) bool {
		return object.IsDir && object.ModTime.IsZero() && object.Name <= marker
	}), nil
}

// walksCommonPrefixes says whether each key of a common prefix is an entry. With a slash, only the folder is.
func (o *listPathOptions) walksCommonPrefixes() bool {
	return o.Separator != "" && o.Separator != SlashSeparator
}

// mayAwaitPurge says whether a key can be hidden although its newest version is an object.
func mayAwaitPurge(metadata []byte) bool {
	return bytes.Contains(metadata, []byte(VersionPurgeStatusKey))
}

// pastCommonPrefix returns a marker from the key on that skips the rest of the key's common prefix.
func pastCommonPrefix(o *listPathOptions, key string) string {
	rest, inPrefix := strings.CutPrefix(key, o.Prefix)
	index := strings.Index(rest, o.Separator)
	if !inPrefix || index < 0 || !o.walksCommonPrefixes() {
		return key
	}
	return max(key, o.Prefix+rest[:index]+o.Separator+string(utf8.MaxRune))
}
