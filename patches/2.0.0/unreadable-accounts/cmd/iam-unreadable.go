// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A file of an account, group, policy or attachment that cannot be read must not keep the others from
// loading. It may have had a Deny, so it must not simply count as absent either.

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"

	jsoniter "github.com/json-iterator/go"
	"github.com/minio/minio/internal/kms"
	"github.com/minio/pkg/v3/policy"
	"github.com/puzpuzpuz/xsync/v3"
)

var (
	errRecordUnreadable = errors.New("the file is lost, damaged, or encrypted with another key")
	errRecordName       = AdminError{
		Code: "XMinioAdminInvalidArgument", StatusCode: http.StatusBadRequest,
		Message: "The name is invalid or has more than 250 bytes. In a DN, each non-ASCII byte counts as three",
	}
	// unreadableRecords has the names of such files. The value is true if a load has read the file since.
	unreadableRecords sync.Map
)

// isStorableName says whether a drive can have a file of this name.
func isStorableName(name string) bool {
	return IsValidObjectName(name) && !slices.ContainsFunc(strings.Split(name, SlashSeparator), func(segment string) bool { return len(segment) > 255 })
}

// readRecord returns errRecordUnreadable if a load must go on without the file.
func (iamOS *IAMObjectStore) readRecord(ctx context.Context, name string, parse func([]byte) error) (ObjectInfo, error) {
	if !isStorableName(name) {
		return ObjectInfo{}, errConfigNotFound
	}
	content, info, err := readConfigWithMetadata(ctx, iamOS.objAPI, name, ObjectOptions{})
	if err == nil {
		if content, err = decryptData(content, name); err != nil && GlobalKMS != nil && GlobalKMS.Type != kms.Builtin {
			return info, err // The key server may be down.
		} else if err == nil {
			err = parse(content)
		}
		// The parser's error can quote a secret.
		if err != nil && name != getIAMFormatFilePath() {
			err = errRecordUnreadable
		}
	}
	switch {
	case err == nil && ctx.Value(accountsLoadKey{}) != nil:
		unreadableRecords.CompareAndSwap(name, false, true) // Requests do not see its content yet.
	case err == nil || err == errConfigNotFound:
		unreadableRecords.Delete(name)
	case err == errRecordUndecided:
		noteUndecided(ctx, name, content)
		return info, errRecordUnreadable
	case err == errRecordUnreadable:
		unreadableRecords.Store(name, false)
		storageLogOnceIf(ctx, fmt.Errorf("%s cannot be read: %v", name, err), "record-"+name)
	}
	return info, err
}

// readAccountRecord reads anything but a policy. deniedByUnreadable makes up for what it omits.
func (iamOS *IAMObjectStore) readAccountRecord(ctx context.Context, name string, item any) error {
	_, err := iamOS.readRecord(ctx, name, func(content []byte) error {
		return jsoniter.ConfigCompatibleWithStandardLibrary.Unmarshal(content, item)
	})
	if err == errRecordUnreadable {
		return errConfigNotFound
	}
	return err
}

func denyingPolicy() (doc PolicyDoc) {
	doc.parseJSON([]byte(denyEverything))
	return doc
}

func unreadableNames() []string {
	names := []string{}
	for name := range unreadableRecords.Range {
		names = append(names, name.(string))
	}
	slices.Sort(names)
	return names
}

// forgetLoadedRecords follows a load that has replaced the accounts in memory.
func forgetLoadedRecords() {
	for name := range unreadableRecords.Range {
		unreadableRecords.CompareAndDelete(name, true)
	}
}

// forgetRemovedRecords clears the names that no load would read again.
func forgetRemovedRecords(ctx context.Context, api ObjectLayer) {
	for _, name := range unreadableNames() {
		if checkConfig(ctx, api, name) == errConfigNotFound {
			unreadableRecords.Delete(name)
		}
	}
}

// attachmentsUnknown says whether the list of policies of a user, or of one of its groups, is unreadable.
func (store *IAMStoreSys) attachmentsUnknown(user string, groups ...string) bool {
	names := unreadableNames()
	if len(names) == 0 {
		return false
	}
	cache := store.rlock()
	defer store.runlock()
	own := []string{getMappedPolicyPath(user, regUser, false), getMappedPolicyPath(user, stsUser, false)}
	for _, group := range slices.Concat(groups, cache.iamUserGroupMemberships[user].ToSlice()) {
		own = append(own, getMappedPolicyPath(group, regUser, true))
	}
	return slices.ContainsFunc(own, func(name string) bool { return slices.Contains(names, name) })
}

// deniedByUnreadable says whether an unreadable file may deny a request. The members of an
// unreadable group are unknown, so its Deny statements apply to all local users.
func (sys *IAMSys) deniedByUnreadable(args policy.Args) bool {
	names := unreadableNames()
	if len(names) == 0 {
		return false
	}
	user := args.AccountName
	if account, known := sys.store.GetUser(user); known && account.Credentials.ParentUser != "" {
		user = account.Credentials.ParentUser
	}
	// The keys of an unreadable user must not work either: it may be disabled.
	if slices.Contains(names, getUserIdentityPath(user, regUser)) || sys.store.attachmentsUnknown(user, args.Groups...) {
		return true
	}
	if _, local := sys.store.GetUser(user); !local {
		return false
	}
	args.DenyOnly = true
	for _, name := range names {
		if group, found := strings.CutPrefix(path.Dir(name), iamConfigGroupsPrefix); found {
			attached, err := sys.attachedToGroup(group)
			if !errors.Is(err, errNoSuchPolicy) && (err != nil || !sys.GetCombinedPolicy(attached.toSlice()...).IsAllowed(args)) {
				return true
			}
		}
	}
	return false
}

func (sys *IAMSys) attachedToGroup(group string) (MappedPolicy, error) {
	if attached, known := sys.store.GetMappedPolicy(group, true); known {
		return attached, nil
	}
	loaded := xsync.NewMapOf[string, MappedPolicy]()
	err := sys.store.loadMappedPolicy(GlobalContext, group, regUser, true, loaded)
	attached, _ := loaded.Load(group)
	return attached, err
}
