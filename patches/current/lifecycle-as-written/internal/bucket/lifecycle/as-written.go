// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package lifecycle

import "github.com/minio/minio-go/v7/pkg/tags"

// transitionByDays keeps <Days>0</Days> in the XML of a transition without a date.
type transitionByDays struct {
	Days         TransitionDays
	StorageClass string `xml:",omitempty"`
}

// hasTags says whether an object has all wanted tags. Their keys differ and an object has at most ten,
// so it ends after eleven, however long the list is. All requests share that list: it is only read.
func hasTags(userTags string, wanted []Tag) bool {
	var present map[string]string
	for _, tag := range wanted {
		if tag.IsEmpty() {
			continue
		}
		if present == nil {
			parsed, err := tags.ParseObjectTags(userTags)
			if err != nil {
				return false
			}
			present = parsed.ToMap()
		}
		if value, found := present[tag.Key]; !found || value != tag.Value {
			return false
		}
	}
	return true
}
