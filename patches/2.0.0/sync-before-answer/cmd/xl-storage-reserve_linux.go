// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"os"
	"syscall"
)

// allocate extends a file without writing it. A file system that cannot do that gets no reserve.
func allocate(file *os.File, offset, size int64) {
	syscall.Fallocate(int(file.Fd()), 0, offset, size)
}
