// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package dsync

import "context"

// NoQuorum is the Source of an unlock that only gives back the grants of a failed attempt.
// Other builds do not read the Source of an unlock.
const NoQuorum = "no quorum"

type noQuorumKey struct{}

func withoutQuorum(ctx context.Context) context.Context {
	return context.WithValue(ctx, noQuorumKey{}, NoQuorum)
}

func unlockSource(ctx context.Context) string {
	source, _ := ctx.Value(noQuorumKey{}).(string)
	return source
}
