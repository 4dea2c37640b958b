// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A linked site records when each of its accounts, groups, policies and attachments has changed or was removed.

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	jsoniter "github.com/json-iterator/go"
)

const (
	// Other builds list this file with the accounts, and skip it.
	accountLedgerPath = iamConfigPrefix + "/site-changes.json"
	revocationLimit   = 10000
	revokedTokens     = "tokens/"
)

// accountLedger maps the names of IAM files, and those of tokenRecordName, to their records.
type accountLedger map[string]changeRecord

// changeTimeKey marks a context with the time at which a site without records has made a change.
type changeTimeKey struct{}

func changeTime(ctx context.Context) time.Time {
	if at, sent := ctx.Value(changeTimeKey{}).(time.Time); sent {
		return at
	}
	return UTCNow()
}

// tokenRecordName has a fixed length, because any user can choose a type. "" means all types.
func tokenRecordName(parent, tokenType string) string {
	return revokedTokens + getSHA256Hash([]byte(parent + "\x00" + tokenType))[:32]
}

func (l accountLedger) revokes(file string, token accountFile) bool {
	if !strings.HasPrefix(file, iamConfigSTSPrefix) {
		return false
	}
	parent := token.Facts["parent"]
	revoked := max(l[tokenRecordName(parent, "")].Removed, l[tokenRecordName(parent, token.Facts["type"])].Removed, l[token.owner(file)].Removed)
	return revoked > 0 && token.Written <= revoked
}

func (l accountLedger) set(file string, record changeRecord) {
	if l[file] = record; record.latest() == 0 {
		delete(l, file)
	}
}

// prune keeps that many records of what no longer exists. The user with the most of them loses the
// oldest, so nobody can push out the revocations of others by creating and removing own keys.
func (l accountLedger) prune(limit int) {
	type revocation struct {
		file, fact string
		at         int64
	}
	byUser, count, now := map[string][]revocation{}, 0, time.Now().UnixNano()
	for file, record := range l {
		add := func(fact string, at int64) {
			byUser[record.Parent] = append(byUser[record.Parent], revocation{file, fact, at})
			count++
		}
		if record.Removed > 0 && record.Created <= record.Removed || record.Expires > 0 && record.Expires < now {
			add("", max(record.Removed, record.Expires))
			continue
		}
		for fact, change := range record.Changed {
			if change.Gone {
				add(fact, change.At)
			}
		}
	}
	if count <= limit {
		return
	}
	users := slices.Sorted(maps.Keys(byUser))
	for _, own := range byUser {
		slices.SortFunc(own, func(a, b revocation) int {
			return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.file, b.file), cmp.Compare(a.fact, b.fact))
		})
	}
	for range count - limit {
		user := slices.MaxFunc(users, func(a, b string) int { return len(byUser[a]) - len(byUser[b]) })
		oldest := byUser[user][0]
		if byUser[user] = byUser[user][1:]; oldest.fact == "" {
			delete(l, oldest.file)
			continue
		}
		record := accountState{changeRecord: l[oldest.file]}.clone().changeRecord
		delete(record.Changed, oldest.fact)
		l.set(oldest.file, record)
	}
}

// readOrNothing takes a lost file for absent, so that another site can replace it.
func (iamOS *IAMObjectStore) readOrNothing(ctx context.Context, file string, parse func([]byte) error) (found bool, err error) {
	_, err = iamOS.readRecord(context.WithValue(ctx, accountsLoadKey{}, false), file, parse)
	if err == errConfigNotFound || err == errRecordUnreadable {
		return false, nil
	}
	return err == nil, err
}

func (iamOS *IAMObjectStore) readLedger(ctx context.Context) (accountLedger, error) {
	var ledger accountLedger
	found, err := iamOS.readOrNothing(ctx, accountLedgerPath, func(content []byte) error { return json.Unmarshal(content, &ledger) })
	if !found || ledger == nil {
		return accountLedger{}, err
	}
	return ledger, nil
}

func (iamOS *IAMObjectStore) readAccount(ctx context.Context, ledger accountLedger, file string) (accountState, error) {
	state := accountState{changeRecord: ledger[file]}
	kind, name := kindOfFile(file)
	if kind == kindUnshared {
		return state, nil
	}
	var content accountFile
	var unshared error
	found, err := iamOS.readOrNothing(ctx, file, func(stored []byte) (err error) {
		if content, err = parseAccountFile(file, stored); err == errAccountUnshared {
			unshared, err = err, nil
		}
		return err
	})
	// Other builds store a copy of each built-in policy on a new site.
	if builtin := builtinPolicy(name); kind == kindPolicy && builtin != nil && len(state.Changed) == 0 && content.Facts["policy"] == policyText(*builtin) {
		found = false
	}
	if found {
		state.accountFile = content
	}
	return state, cmp.Or(err, unshared)
}

