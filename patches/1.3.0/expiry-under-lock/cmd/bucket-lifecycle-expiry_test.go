// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio/internal/bucket/lifecycle"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	xhttp "github.com/minio/minio/internal/http"
)

// describedCopies builds copies from a list such as "b marker, a held", newest first. All are a year old unless "new".
func describedCopies(text string) (copies []storedVersion) {
	for i, item := range strings.Split(text, ", ") {
		words := strings.Fields(item)
		fi := FileInfo{Name: "key", VersionID: strings.TrimPrefix(words[0], nullVersionID), ModTime: UTCNow().AddDate(-1, 0, -i)}
		for _, word := range words[1:] {
			switch word {
			case "new":
				fi.ModTime = UTCNow()
			case "marker":
				fi.Deleted = true
			case "purged":
				fi.Deleted, fi.ReplicationState.VersionPurgeStatusInternal = true, "PENDING"
			case "tiered":
				fi.TransitionStatus = lifecycle.TransitionComplete
			case "held":
				fi.Metadata = lockMetadata("ON", "", 0)
			case "retained":
				fi.Metadata = lockMetadata("", "COMPLIANCE", time.Hour)
			case "tagged":
				fi.Metadata = map[string]string{xhttp.AmzObjectTagging: "old=yes"}
			case "restored":
				fi.Metadata = map[string]string{xhttp.AmzRestore: completedRestoreObj(fi.ModTime).String()}
			}
		}
		copies = append(copies, storedVersion{FileInfo: fi})
	}
	return copies
}

func TestDueExpiries(t *testing.T) {
	const (
		current    = "<Expiration><Days>9</Days></Expiration>"
		tagged     = "<Filter><Tag><Key>old</Key><Value>yes</Value></Tag></Filter>" + current
		all        = "<Expiration><Days>9</Days><ExpiredObjectAllVersions>true</ExpiredObjectAllVersions></Expiration>"
		markers    = "<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>"
		noncurrent = "<NoncurrentVersionExpiration><NoncurrentDays>9</NoncurrentDays></NoncurrentVersionExpiration>"
		keepOne    = "<NoncurrentVersionExpiration><NewerNoncurrentVersions>1</NewerNoncurrentVersions></NoncurrentVersionExpiration>"
	)
	verbs := map[expiryEffect]string{expiryRemoves: "remove", expiryAddsMarker: "hide", expiryEndsRestore: "evict"}
	for _, c := range []struct{ bucket, rule, copies, want string }{
		{"plain", current, "null", "remove null"},
		{"plain", current, "null, null", "remove null, remove null"},
		{"plain", current, "null new, null", ""},
		{"plain", current, "b, a", ""},
		{"plain", tagged, "null tagged", "remove null"},
		{"plain", tagged, "null", ""},
		{"plain", markers, "null restored", ""},
		{"locked", current, "a tiered retained", "hide a"},
		{"versioned", current, "b new, a", ""},
		{"versioned", markers, "a marker", "remove a"},
		{"versioned", markers, "b marker, a", ""},
		{"versioned", markers, "b tiered restored, null tiered restored", "evict b, evict null"},
		{"versioned", noncurrent, "a, a", ""},
		{"versioned", noncurrent, "b new, a, null", "remove null"},
		{"locked", noncurrent, "d, c held, b retained, a", "remove a"},
		{"versioned", noncurrent, "c purged, b, a", "remove a"},
		{"versioned", keepOne, "c, b, b, a", "remove a"},
		{"versioned", all, "b tiered, a", "remove b, remove a"},
		{"versioned", all, "b new, a", ""},
		{"locked", all, "b, a held", ""},
	} {
		rules, err := lifecycle.ParseLifecycleConfig(strings.NewReader(
			"<LifecycleConfiguration><Rule><Status>Enabled</Status>" + c.rule + "</Rule></LifecycleConfiguration>"))
		if err != nil {
			t.Fatal(err)
		}
		evaluator := lifecycle.NewEvaluator(*rules).WithLockRetention(&objectlock.Retention{LockEnabled: c.bucket == "locked"})
		due, err := dueExpiries(evaluator, describedCopies(c.copies), c.bucket != "plain")
		var got []string
		for _, expiry := range due {
			for _, version := range expiry.copies {
				got = append(got, fmt.Sprint(verbs[expiry.effect], " ", version.id()))
			}
		}
		if err != nil || strings.Join(got, ", ") != c.want {
			t.Errorf("%+v: got %v, %v", c, got, err)
		}
	}
}

func TestExpiryHides(t *testing.T) {
	for i, c := range []struct {
		action lifecycle.Action
		read   ObjectOptions
		want   bool
	}{
		{lifecycle.DeleteAction, ObjectOptions{Versioned: true}, true},
		{lifecycle.DeleteAction, ObjectOptions{Versioned: true, VersionID: "a"}, false},
		{lifecycle.DeleteAction, ObjectOptions{VersionSuspended: true, VersionID: "a"}, false},
		{lifecycle.DeleteAction, ObjectOptions{VersionSuspended: true, VersionID: nullVersionID}, true},
		{lifecycle.DeleteVersionAction, ObjectOptions{Versioned: true, VersionID: "a"}, true},
		{lifecycle.DeleteRestoredAction, ObjectOptions{}, false},
	} {
		if got := expiryHides(c.action, c.read); got != c.want {
			t.Errorf("row %d: got %v", i, got)
		}
	}
}
