// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"errors"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio/internal/grid"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
	"github.com/puzpuzpuz/xsync/v3"
)

const secretOfTests = "a-secret-of-these-tests"

// accountsOfOneNode starts no background load. The object layer is the global one.
func accountsOfOneNode(t *testing.T) *IAMSys {
	t.Helper()
	drives, err := getRandomDisks(1)
	succeeds(t, err)
	ctx, cancel := context.WithCancel(context.Background())
	api, _, err := initObjectLayer(ctx, mustGetPoolEndpoints(0, drives...))
	succeeds(t, err)
	former := newObjectLayerFn()
	setObjectLayer(api)
	t.Cleanup(func() {
		cancel()
		setObjectLayer(former)
		os.RemoveAll(drives[0])
	})
	globalIAMSys.initStore(api, nil)
	succeeds(t, globalIAMSys.Load(ctx, true))
	_, err = globalIAMSys.CreateUser(ctx, "app", madmin.AddOrUpdateUserReq{SecretKey: secretOfTests, Status: madmin.AccountEnabled})
	succeeds(t, err)
	succeeds(t, addKeyOfApp(globalIAMSys, "key"))
	return globalIAMSys
}

func succeeds(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func addKeyOfApp(sys *IAMSys, key string) error {
	_, _, err := sys.NewServiceAccount(context.Background(), "app", nil, newServiceAccountOpts{accessKey: key, secretKey: secretOfTests})
	return err
}

func missKey(sys *IAMSys, key string) {
	delete(sys.store.lock().iamUsersMap, key)
	sys.store.unlock()
}

// watchedAccounts calls `read` after each read of an account, group or policy, and returns its error.
type watchedAccounts struct {
	IAMStorageAPI
	read func(name string) error
}

func (s watchedAccounts) loadUser(ctx context.Context, name string, kind IAMUserType, m map[string]UserIdentity) error {
	if err := s.IAMStorageAPI.loadUser(ctx, name, kind, m); err != nil {
		return err
	}
	return s.read(name)
}

func (s watchedAccounts) loadGroup(_ context.Context, name string, _ map[string]GroupInfo) error {
	return s.read(name)
}

func (s watchedAccounts) loadPolicyDoc(_ context.Context, name string, _ map[string]PolicyDoc) error {
	return s.read(name)
}

func TestLateNoticeOfADeletionSparesTheNewAccount(t *testing.T) {
	sys, peer := accountsOfOneNode(t), &peerRESTServer{}
	peer.DeleteServiceAccountHandler(grid.NewMSSWith(map[string]string{peerRESTUser: "key"}))
	peer.DeleteUserHandler(grid.NewMSSWith(map[string]string{peerRESTUser: "app"}))
	for name, kind := range map[string]IAMUserType{"app": regUser, "key": svcUser} {
		if err := sys.store.loadUser(t.Context(), name, kind, map[string]UserIdentity{}); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	succeeds(t, sys.store.deleteUserIdentity(t.Context(), "key", svcUser))
	peer.DeleteUserHandler(grid.NewMSSWith(map[string]string{peerRESTUser: "app"}))
	if _, known := sys.store.GetUser("key"); known {
		t.Error("the predecessor's key stays in memory")
	}
}

func TestNewAccessKeyReplacesNoneThatTheNodeHasMissed(t *testing.T) {
	sys := accountsOfOneNode(t)
	missKey(sys, "key")
	if err := addKeyOfApp(sys, "key"); !errors.Is(err, errIAMServiceAccountNotAllowed) {
		t.Errorf("got %v", err)
	}
}

func TestLoadOfAnAccountUndoesNoChange(t *testing.T) {
	sys := accountsOfOneNode(t)
	missKey(sys, "key")
	drives, disabled := sys.store.IAMStorageAPI, false
	sys.store.IAMStorageAPI = watchedAccounts{drives, func(name string) (err error) {
		if name == "app" && !disabled {
			disabled = true
			_, err = sys.store.SetUserStatus(t.Context(), "app", madmin.AccountDisabled)
		}
		return err
	}}
	succeeds(t, sys.store.LoadUser(t.Context(), "key"))
	user, _ := sys.store.GetUser("app")
	if _, loaded := sys.store.GetUser("key"); !loaded || user.Credentials.IsValid() {
		t.Errorf("key loaded: %v, user: %s", loaded, user.Credentials.Status)
	}
}

func TestMissedKeyOfAnExternalUserIsLoaded(t *testing.T) {
	sys := accountsOfOneNode(t)
	_, _, err := sys.NewServiceAccount(t.Context(), "external", nil, newServiceAccountOpts{accessKey: "other", secretKey: secretOfTests})
	succeeds(t, err)
	missKey(sys, "other")
	if _, found := sys.GetUser(t.Context(), "other"); !found {
		t.Error("the key is unknown")
	}
}

func TestCancelledListingOfPoliciesReplacesNone(t *testing.T) {
	sys := accountsOfOneNode(t)
	_, err := sys.SetPolicy(t.Context(), "readwrite", denyingPolicy().Policy)
	succeeds(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for range 50 {
		if _, err := sys.ListPolicies(ctx, ""); err == nil {
			t.Fatal("an incomplete listing has replaced the policies")
		}
	}
}

func TestPolicyThatCannotBeLoadedDenies(t *testing.T) {
	sys := accountsOfOneNode(t)
	sys.store.IAMStorageAPI = watchedAccounts{sys.store.IAMStorageAPI, func(string) error { return errErasureReadQuorum }}
	if sys.GetCombinedPolicy("readwrite", "limits").IsAllowed(policy.Args{Action: policy.GetObjectAction, BucketName: "b", ObjectName: "k"}) {
		t.Error("the other policy decides alone")
	}
}

func TestMissingGroupIsLoadedWithoutReaders(t *testing.T) {
	sys := accountsOfOneNode(t)
	drives := sys.store.IAMStorageAPI.(*IAMObjectStore)
	sys.store.IAMStorageAPI = watchedAccounts{drives, func(string) error {
		if drives.TryRLock() {
			drives.RUnlock()
			t.Error("requests can read the map of groups meanwhile")
		}
		return errNoSuchGroup
	}}
	sys.GetGroupDescription("team")
}

func TestChangeOfTagsIsAuthorizedAgainUnderTheLock(t *testing.T) {
	accountsOfOneNode(t)
	ctx, api := t.Context(), newObjectLayerFn()
	succeeds(t, api.MakeBucket(ctx, "bucket", MakeBucketOptions{}))
	tagged := ObjectOptions{UserDefined: map[string]string{xhttp.AmzObjectTagging: "level=secret"}}
	_, err := api.PutObject(ctx, "bucket", "key", mustGetPutObjReader(t, strings.NewReader("x"), 1, "", ""), tagged)
	succeeds(t, err)
	opts := ObjectOptions{EvalMetadataFn: ifTagsChanged("level=public", func(ObjectInfo) APIErrorCode { return ErrAccessDenied })}
	if _, err := api.PutObjectTags(ctx, "bucket", "key", "level=public", opts); err == nil {
		t.Error("the tags were replaced")
	}
	if _, err := api.DeleteObjectTags(ctx, "bucket", "key", opts); err == nil {
		t.Error("the tags were removed")
	}
}

// slowMappings calls `wait` in place of each read of a policy mapping.
type slowMappings struct {
	IAMStorageAPI
	wait func()
}

func (s slowMappings) loadMappedPolicy(context.Context, string, IAMUserType, bool, *xsync.MapOf[string, MappedPolicy]) error {
	s.wait()
	return errNoSuchPolicy
}

func TestSessionsWithOtherGroupsShareNoPolicies(t *testing.T) {
	store := accountsOfOneNode(t).store
	for _, name := range []string{"readwrite", "readonly"} {
		_, err := store.AddUsersToGroup(t.Context(), name, nil)
		succeeds(t, err)
		_, err = store.PolicyDBSet(t.Context(), name, name, regUser, true)
		succeeds(t, err)
	}
	var began atomic.Bool
	var second []string
	done := make(chan struct{})
	store.IAMStorageAPI = slowMappings{store.IAMStorageAPI, func() {
		if began.Swap(true) {
			return
		}
		go func() {
			defer close(done)
			second, _ = store.PolicyDBGet("external", "readonly")
		}()
		select {
		case <-done:
		case <-time.After(time.Second):
		}
	}}
	_, err := store.PolicyDBGet("external", "readwrite")
	succeeds(t, err)
	if <-done; strings.Join(second, ",") != "readonly" {
		t.Errorf("the second session has %v", second)
	}
}
