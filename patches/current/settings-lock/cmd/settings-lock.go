// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "context"

// lockSettings serializes the changes of one file of settings in the whole cluster. The lock has
// another name than the file, which reading and saving lock by themselves.
func lockSettings(ctx context.Context, name string) (unlock func(), err error) {
	api := newObjectLayerFn()
	if api == nil {
		return nil, errServerNotInitialized
	}
	lock := api.NewNSLock(minioMetaBucket, pathJoin("settings.lock", getSHA256Hash([]byte(name))))
	held, err := lock.GetLock(ctx, globalOperationTimeout)
	if err != nil {
		return nil, err
	}
	return func() { lock.Unlock(held) }, nil
}

// saveFirstSettings comes before a bucket's directories, so that no client sees the bucket without its
// object lock, not even after a crash. An existing bucket keeps its settings.
func (z *erasureServerPools) saveFirstSettings(ctx context.Context, bucket string, exists bool, opts MakeBucketOptions) error {
	if newObjectLayerFn() != nil {
		unlock, err := lockSettings(ctx, pathJoin("buckets", bucket))
		if err != nil {
			return err
		}
		defer unlock()
	}
	meta := newBucketMetadata(bucket)
	meta.SetCreatedAt(opts.CreatedAt)
	if exists {
		stored, err := loadBucketMetadata(ctx, z, bucket)
		if err != nil {
			return err
		}
		if opts.IgnoreExisting || !stored.neverStored() {
			meta = stored
		}
	}
	if opts.Settings != nil && !exists {
		opts.Settings.applyTo(&meta)
	}
	if opts.LockEnabled && len(meta.ObjectLockConfigXML) == 0 {
		meta.ObjectLockConfigXML = enabledBucketObjectLockConfig
	}
	if opts.LockEnabled || opts.VersioningEnabled {
		meta.VersioningConfigXML = enabledBucketVersioningConfig
	}
	if err := meta.Save(context.WithoutCancel(ctx), z); err != nil {
		return err
	}
	globalBucketMetadataSys.Set(bucket, meta)
	if (opts.LockEnabled || opts.Settings != nil) && !exists && globalNotificationSys != nil {
		// A request for the missing bucket leaves empty settings in a node's cache.
		globalNotificationSys.LoadBucketMetadata(context.WithoutCancel(ctx), bucket)
	}
	return nil
}

// lockAndReload also reads from the drives what is about to change. A change starts from the copy
// in memory, which is stale if this node has missed a notification.
func (sys *IAMSys) lockAndReload(ctx context.Context, name string, reload func() error) (unlock func(), err error) {
	if !sys.Initialized() {
		return nil, errServerNotInitialized
	}
	if unlock, err = lockSettings(ctx, name); err != nil {
		return nil, err
	}
	if err = reload(); err == nil {
		err = sys.checkCaller(ctx)
	}
	if err != nil {
		unlock()
		return nil, err
	}
	return unlock, nil
}

func (sys *IAMSys) lockAccount(ctx context.Context, accessKey string) (unlock func(), err error) {
	return sys.lockAndReload(ctx, pathJoin("accounts", accessKey), func() error {
		// Loading would delete an expired account, and drop the keys of a parent that is no local user.
		account, known := sys.store.GetUser(accessKey)
		switch {
		case !known || account.Credentials.IsExpired():
			return nil
		case account.Credentials.IsServiceAccount():
			return sys.store.UserNotificationHandler(ctx, accessKey, svcUser)
		case account.Credentials.IsTemp():
			return nil
		}
		if err := sys.store.UserNotificationHandler(ctx, accessKey, regUser); err != nil {
			return err
		}
		return sys.store.PolicyMappingNotificationHandler(ctx, accessKey, false, regUser)
	})
}

func (sys *IAMSys) lockGroup(ctx context.Context, group string) (unlock func(), err error) {
	return sys.lockAndReload(ctx, pathJoin("groups", group), func() error {
		// LDAP's groups have policies, but no file of their own.
		if group == "" || sys.usersSysType != MinIOUsersSysType {
			return nil
		}
		if err := sys.store.GroupNotificationHandler(ctx, group); err != nil {
			return err
		}
		return sys.store.PolicyMappingNotificationHandler(ctx, group, true, regUser)
	})
}

// lockAttachments takes the lock of the user or group, so that its deletion leaves no policies behind.
func (sys *IAMSys) lockAttachments(ctx context.Context, name string, isGroup bool) (unlock func(), err error) {
	if isGroup {
		return sys.lockGroup(ctx, name)
	}
	return sys.lockAccount(ctx, name)
}
