// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"errors"
	"testing"
	"time"

	"github.com/minio/minio/internal/bucket/replication"
	"github.com/minio/pkg/v3/policy"
)

func lockMetadata(hold, mode string, remaining time.Duration) map[string]string {
	return map[string]string{
		"x-amz-object-lock-legal-hold":        hold,
		"x-amz-object-lock-mode":              mode,
		"x-amz-object-lock-retain-until-date": UTCNow().Add(remaining).Format(time.RFC3339),
	}
}

func TestCheckRemoval(t *testing.T) {
	always, never := func(ObjectInfo, policy.Action) bool { return true }, func(ObjectInfo, policy.Action) bool { return false }
	granted, denied := newLockBypass(false, always), newLockBypass(false, never)
	source, restrictedSource := newLockBypass(true, always), newLockBypass(true, never)
	for name, c := range map[string]struct {
		metadata map[string]string
		deleted  bool
		status   replication.StatusType
		bypass   lockBypass
		want     error
	}{
		"no lock":                {},
		"released hold":          {metadata: lockMetadata("OFF", "", 0)},
		"hold":                   {metadata: lockMetadata("ON", "", 0), want: ObjectLocked{}},
		"hold with bypass":       {metadata: lockMetadata("ON", "GOVERNANCE", time.Hour), bypass: granted, want: ObjectLocked{}},
		"hold after retention":   {metadata: lockMetadata("ON", "COMPLIANCE", -time.Hour), want: ObjectLocked{}},
		"compliance with bypass": {metadata: lockMetadata("", "COMPLIANCE", time.Hour), bypass: granted, want: ObjectLocked{}},
		"expired compliance":     {metadata: lockMetadata("", "COMPLIANCE", -time.Hour)},
		"governance":             {metadata: lockMetadata("", "GOVERNANCE", time.Hour), want: ObjectLocked{}},
		"governance with bypass": {metadata: lockMetadata("", "GOVERNANCE", time.Hour), bypass: granted},
		"bypass not permitted":   {metadata: lockMetadata("", "GOVERNANCE", time.Hour), bypass: denied, want: errAuthentication},
		"expired governance":     {metadata: lockMetadata("", "GOVERNANCE", -time.Hour), bypass: denied},
		"replicated, governance": {metadata: lockMetadata("", "GOVERNANCE", time.Hour), bypass: source},
		"replicated, denied":     {metadata: lockMetadata("", "GOVERNANCE", time.Hour), bypass: restrictedSource, want: errAuthentication},
		"replicated, compliance": {metadata: lockMetadata("ON", "COMPLIANCE", time.Hour), status: replication.Replica, bypass: source, want: ObjectLocked{}},
		"held replica":           {metadata: lockMetadata("ON", "", 0), status: replication.Replica, bypass: source},
		"held replica, client":   {metadata: lockMetadata("ON", "", 0), status: replication.Replica, bypass: granted, want: ObjectLocked{}},
		"held replica, denied":   {metadata: lockMetadata("ON", "", 0), status: replication.Replica, bypass: restrictedSource, want: ObjectLocked{}},
		"held original":          {metadata: lockMetadata("ON", "", 0), bypass: source, want: ObjectLocked{}},
		"purge after a bypass":   {metadata: lockMetadata("", "GOVERNANCE", time.Hour), deleted: true},
	} {
		if got := checkRemoval(ObjectInfo{UserDefined: c.metadata, DeleteMarker: c.deleted, ReplicationStatus: c.status}, c.bypass); !errors.Is(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestRemovedVersionID(t *testing.T) {
	for name, c := range map[string]struct {
		opts     ObjectOptions
		id, want string
	}{
		"no versioning":   {ObjectOptions{}, "", nullVersionID},
		"suspended":       {ObjectOptions{VersionSuspended: true}, "", nullVersionID},
		"delete marker":   {ObjectOptions{Versioned: true}, "", ""},
		"named version":   {ObjectOptions{Versioned: true}, "a", "a"},
		"bulk":            {ObjectOptions{PrefixEnabledFn: func(string) bool { return true }}, "", ""},
		"excluded prefix": {ObjectOptions{PrefixEnabledFn: func(string) bool { return false }}, "", nullVersionID},
	} {
		if got := removedVersionID("key", c.id, c.opts); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
