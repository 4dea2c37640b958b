// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A speed test writes with root's client, and removes what it wrote without a look at locks.

import (
	"context"
	"net/http"
	"path"

	"github.com/google/uuid"
	"github.com/minio/minio-go/v7/pkg/signer"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/minio/internal/logger"
	"github.com/minio/pkg/v3/policy"
)

// mayTestIn says whether the caller could itself do all that a test does in a bucket of its choice.
func mayTestIn(ctx context.Context, r *http.Request, bucket string, keep bool) bool {
	caller := logger.GetReqInfo(ctx)
	for _, action := range []policy.Action{policy.PutObjectAction, policy.GetObjectAction} {
		args := argsOf(r, caller.Cred, caller.Owner, action, bucket, speedTest+"/*")
		if args.Below = true; !globalIAMSys.IsAllowed(args) {
			return false
		}
	}
	return keep || mayDeleteBelow(ctx, r, bucket, speedTest)
}

// speedTestFolders returns the folders that are named like those of a test. Each node makes one in each round.
func speedTestFolders(ctx context.Context, api ObjectLayer, bucket string) (map[string]bool, error) {
	folders := map[string]bool{}
	for page := (ListObjectVersionsInfo{IsTruncated: true}); page.IsTruncated; {
		var err error
		page, err = api.ListObjectVersions(ctx, bucket, speedTest+SlashSeparator, page.NextMarker, page.NextVersionIDMarker, SlashSeparator, maxObjectList)
		if err != nil {
			return nil, err
		}
		for _, folder := range page.Prefixes {
			if uuid.Validate(path.Base(folder)) == nil {
				folders[folder] = true
			}
		}
	}
	return folders, nil
}

// prepareSpeedTestCleanup returns a function that removes the folders of this test, and nothing that was there before.
func prepareSpeedTestCleanup(ctx context.Context, api ObjectLayer, bucket string) (func(), error) {
	if lock, err := globalBucketObjectLockSys.Get(bucket); err != nil {
		return nil, err
	} else if lock.LockEnabled {
		return nil, overLimit("A speed test cannot remove its objects from a bucket with object lock. Choose another bucket, or noclear")
	}
	before, err := speedTestFolders(ctx, api, bucket)
	return func() {
		ctx := context.WithoutCancel(ctx)
		after, err := speedTestFolders(ctx, api, bucket)
		adminLogIf(ctx, err)
		for folder := range after {
			if !before[folder] {
				_, err := api.DeleteObject(ctx, bucket, folder, ObjectOptions{DeletePrefix: true})
				adminLogIf(ctx, err)
			}
		}
	}, err
}

// admitSiteTest answers a request for the network test between sites, unless it may go on.
func admitSiteTest(w http.ResponseWriter, r *http.Request) bool {
	api, _ := validateAdminReq(r.Context(), w, r, policy.SiteReplicationOperationAction)
	if api != nil && !globalSiteReplicationSys.isEnabled() {
		writeErrorResponseJSON(r.Context(), w, toAdminAPIErr(r.Context(), errSRNotEnabled), r.URL)
		return false
	}
	return api != nil
}

// signedForSite signs a request whose body is an endless stream.
func signedForSite(request *http.Request, accessKey, secretKey string) *http.Request {
	request.Header.Set(xhttp.AmzContentSha256, unsignedPayload)
	return signer.SignV4(*request, accessKey, secretKey, "", "")
}
