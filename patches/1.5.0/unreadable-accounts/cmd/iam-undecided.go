// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// If one drive has an IAM file, one lacks it and one is silent, the file is either new or deleted.
// A load leaves it out, and what depends on it gets 503 until the drives decide.

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/puzpuzpuz/xsync/v3"
)

var (
	errRecordUndecided = errors.New("the drives that answer disagree")
	// undecidedRecords maps the names of such files to the members, if the file is a group's.
	undecidedRecords = xsync.NewMapOf[string, *GroupInfo]()
	settling         sync.Once
	// A removal looks for the keys, groups or attachments that belong to it.
	needsAllRecords = regexp.MustCompile(`/list-|/remove-|/groups$|/policy-entities$`)
)

// noteUndecided takes the content of the newest copy, which files of other builds do not have.
func noteUndecided(ctx context.Context, name string, content []byte) {
	group := &GroupInfo{}
	if strings.HasPrefix(name, iamConfigGroupsPrefix) {
		if plain, err := decryptData(content, name); err != nil || json.Unmarshal(plain, group) != nil {
			unreadableRecords.Store(name, false)
		}
	}
	undecidedRecords.Store(name, group)
	storageLogOnceIf(ctx, fmt.Errorf("%s: %v, so its accounts get 503 until an offline drive returns or is replaced", name, errRecordUndecided), "undecided-"+name)
	settling.Do(func() { go globalIAMSys.settleRecords(GlobalContext) })
}

// settleRecords loads each file by itself, because frequent logins overtake every load of all accounts.
func (sys *IAMSys) settleRecords(ctx context.Context) {
	<-sys.configLoaded
	for ctx.Err() == nil {
		started := time.Now()
		for name, noted := range undecidedRecords.Range {
			if sys.loadDecided(ctx, name) {
				// If a load has noted the file again, it may also have left it out again.
				undecidedRecords.Compute(name, func(now *GroupInfo, _ bool) (*GroupInfo, bool) { return now, now == noted })
			}
		}
		time.Sleep(250*time.Millisecond + min(4*time.Since(started), 5*time.Second))
	}
}

// loadDecided tries the file first, since the load holds a lock that every request needs.
func (sys *IAMSys) loadDecided(ctx context.Context, name string) bool {
	acceptingLoss := context.WithValue(ctx, accountsLoadKey{}, false)
	switch _, err := readConfig(acceptingLoss, newObjectLayerFn(), name); err {
	case nil, errConfigNotFound:
	case errRecordUnreadable:
		ctx = acceptingLoss
	default:
		return false
	}
	return sys.loadWatchedEvent(ctx, iamWatchEvent{keyPath: name}) == nil
}

func anyUndecided(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		_, found := undecidedRecords.Load(name)
		return found
	})
}

func identityUndecided(name string) bool {
	return anyUndecided(getUserIdentityPath(name, regUser), getUserIdentityPath(name, svcUser))
}

// accountUndecided says whether an undecided file may change what an access key is allowed to do.
func (store *IAMStoreSys) accountUndecided(accessKey string) bool {
	if undecidedRecords.Size() == 0 {
		return false
	}
	user := accessKey
	account, _ := store.GetUser(accessKey)
	if account.Credentials.ParentUser != "" {
		user = account.Credentials.ParentUser
	}
	cache := store.rlock()
	defer store.runlock()
	attachedUndecided := func(attachments *xsync.MapOf[string, MappedPolicy], name string, kind IAMUserType, isGroup bool) bool {
		attached, _ := attachments.Load(name)
		return anyUndecided(getMappedPolicyPath(name, kind, isGroup)) ||
			slices.ContainsFunc(attached.toSlice(), func(policy string) bool { return anyUndecided(getPolicyDocPath(policy)) })
	}
	groups := slices.Concat(account.Credentials.Groups, cache.iamUserGroupMemberships[user].ToSlice())
	for name, group := range undecidedRecords.Range {
		if slices.Contains(group.Members, user) {
			groups = append(groups, strings.TrimPrefix(path.Dir(name), iamConfigGroupsPrefix))
		}
	}
	return identityUndecided(accessKey) || identityUndecided(user) ||
		attachedUndecided(cache.iamUserPolicyMap, user, regUser, false) || attachedUndecided(cache.iamSTSPolicyMap, user, stsUser, false) ||
		slices.ContainsFunc(groups, func(group string) bool {
			_, hasPolicies := cache.iamGroupPolicyMap.Load(group)
			return hasPolicies && anyUndecided(getGroupInfoPath(group)) || attachedUndecided(cache.iamGroupPolicyMap, group, regUser, true)
		})
}

// asksAboutUndecided says whether an admin request would take an undecided file for absent.
func asksAboutUndecided(r *http.Request) bool {
	if undecidedRecords.Size() == 0 || !aboutAccounts.MatchString(r.URL.Path) {
		return false
	}
	query := r.URL.Query()
	account, group := query.Get("accessKey"), query.Get("group")
	if query.Get("isGroup") == "true" {
		group = query.Get("userOrGroup")
	} else if query.Has("userOrGroup") {
		account = query.Get("userOrGroup")
	}
	return needsAllRecords.MatchString(r.URL.Path) || identityUndecided(account) ||
		anyUndecided(getGroupInfoPath(group), getPolicyDocPath(query.Get("name"))) ||
		r.Method == http.MethodGet && globalIAMSys.store.accountUndecided(account)
}
