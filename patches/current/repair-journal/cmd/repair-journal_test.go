// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

var journalTestKeys = []repairKey{
	{"bucket", "a/\x00ü", "version", repairParts},
	{scope: repairPrefix},
	objectKey("bucket", "key"),
}

func journalOf(keys ...repairKey) (records []byte) {
	for _, key := range keys {
		records = appendRepairRecord(records, key, time.Unix(1_800_000_000, 0))
	}
	return append(records, make([]byte, 8)...)
}

func journalKeys(records []byte) (keys []repairKey, whole bool) {
	whole = readRepairRecords(records, func(key repairKey, _ time.Time) { keys = append(keys, key) })
	return keys, whole
}

// journalDrive returns a formatted drive, with that journal unless it is nil.
func journalDrive(t *testing.T, journal []byte) string {
	drive := t.TempDir()
	for name, content := range map[string][]byte{pathJoin(minioMetaBucket, formatConfigFile): {}, repairJournalFile: journal, repairSealFile: {}} {
		if name = filepath.Join(drive, name); content != nil {
			os.MkdirAll(filepath.Dir(name), 0o700)
			if err := os.WriteFile(name, content, 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	return drive
}

func TestRepairJournalDetectsEachTruncationAndBitFlip(t *testing.T) {
	records := journalOf(journalTestKeys...)
	if keys, whole := journalKeys(records); !whole || !slices.Equal(keys, journalTestKeys) {
		t.Fatalf("intact journal: %v, whole %v", keys, whole)
	}
	var damaged [][]byte
	for size := range records {
		damaged = append(damaged, records[:size])
	}
	for bit := range 8 * len(records) {
		flipped := slices.Clone(records)
		flipped[bit/8] ^= 1 << (bit % 8)
		damaged = append(damaged, flipped)
	}
	for _, records := range damaged {
		if keys, whole := journalKeys(records); whole || !slices.Equal(keys, journalTestKeys[:len(keys)]) {
			t.Errorf("%x: %v, whole %v", records, keys, whole)
		}
	}
}

func TestRepairJournalAtTheStart(t *testing.T) {
	a, b, everything := objectKey("bucket", "a"), objectKey("bucket", "b"), repairKey{scope: repairPrefix}
	for name, test := range map[string]struct {
		journals [][]byte
		want     []repairKey
	}{
		"none":              {[][]byte{nil}, []repairKey{everything}},
		"empty file":        {[][]byte{{}}, []repairKey{everything}},
		"no records":        {[][]byte{journalOf()}, nil},
		"repeated key":      {[][]byte{journalOf(a, b, a)}, []repairKey{a, b}},
		"on another drive":  {[][]byte{nil, journalOf(a)}, []repairKey{a}},
		"on two drives":     {[][]byte{journalOf(a), journalOf(b)}, []repairKey{a, b}},
		"one of two is cut": {[][]byte{journalOf(a)[:12], journalOf(b)}, []repairKey{b, everything}},
	} {
		var drives []string
		for _, journal := range test.journals {
			drives = append(drives, journalDrive(t, journal))
		}
		due := openRepairQueue(drives).due("+++")
		if len(due) != len(test.want) || slices.ContainsFunc(test.want, func(key repairKey) bool { return !slices.Contains(due, key) }) {
			t.Errorf("%s: due %v, want %v", name, due, test.want)
		}
	}
}

func TestRepairJournalSkipsAnEmptyMountPointAndKeepsAppendedRecords(t *testing.T) {
	j := &repairJournal{drives: []string{t.TempDir(), journalDrive(t, nil)}}
	if err := j.replace(nil); err != nil {
		t.Fatal(err)
	}
	for _, key := range journalTestKeys {
		if err := j.extend(appendRepairRecord(nil, key, time.Now())); err != nil {
			t.Fatal(err)
		}
	}
	if j.extend(make([]byte, j.size-j.used)) == nil {
		t.Error("a record took the place of the end mark")
	}
	var keys []repairKey
	if !j.load(func(key repairKey, _ time.Time) { keys = append(keys, key) }) || !slices.Equal(keys, journalTestKeys) {
		t.Errorf("loaded %v", keys)
	}
	if files, _ := os.ReadDir(j.drives[0]); len(files) > 0 {
		t.Errorf("the mount point has %v", files)
	}
}

func FuzzReadRepairRecords(f *testing.F) {
	for _, seed := range [][]byte{nil, journalOf(), journalOf(journalTestKeys...), journalOf(journalTestKeys...)[:50], bytes.Repeat([]byte{0xff}, 20)} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		var again []byte
		whole := readRepairRecords(data, func(key repairKey, since time.Time) { again = appendRepairRecord(again, key, since) })
		if rest, same := bytes.CutPrefix(data, again); !same || whole != bytes.HasPrefix(rest, journalOf()) {
			t.Errorf("read %x, whole %v", again, whole)
		}
		// Random bytes rarely have a valid checksum, so they also serve as a name.
		key := objectKey("bucket", string(data))
		if keys, whole := journalKeys(journalOf(key)); !whole || !slices.Equal(keys, []repairKey{key}) {
			t.Errorf("as a name: %v, whole %v", keys, whole)
		}
	})
}
