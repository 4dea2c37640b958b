// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"io"
	"strings"
	"testing"
	"time"

	xhttp "github.com/minio/minio/internal/http"
)

func TestMoveVerification(t *testing.T) {
	sets := []*erasureObjects{{poolIndex: 0}, {poolIndex: 1}, {poolIndex: 2}, {poolIndex: 3}}
	version := func(pool int) storedVersion {
		return storedVersion{FileInfo{Size: 1, ModTime: time.Unix(9, 0), Metadata: map[string]string{"etag": "a"}}, sets[pool]}
	}
	for name, c := range map[string]struct {
		change       func(other *storedVersion)
		unread, want bool
	}{
		"equal":              {change: func(*storedVersion) {}, want: true},
		"equal, but unread":  {change: func(*storedVersion) {}, unread: true},
		"overwritten":        {change: func(v *storedVersion) { v.ModTime = time.Unix(10, 0) }, unread: true, want: true},
		"older":              {change: func(v *storedVersion) { v.ModTime = time.Unix(8, 0) }},
		"other version":      {change: func(v *storedVersion) { v.VersionID = "b" }},
		"other size":         {change: func(v *storedVersion) { v.Size = 2 }},
		"other ETag":         {change: func(v *storedVersion) { v.Metadata["etag"] = "b" }},
		"delete marker":      {change: func(v *storedVersion) { v.Deleted = true }},
		"outdated hold":      {change: func(v *storedVersion) { v.Metadata["x-amz-object-lock-legal-hold"] = "OFF" }},
		"tags of first pool": {change: func(v *storedVersion) { v.Metadata[xhttp.AmzObjectTagging], v.set = "a=b", sets[0] }, want: true},
		"in a leaving pool":  {change: func(v *storedVersion) { v.set = sets[3] }},
	} {
		other := version(2)
		c.change(&other)
		pairs := pairCopies([]storedVersion{version(1), other}, sets[1], func(pool int) bool { return pool == 3 })
		move := keyMove{intact: map[string]bool{"": !c.unread}}
		if got := move.verified(pairs[0]); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestMoveKeepsConcurrentChanges(t *testing.T) {
	ctx, bucket := t.Context(), "bucket"
	check := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	drives, err := getRandomDisks(8)
	check(nil, err)
	defer removeRoots(drives)
	api, _, err := initObjectLayer(ctx, append(mustGetPoolEndpoints(0, drives[:4]...), mustGetPoolEndpoints(1, drives[4:]...)...))
	check(nil, err)
	defer setObjectLayer(newObjectLayerFn())
	setObjectLayer(api)
	z := api.(*erasureServerPools)
	check(nil, z.MakeBucket(ctx, bucket, MakeBucketOptions{}))
	z.poolMetaMutex.Lock()
	z.poolMeta.Pools[0].Decommission = &PoolDecommissionInfo{}
	z.poolMetaMutex.Unlock()
	body := func(text string) *PutObjReader {
		return mustGetPutObjReader(t, strings.NewReader(text), int64(len(text)), "", "")
	}

	for name, c := range map[string]struct {
		client func(key string)
		want   string
	}{
		"nothing":   {func(string) {}, "old"},
		"overwrite": {func(key string) { check(z.PutObject(ctx, bucket, key, body("new"), ObjectOptions{})) }, "new"},
		"tags":      {func(key string) { check(z.PutObjectTags(ctx, bucket, key, "a=b", ObjectOptions{})) }, "olda=b"},
		"delete":    {func(key string) { check(z.DeleteObject(ctx, bucket, key, ObjectOptions{})) }, ""},
		"delete of the version": {func(key string) {
			check(z.DeleteObject(ctx, bucket, key, ObjectOptions{Versioned: true, VersionID: nullVersionID}))
		}, ""},
	} {
		for _, when := range []string{"before", "after"} {
			key := name + " " + when + " the commit"
			move := keyMove{z: z, source: z.setsOf(key)[0], bucket: bucket, object: key}
			check(move.source.PutObject(ctx, bucket, key, body("old"), ObjectOptions{}))
			move.trace = func(string) func(int64, error) { return func(int64, error) {} }
			move.upload = func(ctx context.Context, pool int, bucket string, data *GetObjectReader) error {
				if move.upload = z.rebalanceObject; when == "before" {
					c.client(key)
				} else {
					defer c.client(key)
				}
				return z.decommissionObject(ctx, pool, bucket, data)
			}
			check(move.run(ctx))

			got := ""
			if data, err := z.GetObjectNInfo(ctx, bucket, key, nil, nil, ObjectOptions{}); !isErrObjectNotFound(err) {
				check(nil, err)
				content, _ := io.ReadAll(data)
				data.Close()
				got = string(content) + data.ObjInfo.UserTags
			}
			if left, err := move.read(ctx); got != c.want || len(left) > 0 || err != nil {
				t.Errorf("%s: got %q, want %q; %d versions left, %v", key, got, c.want, len(left), err)
			}
		}
	}
}
