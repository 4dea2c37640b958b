// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"time"
)

// bucketSetting points to one document of a bucket's settings, and to the time of its last change.
type bucketSetting struct {
	document *[]byte
	updated  *time.Time
}

// portableSettings are those that an import or another site can send, by the names of their files.
func (b *BucketMetadata) portableSettings() map[string]bucketSetting {
	return map[string]bucketSetting{
		bucketPolicyConfig:       {&b.PolicyConfigJSON, &b.PolicyConfigUpdatedAt},
		bucketNotificationConfig: {&b.NotificationConfigXML, &b.NotificationConfigUpdatedAt},
		bucketLifecycleConfig:    {&b.LifecycleConfigXML, &b.LifecycleConfigUpdatedAt},
		bucketSSEConfig:          {&b.EncryptionConfigXML, &b.EncryptionConfigUpdatedAt},
		bucketTaggingConfig:      {&b.TaggingConfigXML, &b.TaggingConfigUpdatedAt},
		bucketQuotaConfigFile:    {&b.QuotaConfigJSON, &b.QuotaConfigUpdatedAt},
		objectLockConfig:         {&b.ObjectLockConfigXML, &b.ObjectLockConfigUpdatedAt},
		bucketVersioningConfig:   {&b.VersioningConfigXML, &b.VersioningConfigUpdatedAt},
	}
}

// checkBucketRemains keeps a change from leaving settings for a bucket that does not exist. The caller
// holds the lock of the settings, as does DeleteBucket while it removes them.
func (b *BucketMetadata) checkBucketRemains(ctx context.Context, api ObjectLayer) (err error) {
	if b.Created.IsZero() {
		_, err = api.GetBucketInfo(ctx, b.Name, BucketOptions{})
	}
	return err
}

func (z *erasureServerPools) removeSettings(bucket string) {
	if unlock, err := lockSettings(context.Background(), pathJoin("buckets", bucket)); err == nil {
		defer unlock()
	}
	z.deleteAll(context.Background(), minioMetaBucket, pathJoin(bucketMetaPrefix, bucket))
}

// change applies a function to the stored settings, under their lock. The function may replace a damaged document.
func (sys *BucketMetadataSys) change(ctx context.Context, bucket string, apply func(*BucketMetadata) error) error {
	unlock, err := lockSettings(ctx, pathJoin("buckets", bucket))
	if err != nil {
		return err
	}
	defer unlock()
	api := newObjectLayerFn()
	meta, err := loadBucketMetadataParse(ctx, api, bucket, false)
	if err == nil {
		err = meta.checkBucketRemains(ctx, api)
	}
	if err == nil {
		err = apply(&meta)
	}
	if err != nil {
		return err
	}
	return sys.save(ctx, meta)
}

// saveChanged stores those settings of an earlier copy that have changed at that time, and empties the others in the copy.
func (sys *BucketMetadataSys) saveChanged(ctx context.Context, edited *BucketMetadata, at time.Time) error {
	return sys.change(ctx, edited.Name, func(meta *BucketMetadata) error {
		stored := meta.portableSettings()
		for file, setting := range edited.portableSettings() {
			if !setting.updated.Equal(at) {
				*setting.document = nil
			} else if dated, current := meta.dateChange(ctx, file, at); current {
				*stored[file].document, *stored[file].updated = *setting.document, dated
			}
		}
		return nil
	})
}

// mergeExpiry takes the expiry rules of another site, and keeps this site's transitions.
func (sys *BucketMetadataSys) mergeExpiry(ctx context.Context, bucket string, rules *string, at time.Time) error {
	return sys.change(ctx, bucket, func(meta *BucketMetadata) (err error) {
		meta.LifecycleConfigXML, err = mergeWithCurrentLCConfig(ctx, bucket, rules, at)
		meta.LifecycleConfigUpdatedAt = UTCNow()
		return err
	})
}
