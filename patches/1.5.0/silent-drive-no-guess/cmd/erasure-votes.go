// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// An acknowledged change is on more than half of the drives. Reads, listings, heals and the restore
// of settings all count their votes with these rules.

func isMajority(votes, drives int) bool { return 2*votes > drives }

// decides says whether so many equal answers settle a question. The other drives are then too few
// to hold an acknowledged change alone.
func decides(votes, drives int) bool { return !isMajority(drives-votes, drives) }

// isWriteQuorum says whether a write that so many drives have can have been acknowledged.
func isWriteQuorum(dataShards, holders, drives int) bool {
	return isMajority(holders, drives) && holders >= dataShards
}
