// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// Linked sites agree on a bucket's settings by the time of each change, on the site where it was made.

import (
	"context"
	"time"

	"github.com/minio/madmin-go/v3"
)

// changedElsewhere marks a change of a bucket's settings as the copy of one that a site has made at that time.
func changedElsewhere(ctx context.Context, at time.Time) context.Context {
	return context.WithValue(ctx, changeTimeKey{}, at)
}

// dateChange returns the time to store with a change, or false if a later change has overtaken it.
// A change on this site comes after all that it has seen, whatever the clocks say.
func (b *BucketMetadata) dateChange(ctx context.Context, file string, now time.Time) (time.Time, bool) {
	setting, found := b.portableSettings()[file]
	if !found || file == bucketLifecycleConfig { // Expiry rules have a time of their own.
		return now, true
	}
	last := *setting.updated
	if last.Equal(b.Created) {
		last = time.Time{} // Never changed.
	}
	if sent, _ := ctx.Value(changeTimeKey{}).(time.Time); !sent.IsZero() {
		return sent.UTC(), !last.After(sent)
	}
	if !now.After(last) {
		now = last.Add(time.Nanosecond)
	}
	return now, true
}

// forgetDefaultTimes precedes a change of the creation time, after which they would look like removals.
func (b *BucketMetadata) forgetDefaultTimes() {
	for _, setting := range b.portableSettings() {
		if len(*setting.document) == 0 && setting.updated.Equal(b.Created) {
			*setting.updated = time.Time{}
		}
	}
}

// reportRemovals dates the settings that were removed, so that the heal does not bring them back.
func (b *BucketMetadata) reportRemovals(report *madmin.SRBucketInfo) {
	settings := b.portableSettings()
	for file, reported := range map[string]*time.Time{
		bucketTaggingConfig: &report.TagConfigUpdatedAt, bucketSSEConfig: &report.SSEConfigUpdatedAt, bucketQuotaConfigFile: &report.QuotaConfigUpdatedAt,
	} {
		if updated := *settings[file].updated; updated.After(b.Created) {
			*reported = updated
		}
	}
}

// startHealing runs one heal whenever this node leads. It stops leading when its lock loses the quorum.
func (c *SiteReplicationSys) startHealing(ctx context.Context, api ObjectLayer) {
	c.healStarted.Do(func() {
		go func() {
			for ctx.Err() == nil {
				c.startHealRoutine(ctx, api)
			}
		}()
	})
}
