// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"strings"
	"testing"
	"time"
)

func TestVotesNeededForAWrite(t *testing.T) {
	for _, c := range []struct{ drives, data, least int }{{3, 2, 2}, {4, 2, 3}, {4, 3, 3}, {16, 12, 12}, {16, 0, 9}} {
		for holders := range c.drives + 1 {
			if isWriteQuorum(c.data, holders, c.drives) != (holders >= c.least) {
				t.Errorf("%+v: wrong for %d holders", c, holders)
			}
		}
	}
}

func TestVotesGiveEachCallerTheSameAnswer(t *testing.T) {
	// One letter for each drive: a and b are two writes of a version, - is none, and ? is no answer.
	for drives, want := range map[string]struct{ decided, absent, acknowledged bool }{
		"aaa": {true, false, true}, "aa?": {true, false, true}, "aab": {true, false, true}, "aa-": {true, false, true},
		"a--": {true, true, false}, "--?": {true, true, false},
		"a-?": {}, "ab?": {}, "ab-": {}, "a??": {}, "-??": {}, "???": {},
		"aaa-": {true, false, true}, "aa??": {true, false, false}, "aabb": {true, false, false},
		"aa--": {true, true, false}, "--??": {true, true, false}, "ab-?": {},
		"aaa??": {true, false, true}, "aa--?": {},
	} {
		count := len(drives)
		heal := versionCopies{disks: make([]StorageAPI, count), metas: make([]FileInfo, count), errs: make([]error, count)}
		settings := driveCopies{absent: strings.Count(drives, "-"), silent: strings.Count(drives, "?")}
		listed := make(metaCacheEntries, count)
		var answers []*xlMetaV2
		for i, letter := range drives {
			file := new(xlMetaV2)
			if heal.errs[i] = map[rune]error{'-': errFileNotFound, '?': errDiskNotFound}[letter]; heal.errs[i] == nil {
				heal.metas[i] = FileInfo{Deleted: true, ModTime: time.Unix(int64(letter), 0)}
				file.AddVersion(heal.metas[i])
				content, _ := file.AppendTo(nil)
				listed[i], settings.sound = metaCacheEntry{name: "key", metadata: content}, append(settings.sound, heal.metas[i])
			}
			if letter != '?' {
				answers = append(answers, file)
			}
		}
		read := halfAgree(heal.errs, func(i int) driveVote { return driveVote{modTime: heal.metas[i].ModTime.Unix()} })
		if _, listing := commonCopy(listed, len(answers)); read != want.decided || listing != want.decided {
			t.Errorf("%s: decided for a read: %v, for a listing: %v", drives, read, listing)
		}
		if absent := settings.judgeSettings(false) == settingsAsRead; absent != want.absent {
			t.Errorf("%s: the settings are absent: %v", drives, absent)
		}
		votes := countVersionVotes(answers, count)
		_, healed := heal.current()
		if expiry := len(votes) == 1 && votes[0].agreed != nil; expiry != want.acknowledged || healed != want.acknowledged {
			t.Errorf("%s: acknowledged for an expiry: %v, for a heal: %v", drives, expiry, healed)
		}
	}
}
