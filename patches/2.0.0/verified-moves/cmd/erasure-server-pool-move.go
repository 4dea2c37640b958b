// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"maps"
	"net/http"

	xhttp "github.com/minio/minio/internal/http"
)

// metadataToMove restores what cleanMetadata has taken out of UserDefined.
func metadataToMove(oi ObjectInfo) map[string]string {
	metadata := make(map[string]string, len(oi.UserDefined)+2)
	maps.Copy(metadata, oi.UserDefined)
	if oi.UserTags != "" {
		metadata[xhttp.AmzObjectTagging] = oi.UserTags
	}
	if !oi.Expires.IsZero() {
		metadata["expires"] = oi.Expires.UTC().Format(http.TimeFormat)
	}
	return metadata
}
