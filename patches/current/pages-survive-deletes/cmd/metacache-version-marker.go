// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var errVersionMarkerGone = errors.New("the version of version-id-marker no longer exists: " +
	"send NextKeyMarker and NextVersionIdMarker as the last page had them, or list the key again")

// versionPlace is where a page has ended among the versions of a key. It outlasts the deletion of that page.
type versionPlace struct {
	id    string // The page's last version.
	dated bool   // The key marker has a tag with the fields below.
	time  int64  // Of the last version.
	next  string // The following version, if it has the same time.
}

// Other builds ignore these fields of the key marker's tag.
var versionPlaceFields = regexp.MustCompile(`\[minio_cache:[^\[]*,t:(-?\d+),n:([\w-]*)\]$`)

// markVersion returns the markers of a page that ends before objects[end].
func (o *listPathOptions) markVersion(objects []ObjectInfo, end int) (keyMarker, versionMarker string) {
	last, next := objects[end-1], ""
	keyMarker = o.encodeMarker(last.Name)
	if last.IsDir && last.ModTime.IsZero() {
		return keyMarker, "" // A common prefix.
	}
	if end < len(objects) && objects[end].Name == last.Name && objects[end].ModTime.Equal(last.ModTime) {
		next = cmp.Or(objects[end].VersionID, nullVersionID)
	}
	return fmt.Sprintf("%s,t:%d,n:%s]", strings.TrimSuffix(keyMarker, "]"), last.ModTime.UnixNano(), next), cmp.Or(last.VersionID, nullVersionID)
}

func parseVersionPlace(keyMarker, versionMarker string) versionPlace {
	place := versionPlace{id: versionMarker}
	if fields := versionPlaceFields.FindStringSubmatch(keyMarker); fields != nil {
		nanoseconds, err := strconv.ParseInt(fields[1], 10, 64)
		place.dated, place.time, place.next = err == nil, nanoseconds, fields[2]
	}
	return place
}

// passed counts the versions, newest first, up to the place. It does not guess: a client that
// counts versions destroys those that it sees twice, and one that moves them loses those that it misses.
func (p versionPlace) passed(versions []FileInfo) (count int, known bool) {
	index := func(id string) int {
		return slices.IndexFunc(versions, func(fi FileInfo) bool {
			// A later write can take the ID "null".
			return cmp.Or(fi.VersionID, nullVersionID) == id && (!p.dated || fi.ModTime.UnixNano() <= p.time)
		})
	}
	if at := index(p.id); at >= 0 {
		return at + 1, true
	}
	if !p.dated {
		return 0, false
	}
	if at := index(p.next); at >= 0 {
		return at, true
	}
	for count < len(versions) && versions[count].ModTime.UnixNano() >= p.time {
		if p.next != "" && versions[count].ModTime.UnixNano() == p.time {
			return 0, false
		}
		count++
	}
	return count, true
}

// versionsAfter converts the versions of the marker's key that follow the place.
func (p versionPlace) versionsAfter(o *listPathOptions, entry metaCacheEntry) ([]ObjectInfo, error) {
	marked := metaCacheEntriesSorted{o: metaCacheEntries{entry}}
	listed := marked.fileInfoVersions(o.Bucket, o.Prefix, o.Separator, "")
	if len(listed) == 0 || listed[0].IsDir && listed[0].ModTime.IsZero() {
		return nil, nil
	}
	// These include versions that await their purge, so that such a marker is found.
	stored, err := entry.listedVersions(o.Bucket)
	if err != nil {
		return nil, err
	}
	count, known := p.passed(stored.Versions)
	if !known {
		return nil, InvalidArgument{Bucket: o.Bucket, Object: entry.name, Err: errVersionMarkerGone}
	}
	for _, version := range stored.Versions[:count] {
		if version.VersionPurgeStatus().Empty() {
			listed = listed[1:]
		}
	}
	return listed, nil
}

// tiesByPool orders merged versions of equal time by pool, as reads do. The merge's own order
// changes when one of them is deleted, and the next page would repeat others.
func tiesByPool(merged []xlMetaV2ShallowVersion, pools [][]xlMetaV2ShallowVersion) []xlMetaV2ShallowVersion {
	var rank map[[16]byte]int
	for start, end := 0, 0; start < len(merged); start = end {
		for end < len(merged) && merged[end].header.ModTime == merged[start].header.ModTime {
			end++
		}
		if end-start > 1 && rank == nil {
			rank = make(map[[16]byte]int, len(merged))
			for position, version := range slices.Backward(slices.Concat(pools...)) {
				rank[version.header.VersionID] = position
			}
		}
		slices.SortStableFunc(merged[start:end], func(a, b xlMetaV2ShallowVersion) int {
			return cmp.Compare(rank[a.header.VersionID], rank[b.header.VersionID])
		})
	}
	return merged
}
