// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package errgroup

import (
	"errors"
	"fmt"
	"os"
	"runtime/debug"
)

// ErrPanic stands for the result of a goroutine that has panicked. Only the log has the details.
var ErrPanic = errors.New("internal error, see the server's log")

// Recover, if deferred, turns a panic into a call of fail. The HTTP server recovers only the
// goroutine of the handler, so a panic in any other ends the process.
func Recover(fail func(error)) {
	if value := recover(); value != nil {
		fmt.Fprintf(os.Stderr, "recovered from panic: %v\n%s", value, debug.Stack())
		fail(ErrPanic)
	}
}

// Contain returns the error of work, or ErrPanic.
func Contain(work func() error) (err error) {
	defer Recover(func(failure error) { err = failure })
	return work()
}
