// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package logger

import (
	"context"
	"testing"

	types "github.com/minio/minio/internal/logger/target/loggertypes"
)

type idleTarget struct{ Target }

func (*idleTarget) Init(context.Context) error { return nil }
func (*idleTarget) Type() types.TargetType     { return types.TargetHTTP }

func TestTargetIsAddedOnce(t *testing.T) {
	earlier, target := SystemTargets(), &idleTarget{}
	defer systemTargets.set(earlier)
	for range 3 {
		if err := AddSystemTarget(t.Context(), target); err != nil {
			t.Fatal(err)
		}
	}
	if added := len(SystemTargets()) - len(earlier); added != 1 {
		t.Errorf("it is added %d times", added)
	}
}
