// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package notify

import (
	"cmp"
	"strings"
)

// knownFormat spells a format as the targets compare it. They accept capitals and a blank, and would then send nothing.
func knownFormat(format string) string {
	return cmp.Or(strings.ToLower(format), formatNamespace)
}