// withLedger holds the ledger's lock. A caller may hold the lock of the accounts in memory, so change must not take it.
func (iamOS *IAMObjectStore) withLedger(ctx context.Context, change func(ledger accountLedger, save func() error) error) error {
	unlock, err := lockSettings(ctx, accountLedgerPath)
	if err != nil {
		return err
	}
	defer unlock()
	ledger, err := iamOS.readLedger(ctx)
	if err != nil {
		return err
	}
	saved := maps.Clone(ledger)
	return change(ledger, func() error {
		if ledger.prune(revocationLimit); maps.EqualFunc(ledger, saved, changeRecord.equal) {
			return nil
		}
		return iamOS.saveIAMConfig(context.WithoutCancel(ctx), ledger, accountLedgerPath)
	})
}

// isLinked asks the drives, because a starting node takes requests before it knows its sites.
func (iamOS *IAMObjectStore) isLinked(ctx context.Context) bool {
	return checkConfig(ctx, iamOS.objAPI, getSRStateFilePath()) != errConfigNotFound
}

// records leaves out what each login writes, and what a site without records repeats without a time.
func (iamOS *IAMObjectStore) records(ctx context.Context, kind accountKind) bool {
	return kind != kindUnshared && kind != kindToken && (kind != kindSTSPolicies || iamOS.usersSysType == LDAPUsersSysType) &&
		!changeTime(ctx).IsZero() && iamOS.isLinked(ctx)
}

// saveRecorded writes the file first. If the record is then lost, the file's own time stands in for it.
func (iamOS *IAMObjectStore) saveRecorded(ctx context.Context, item any, file string, opts ...options) error {
	kind, _ := kindOfFile(file)
	if !iamOS.records(ctx, kind) {
		return iamOS.saveIAMConfig(ctx, item, file, opts...)
	}
	content, _ := jsoniter.ConfigCompatibleWithStandardLibrary.Marshal(item)
	after, err := parseAccountFile(file, content)
	if err != nil {
		return iamOS.saveIAMConfig(ctx, item, file, opts...)
	}
	return iamOS.withLedger(ctx, func(ledger accountLedger, save func() error) error {
		before, err := iamOS.readAccount(ctx, ledger, file)
		if err != nil && err != errAccountUnshared {
			return err
		}
		if err := iamOS.saveIAMConfig(ctx, item, file, opts...); err != nil {
			return err
		}
		ledger.set(file, before.recordOf(kind, after, changeTime(ctx).UnixNano()))
		if err := save(); err != nil {
			iamLogIf(ctx, fmt.Errorf("unable to record the change of %s for the other sites: %w", file, err))
		}
		return nil
	})
}

// deleteRecorded writes the record first, because nothing else is left of a removal.
func (iamOS *IAMObjectStore) deleteRecorded(ctx context.Context, file string) error {
	kind, _ := kindOfFile(file)
	if !iamOS.records(ctx, kind) || !isStorableName(file) || checkConfig(ctx, iamOS.objAPI, file) == errConfigNotFound {
		return iamOS.deleteIAMConfig(ctx, file)
	}
	return iamOS.withLedger(ctx, func(ledger accountLedger, save func() error) error {
		before, err := iamOS.readAccount(ctx, ledger, file)
		if err == nil {
			ledger.set(file, before.recordOf(kind, accountFile{}, changeTime(ctx).UnixNano()))
			err = save()
		}
		if err != nil && !errors.Is(err, errAccountUnshared) {
			return err
		}
		return iamOS.deleteIAMConfig(ctx, file)
	})
}

// revokeOnAllSites revokes the tokens that were issued until now, on whichever site.
func (sys *IAMSys) revokeOnAllSites(ctx context.Context, parent, tokenType string) error {
	iamOS := accountStore()
	if iamOS == nil || parent == "" || parent == globalActiveCred.AccessKey || !iamOS.isLinked(ctx) {
		return sys.revokeOnAllNodes(ctx, parent, tokenType)
	}
	name := tokenRecordName(parent, tokenType)
	recorded := iamOS.withLedger(ctx, func(ledger accountLedger, save func() error) error {
		ledger.set(name, changeRecord{Removed: max(UTCNow().UnixNano(), ledger[name].Removed+1), Parent: parent})
		return save()
	})
	err := cmp.Or(sys.revokeOnAllNodes(ctx, parent, tokenType), recorded)
	replLogIf(ctx, globalSiteReplicationSys.shareAccounts(ctx, nil, name))
	return err
}

// accountStore is nil with etcd, whose accounts are replicated as by other builds.
func accountStore() *IAMObjectStore {
	if !globalIAMSys.Initialized() {
		return nil
	}
	iamOS, _ := globalIAMSys.store.IAMStorageAPI.(*IAMObjectStore)
	return iamOS
}
