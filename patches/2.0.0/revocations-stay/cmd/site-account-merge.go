// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// Applies what another site knows about accounts to the drives and to the memory of all nodes.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// accountBundle describes some files. Records also has the records of their owners.
type accountBundle struct {
	Files   map[string]accountFile `json:"files,omitempty"`
	Records accountLedger          `json:"records,omitempty"`
}

// owners returns the files on which the file or one of its facts depends.
func (s accountState) owners(file string) []string {
	owners := []string{s.owner(file)}
	for _, fact := range factNames(s) {
		owners = append(owners, ownerOfFact(fact))
	}
	return owners
}

func bundleOf(ledger accountLedger, states map[string]accountState) accountBundle {
	bundle := accountBundle{map[string]accountFile{}, accountLedger{}}
	for file, state := range states {
		bundle.Files[file] = state.accountFile
		bundle.Records.set(file, state.changeRecord)
		for _, owner := range state.owners(file) {
			bundle.Records.set(owner, ledger[owner])
		}
	}
	return bundle
}

// readAllAccounts returns what it can read. It reads the ledger first, so no record is newer than its file.
func (iamOS *IAMObjectStore) readAllAccounts(ctx context.Context) (accountLedger, map[string]accountState, error) {
	ledger, err := iamOS.readLedger(ctx)
	if err != nil {
		return nil, nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	states, listed := map[string]accountState{}, map[string]bool{}
	for item := range listIAMConfigItems(ctx, iamOS.objAPI, iamConfigPrefix+SlashSeparator) {
		if item.Err != nil {
			return nil, nil, item.Err
		}
		file := iamConfigPrefix + SlashSeparator + item.Item
		listed[file] = true
		state, failed := iamOS.readAccount(ctx, ledger, file)
		if failed == nil && (state.exists() || state.latest() > 0) {
			states[file] = state
		} else if failed != errAccountUnshared && !strings.HasPrefix(file, iamConfigSTSPrefix) {
			err = cmp.Or(err, failed)
		}
	}
	for file, record := range ledger {
		if !listed[file] {
			states[file] = accountState{changeRecord: record}
		}
	}
	return ledger, states, err
}

// rewriteAccount changes one file and its record, under the lock that requests take for that file.
func (iamOS *IAMObjectStore) rewriteAccount(ctx context.Context, file string, change func(accountLedger, accountState) accountState) error {
	kind, name := kindOfFile(file)
	unlock, err := lockSettings(ctx, pathJoin(accountLayouts[kind].lock, name))
	if err != nil {
		return err
	}
	defer unlock()
	written := false
	rewrite := func(ledger accountLedger, save func() error) error {
		before, err := iamOS.readAccount(ctx, ledger, file)
		if err != nil {
			return err
		}
		after := change(ledger, before)
		if written = !maps.Equal(before.Facts, after.Facts); written {
			if err := iamOS.writeAccount(ctx, file, after.accountFile); err != nil {
				return err
			}
		}
		ledger.set(file, after.changeRecord)
		return save()
	}
	if kind != kindToken {
		err = iamOS.withLedger(ctx, rewrite)
	} else if ledger, failed := iamOS.readLedger(ctx); failed != nil {
		err = failed
	} else {
		err = rewrite(ledger, func() error { return nil }) // Logins do not queue for the ledger.
	}
	if written {
		err = cmp.Or(err, globalIAMSys.reloadOnAllNodes(ctx, file))
	}
	if err == nil || err == errAccountUnshared {
		return nil
	}
	return fmt.Errorf("%s: %w", file, err)
}

func (iamOS *IAMObjectStore) writeAccount(ctx context.Context, file string, content accountFile) error {
	if len(content.Facts) == 0 {
		if err := iamOS.deleteIAMConfig(ctx, file); err != errConfigNotFound {
			return err
		}
		return nil
	}
	item, err := content.stored(file)
	if err != nil {
		return err
	}
	return iamOS.saveIAMConfig(ctx, item, file)
}

func (sys *IAMSys) reloadOnAllNodes(ctx context.Context, file string) error {
	err := sys.loadWatchedEvent(ctx, iamWatchEvent{keyPath: file})
	var peers []NotificationPeerErr
	switch kind, name := kindOfFile(file); kind {
	case kindPolicy:
		peers = globalNotificationSys.LoadPolicy(ctx, name)
	case kindUser, kindToken:
		peers = globalNotificationSys.LoadUser(ctx, name, kind == kindToken)
	case kindGroup:
		peers = globalNotificationSys.LoadGroup(ctx, name)
	case kindKey:
		peers = globalNotificationSys.LoadServiceAccount(ctx, name)
	case kindSTSPolicies:
		peers = globalNotificationSys.LoadPolicyMapping(ctx, name, stsUser, false)
	default:
		peers = globalNotificationSys.LoadPolicyMapping(ctx, name, regUser, kind == kindGroupPolicies)
	}
	for _, peer := range peers {
		iamLogIf(ctx, peer.Err)
	}
	return err
}

// dropVoid removes revoked tokens, and what belongs to the owners whose removal this site has missed.
func (iamOS *IAMObjectStore) dropVoid(ctx context.Context, ledger accountLedger, states map[string]accountState, removals accountLedger) (err error) {
	drop := func(file string, ledger accountLedger, state accountState) accountState {
		nothing := accountState{changeRecord: changeRecord{Removed: state.Removed}}
		if ledger.revokes(file, state.accountFile) || removals.revokes(file, state.accountFile) {
			return nothing
		}
		kept := state.replaceOwned(file, func(owner string) bool { return ledger[owner].missed(removals[owner].Removed) }, nothing)
		if len(kept.Facts) < len(state.Facts) {
			kept.Written = 0 // Without a record of a fact, the other site's file decides.
		}
		return kept
	}
	for file, state := range states {
		if kept := drop(file, ledger, state); !maps.Equal(kept.Facts, state.Facts) || len(kept.Changed) < len(state.Changed) {
			err = errors.Join(err, iamOS.rewriteAccount(ctx, file, func(l accountLedger, s accountState) accountState { return drop(file, l, s) }))
		}
	}
	return err
}

// applyRemovals records the removals last, so that the next comparison repeats an interrupted one.
func (iamOS *IAMObjectStore) applyRemovals(ctx context.Context, ledger, removals accountLedger) (err error) {
	owners := false
	for file, removal := range removals {
		kind, _ := kindOfFile(file)
		owners = owners || kind != kindKey
		if state, failed := iamOS.readAccount(ctx, ledger, file); failed == nil && !state.exists() {
			continue
		}
		err = errors.Join(err, iamOS.rewriteAccount(ctx, file, func(_ accountLedger, state accountState) accountState {
			if state.settled().missed(removal.Removed) {
				state.accountFile = accountFile{}
			}
			return state
		}))
	}
	if owners {
		current, states, failed := iamOS.readAllAccounts(ctx)
		err = errors.Join(err, failed, iamOS.dropVoid(ctx, current, states, removals))
	}
	if err != nil {
		return err
	}
	return iamOS.withLedger(ctx, func(ledger accountLedger, save func() error) error {
		for file, removal := range removals {
			if ledger[file].missed(removal.Removed) {
				ledger.set(file, changeRecord{Removed: removal.Removed, Parent: removal.Parent})
			}
		}
		return save()
	})
}

func (iamOS *IAMObjectStore) mergeBundle(ctx context.Context, theirs accountBundle) error {
	ledger, err := iamOS.readLedger(ctx)
	if err != nil {
		return err
	}
	removals := accountLedger{}
	for file, record := range theirs.Records {
		kind, _ := kindOfFile(file)
		if (kind >= kindPolicy && kind <= kindKey || strings.HasPrefix(file, revokedTokens)) && ledger[file].missed(record.Removed) {
			removals[file] = record
		}
	}
	kinds := map[string]accountKind{}
	onlyLogin := len(removals) == 0
	for file := range theirs.Files {
		if kind, _ := kindOfFile(file); kind != kindUnshared {
			kinds[file], onlyLogin = kind, onlyLogin && kind >= kindSTSPolicies
		}
	}
	if onlyLogin {
		return iamOS.mergeFiles(ctx, ledger, theirs, kinds)
	}
	// No other site may bring a file back between its deletion and the record of that.
	unlock, err := lockSettings(ctx, "site-accounts")
	if err != nil {
		return err
	}
	defer unlock()
	var failed error
	if len(removals) > 0 {
		failed = iamOS.applyRemovals(ctx, ledger, removals)
	}
	if failed != nil {
		// A new user must not meet what is left of its predecessor. Other changes go on.
		maps.DeleteFunc(kinds, func(file string, _ accountKind) bool {
			sent := accountState{accountFile: theirs.Files[file]}
			return slices.ContainsFunc(append(sent.owners(file), file), func(one string) bool { return removals[one].Removed > 0 })
		})
	}
	if ledger, err = iamOS.readLedger(ctx); err == nil {
		err = iamOS.mergeFiles(ctx, ledger, theirs, kinds)
	}
	return errors.Join(failed, err)
}

func (iamOS *IAMObjectStore) mergeFiles(ctx context.Context, ledger accountLedger, theirs accountBundle, kinds map[string]accountKind) (err error) {
	merge := func(file string, ledger accountLedger, ours accountState) accountState {
		if ledger.revokes(file, theirs.Files[file]) {
			return ours
		}
		void := func(owner string) bool { return theirs.Records[owner].missed(ledger[owner].Removed) }
		sent := accountState{theirs.Files[file], theirs.Records[file]}
		return mergeAccount(kinds[file], ours, sent.replaceOwned(file, void, ours.settled()))
	}
	onlyRecords := accountLedger{}
	for _, file := range slices.SortedFunc(maps.Keys(kinds), func(a, b string) int { return int(kinds[a] - kinds[b]) }) {
		ours, failed := iamOS.readAccount(ctx, ledger, file)
		if failed == errAccountUnshared {
			continue
		}
		if merged := merge(file, ledger, ours); failed != nil || !maps.Equal(merged.Facts, ours.Facts) {
			err = errors.Join(err, iamOS.rewriteAccount(ctx, file, func(l accountLedger, s accountState) accountState { return merge(file, l, s) }))
		} else if merged.latest() > 0 && !merged.equal(ours.changeRecord) {
			onlyRecords[file] = merged.changeRecord
		}
	}
	if len(onlyRecords) == 0 {
		return err
	}
	return errors.Join(err, iamOS.withLedger(ctx, func(current accountLedger, save func() error) error {
		for file, record := range onlyRecords {
			if current[file].equal(ledger[file]) {
				current.set(file, record)
			}
		}
		return save()
	}))
}
