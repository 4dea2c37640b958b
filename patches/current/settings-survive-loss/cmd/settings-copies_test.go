// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func settingsCopy(content string, written int64) FileInfo {
	fi := FileInfo{Size: int64(len(content)), ModTime: time.Unix(written, 0), Metadata: map[string]string{}}
	stored, record := erasureObjects{setDriveCount: 3}.withWholeCopy(minioMetaBucket, serverConfigPath, fi.Size, strings.NewReader(content))
	io.Copy(io.Discard, stored)
	record(fi.Metadata)
	return fi
}

// o and n are the old and the new content. l is the latest, written by a build without whole copies.
var settingsCopies = map[rune]FileInfo{'o': settingsCopy("old", 1), 'n': settingsCopy("new", 2), 'l': {Size: 3, ModTime: time.Unix(3, 0)}}

func TestJudgeSettings(t *testing.T) {
	for state, want := range map[string][2]settingsVerdict{ // Permanent, deletable.
		"no-":  {settingsRestorable, settingsRestorable},
		"no?":  {settingsRestorable, settingsRestorable},
		"nxx":  {settingsRestorable, settingsRestorable},
		"n--":  {settingsRestorable, settingsAsRead},
		"nx-":  {settingsRestorable, settingsLost},
		"n-?":  {settingsUsable, settingsUndecided},
		"nx?":  {settingsUsable, settingsUsable},
		"n??":  {settingsOffline, settingsOffline},
		"--?":  {settingsAsRead, settingsAsRead},
		"xxx":  {settingsLost, settingsLost},
		"lo-":  {settingsLost, settingsLost},
		"lo?":  {settingsUndecided, settingsUndecided},
		"l--":  {settingsAsRead, settingsAsRead},
		"no??": {settingsOffline, settingsOffline},
		"no-?": {settingsRestorable, settingsRestorable},
	} {
		copies := copiesOfState(state, settingsCopies)
		if got := [2]settingsVerdict{copies.judgeSettings(true), copies.judgeSettings(false)}; got != want {
			t.Errorf("%s: got %v, want %v", state, got, want)
		}
	}
}

func TestJudgeSettingsUndoesNoAcknowledgedChange(t *testing.T) {
	for state := range driveStatesOf("onl-x?", 5) {
		copies := copiesOfState(state, settingsCopies)
		most := func(letters string) bool { return 2*drivesIn(state, letters) > len(state) }
		for _, permanent := range []bool{true, false} {
			verdict := copies.judgeSettings(permanent)
			used := verdict == settingsRestorable || verdict == settingsUsable
			switch {
			case used && (drivesIn(state, "l") > 0 || drivesIn(state, "n") > 0 && !bytes.Equal(wholeCopy(copies.newest()), []byte("new"))):
				t.Errorf("%s: uses an outdated copy", state)
			case used && !permanent && copies.absent > 0 && most("-x?"):
				t.Errorf("%s: may undo a deletion", state)
			case verdict == settingsRestorable && copies.silent > 0 && most("-x?"):
				t.Errorf("%s: may outvote a silent drive", state)
			case verdict == settingsLost && copies.silent > 0:
				t.Errorf("%s: gives up while a drive is silent", state)
			case copies.silent == 0 && !used && verdict != settingsLost && verdict != settingsAsRead:
				t.Errorf("%s: has no way out", state)
			}
		}
	}
}

func TestHealOfANewDriveTakesNoSettingsForTemporary(t *testing.T) {
	for folder, name := range map[string]string{minioConfigPrefix: tierConfigFile, bucketMetaPrefix: "photos/" + bucketMetadataFile} {
		if bucket, name := canonicalName(pathJoin(minioMetaBucket, folder), name); disposable(bucket, name) || !isSettingsFile(bucket, name) {
			t.Errorf("%s in %s is no settings file", name, bucket)
		}
	}
	if bucket, name := canonicalName(minioMetaMultipartBucket, "upload"); bucket != minioMetaMultipartBucket || name != "upload" {
		t.Errorf("an upload became %s in %s", name, bucket)
	}
}

// withoutStreams is a drive whose node answers calls, but takes no HTTP request.
type withoutStreams struct{ StorageAPI }

func (withoutStreams) ReadFileStream(context.Context, string, string, int64, int64) (io.ReadCloser, error) {
	return nil, errDiskNotFound
}

func TestSettingsAreNotLostWhileTheirShardsAreOutOfReach(t *testing.T) {
	api, folders, err := prepareErasure(t.Context(), 4)
	if err != nil {
		t.Fatal(err)
	}
	defer removeRoots(folders)
	// Like a file of another build, it has no whole copy.
	name := getPolicyDocPath("large")
	if err := saveConfig(t.Context(), api, name, make([]byte, wholeCopyLimit+1)); err != nil {
		t.Fatal(err)
	}
	set := *api.(*erasureServerPools).serverPools[0].sets[0]
	drives := set.getDisks()
	expect := func(wanted settingsVerdict) {
		t.Helper()
		if verdict, _ := set.restoreSettings(t.Context(), name); verdict != wanted {
			t.Errorf("the verdict is %d, not %d", verdict, wanted)
		}
	}
	set.getDisks = func() []StorageAPI {
		return []StorageAPI{drives[0], withoutStreams{drives[1]}, withoutStreams{drives[2]}, withoutStreams{drives[3]}}
	}
	expect(settingsUndecided)
	set.getDisks = func() []StorageAPI { return slices.Clone(drives) }
	expect(settingsRestorable)
	for _, folder := range folders {
		parts, _ := filepath.Glob(filepath.Join(folder, minioMetaBucket, name, "*", "part.1"))
		os.Remove(parts[0])
	}
	expect(settingsLost)
}
