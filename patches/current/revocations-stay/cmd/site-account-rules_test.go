// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"fmt"
	"maps"
	"math/rand"
	"testing"
)

func (s accountState) changedTo(kind accountKind, facts map[string]string, at int64) accountState {
	file := accountFile{Facts: facts, Written: at}
	if len(facts) == 0 {
		file = accountFile{}
	}
	return accountState{file, s.recordOf(kind, file, at)}
}

// Three sites change one group and compare it in a random order.
func TestSitesAgreeAndKeepEachRevocation(t *testing.T) {
	for seed := range int64(3000) {
		random := rand.New(rand.NewSource(seed))
		var sites [3]accountState
		var lastCreation, lastRemoval int64
		lastWasRevocation := map[string]bool{}
		for at := int64(10); at < 300; at += 10 {
			site := &sites[random.Intn(3)]
			facts, member := site.clone().Facts, fmt.Sprint(memberFact, random.Intn(3))
			switch choice := random.Intn(10); {
			case choice < 4:
				*site = mergeAccount(kindGroup, *site, sites[random.Intn(3)])
			case !site.exists():
				*site, lastCreation = site.changedTo(kindGroup, map[string]string{"status": "enabled"}, at), at
			case choice == 4:
				*site, lastRemoval = site.changedTo(kindGroup, nil, at), at
			default:
				if lastWasRevocation[member] = facts[member] != ""; lastWasRevocation[member] {
					delete(facts, member)
				} else {
					facts[member] = "yes"
				}
				if site.Created <= lastRemoval {
					delete(lastWasRevocation, member) // A change of the removed group says nothing about its successor.
				}
				*site = site.changedTo(kindGroup, facts, at)
			}
		}
		for _, pair := range [][2]int{{0, 1}, {0, 2}, {1, 0}, {2, 0}, {0, 1}, {0, 2}} {
			sites[pair[0]] = mergeAccount(kindGroup, sites[pair[0]], sites[pair[1]])
		}
		for _, site := range sites {
			if site.digest("") != sites[0].digest("") || site.exists() != (lastCreation > lastRemoval) {
				t.Fatalf("seed %d: created %d, removed %d: %v", seed, lastCreation, lastRemoval, sites)
			}
			for member, revoked := range lastWasRevocation {
				if site.Facts[member] != "" && (revoked && lastRemoval == 0 || site.Changed[member].At <= lastRemoval) {
					t.Fatalf("seed %d: %s is back: %v", seed, member, sites)
				}
			}
		}
	}
}

func TestKeyThatExpiredEarlyDoesNotComeBack(t *testing.T) {
	key := map[string]string{"secret": "s", "parent": "p", "expiry": "1970-01-01T00:00:00Z"}
	both := accountState{}.changedTo(kindKey, key, 10)
	limited := maps.Clone(key)
	limited["expiry"] = "2001-01-01T00:00:00Z"
	expired := accountState{changeRecord: both.changedTo(kindKey, limited, 20).changeRecord}
	if mergeAccount(kindKey, both, expired).exists() || mergeAccount(kindKey, expired, both).exists() {
		t.Error("the key is back")
	}
	if lost := (accountState{changeRecord: both.changeRecord}); !mergeAccount(kindKey, both, lost).exists() {
		t.Error("a lost file counts as a removal")
	}
}

func TestOneUserCannotPushOutOtherRevocations(t *testing.T) {
	ledger := accountLedger{
		"leaver": {Removed: 1},
		"stolen": {Removed: 2, Parent: "owner"},
		"group":  {Created: 1, Changed: map[string]factChange{"gone": {At: 3, Gone: true}, "stays": {At: 1}}},
	}
	for number := range int64(100) {
		ledger[fmt.Sprint("key", number)] = changeRecord{Removed: 10 + number, Parent: "flooder"}
	}
	ledger.prune(10)
	if len(ledger) != 10 || ledger["leaver"].Removed == 0 || ledger["stolen"].Removed == 0 || len(ledger["group"].Changed) != 2 || ledger["key99"].Removed == 0 {
		t.Fatal(ledger)
	}
	if ledger.prune(0); len(ledger) != 1 || len(ledger["group"].Changed) != 1 {
		t.Fatal(ledger)
	}
}
