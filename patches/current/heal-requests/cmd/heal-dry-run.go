// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"slices"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/pkg/v3/sync/errgroup"
)

// inspectBucket is the dry run of a bucket's heal. It asks the drives, because the call that
// heals a bucket on another node cannot be told to change nothing.
func (z *erasureServerPools) inspectBucket(ctx context.Context, bucket string) madmin.HealResultItem {
	result := madmin.HealResultItem{Type: madmin.HealItemBucket, Bucket: bucket, SetCount: -1}
	for _, pool := range z.serverPools {
		for _, set := range pool.sets {
			disks, names := set.getDisks(), set.getEndpointStrings()
			g := errgroup.WithNErrs(len(disks))
			for i, disk := range disks {
				g.Go(func() error {
					if disk == nil {
						return errDiskNotFound
					}
					_, err := disk.StatVol(ctx, bucket)
					return err
				}, i)
			}
			for i, err := range g.Wait() {
				result.Before.Drives = append(result.Before.Drives, madmin.HealDriveInfo{Endpoint: names[i], State: objectErrToDriveState(err)})
			}
		}
	}
	result.After.Drives = slices.Clone(result.Before.Drives)
	return result
}
