// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import "testing"

func TestCountVersionVotes(t *testing.T) {
	// One character for each drive: a letter is a variant of the version, "-" is absence, "?" is no response.
	for _, c := range []struct {
		drives     string
		dataShards uint8
		want       string
	}{
		{"aaa", 2, "a"},
		{"aa?", 2, "a"},
		{"-aa", 2, "a"},
		{"abb", 2, "b"},
		{"a--", 2, "absent"},
		{"a-?", 2, "open"},
		{"ab?", 2, "open"},
		{"aa--", 2, "open"},
		{"aaaaa---", 6, "open"},
	} {
		var answers []*xlMetaV2
		for _, drive := range []byte(c.drives) {
			header := xlMetaV2VersionHeader{Signature: [4]byte{drive}, EcM: c.dataShards}
			if drive == '-' {
				answers = append(answers, &xlMetaV2{})
			} else if drive != '?' {
				answers = append(answers, &xlMetaV2{versions: []xlMetaV2ShallowVersion{{header: header}}})
			}
		}
		got := "absent"
		for _, vote := range countVersionVotes(answers, len(c.drives)) {
			if got = "open"; vote.agreed != nil {
				got = string(vote.agreed.versions[vote.index].header.Signature[:1])
			}
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", c.drives, got, c.want)
		}
	}
}
