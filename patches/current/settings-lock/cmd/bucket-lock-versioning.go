// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"

	"github.com/minio/minio/internal/bucket/versioning"
)

// versionsEveryKey says whether these versioning settings can go with object lock.
func versionsEveryKey(document []byte) bool {
	config, err := versioning.ParseConfig(bytes.NewReader(document))
	return err == nil && config.Enabled() && !config.PrefixesExcluded()
}
