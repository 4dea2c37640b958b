// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package condition

import "slices"

// Without returns the conditions on other keys than these.
func (functions Functions) Without(names ...KeyName) Functions {
	return slices.DeleteFunc(slices.Clone(functions), func(f Function) bool { return slices.ContainsFunc(names, f.key().Is) })
}
