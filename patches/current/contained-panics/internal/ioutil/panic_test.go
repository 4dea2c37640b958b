// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package ioutil

import (
	"context"
	"errors"
	"io"
	"testing"
	"time"

	"github.com/minio/pkg/v3/sync/errgroup"
)

func TestPanicBecomesTheErrorOfItsGoroutine(t *testing.T) {
	for name, run := range map[string]func() error{
		"deadline": func() error {
			_, err := WithDeadline(t.Context(), time.Minute, func(context.Context) (int, error) { panic("test") })
			return err
		},
		"pipe": func() error {
			_, err := io.ReadAll(Produce(func(io.Writer) error { panic("test") }))
			return err
		},
		"group": func() error {
			group := errgroup.WithNErrs(1).WithConcurrency(1)
			group.Go(func() error { panic("test") }, 0)
			return group.Wait()[0]
		},
	} {
		if err := run(); !errors.Is(err, errgroup.ErrPanic) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
