// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/minio/madmin-go/v3"
)

func TestInheritedInlineMarkDamagesNoPartFiles(t *testing.T) {
	c := newSweepCluster(t)
	c.bucket, c.key = "plain", "key"
	marked := func() ObjectOptions { return ObjectOptions{UserDefined: map[string]string{inlineDataKey: "true"}} }
	if info, err := c.set(0).PutObject(c.ctx, c.bucket, c.key, c.body(1000, globalMinPartSize), marked()); err != nil || info.Inlined {
		t.Errorf("an upload with a part file keeps the mark: %v", err)
	}
	upload, err := c.set(0).NewMultipartUpload(c.ctx, c.bucket, "other", marked())
	c.must(nil, err)
	if fi, _, err := c.set(0).checkUploadIDExists(c.ctx, c.bucket, "other", upload.UploadID, false); err != nil || fi.InlineData() {
		t.Errorf("a multipart upload keeps the mark: %v", err)
	}

	// As other builds have left it.
	c.must(nil, c.upload(0, false)())
	for _, disk := range c.set(0).getDisks() {
		fi, err := disk.ReadVersion(c.ctx, "", c.bucket, c.key, "", ReadOptions{})
		c.must(nil, err)
		fi.SetInlineData()
		c.must(nil, disk.WriteMetadata(c.ctx, "", c.bucket, c.key, fi))
	}
	c.must(nil, os.RemoveAll(filepath.Join(c.paths[2], c.bucket, c.key)))
	c.must(c.z.HealObject(c.ctx, c.bucket, c.key, "", madmin.HealOpts{}))
	if parts, _ := filepath.Glob(filepath.Join(c.paths[2], c.bucket, c.key, "*/part.*")); len(parts) != 2 {
		t.Errorf("the healed drive has the parts %v", parts)
	}
}
