// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"net/http"
	"strings"

	"github.com/minio/minio/internal/amztime"
	xhttp "github.com/minio/minio/internal/http"
)

// listOf returns all lines of a header as one list.
func listOf(header http.Header, name string) string {
	return strings.Join(header.Values(name), ",")
}

// matchesETag compares as If-Match does, for which a weak ETag names nothing.
func matchesETag(etag, list string) bool { return listsETag(list, etag, false) }

// matchesETagWeakly compares as If-None-Match does. Proxies that compress make an ETag weak.
func matchesETagWeakly(etag, list string) bool { return listsETag(list, etag, true) }

func listsETag(list, etag string, weak bool) bool {
	quoted, start := false, 0
	for at, c := range list + "," {
		quoted = quoted != (c == '"')
		if at < len(list) && (quoted || c != ',') {
			continue
		}
		entry, isWeak := strings.CutPrefix(strings.TrimSpace(list[start:at]), "W/")
		if entry != "" && (weak || !isWeak) && isETagEqual(etag, entry) {
			return true
		}
		start = at + 1
	}
	return false
}

// isOtherThanExpected says whether a read gets 412, which takes precedence over 304.
func isOtherThanExpected(header http.Header, object ObjectInfo) bool {
	if list := listOf(header, xhttp.IfMatch); list != "" {
		return !matchesETag(object.ETag, list)
	}
	if text := header.Get(xhttp.IfUnmodifiedSince); text != "" {
		since, err := amztime.ParseHeader(text)
		return err == nil && ifModifiedSince(object.ModTime, since)
	}
	return false
}
