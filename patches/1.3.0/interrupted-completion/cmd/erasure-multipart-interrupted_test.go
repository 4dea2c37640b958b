// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "testing"

func TestTooFewUploadCopies(t *testing.T) {
	// A drive has the open upload (u), the object's metadata (o), a truncated file (t), nothing (-),
	// or does not answer (?).
	for drives, want := range map[string]struct{ read, write bool }{
		"uuu": {}, "uuo": {}, "u?t": {}, "??-": {}, "???": {}, "uu?o": {},
		"uot": {true, true}, "uo-": {true, true}, "ttt": {true, true}, "oo?": {true, true},
		"uu--": {false, true}, "u?ot": {false, true},
	} {
		files, answers := make([]RawFileInfo, len(drives)), make([]error, len(drives))
		for i, state := range drives {
			fi := newFileInfo("key", 2, len(drives)-2)
			fi.ModTime, fi.DataDir, fi.Erasure.Index = UTCNow(), mustGetUUID(), i+1
			if state == 'o' {
				fi.Parts = []ObjectPartInfo{{Number: 1, Size: 1}}
			}
			var xl xlMetaV2
			if err := xl.AddVersion(fi); err != nil {
				t.Fatal(err)
			}
			if files[i].Buf, _ = xl.AppendTo(nil); state == 't' {
				files[i].Buf = files[i].Buf[:20]
			}
			answers[i] = map[rune]error{'-': errFileNotFound, '?': errDiskNotFound}[state]
		}
		if read, write := tooFewUploadCopies(files, answers, false), tooFewUploadCopies(files, answers, true); read != want.read || write != want.write {
			t.Errorf("%s: ended for reads %t, for writes %t, want %+v", drives, read, write, want)
		}
	}
}
