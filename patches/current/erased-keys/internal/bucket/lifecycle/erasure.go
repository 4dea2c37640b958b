// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package lifecycle

import "strings"

// ErasurePrefix begins the ID of a delete marker that stands for the removal of a key's last version on the source.
const ErasurePrefix = "e7a5ed00-0000-"

// IsErasure says whether this is the ID of such a marker.
func IsErasure(versionID string) bool { return strings.HasPrefix(versionID, ErasurePrefix) }
