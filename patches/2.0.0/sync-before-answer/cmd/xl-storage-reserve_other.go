// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

//go:build !linux

package cmd

import "os"

func allocate(*os.File, int64, int64) {}
