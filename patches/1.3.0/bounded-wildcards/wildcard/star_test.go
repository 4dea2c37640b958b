// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package wildcard

import (
	"regexp"
	"strings"
	"testing"
	"time"
)

func allWords(alphabet string, length int) []string {
	words := []string{""}
	for i := 0; len(words[i]) < length; i++ {
		for _, symbol := range alphabet {
			words = append(words, words[i]+string(symbol))
		}
	}
	return words
}

func TestWildcardsAgreeWithRegularExpressions(t *testing.T) {
	names := allWords("ab", 5)
	for _, pattern := range allWords("ab*?", 6) {
		exact := strings.NewReplacer("*", ".*", "?", ".").Replace(pattern)
		// For MatchSimple, a name may also end where the pattern has a question mark.
		loose := strings.NewReplacer("*", ".*", "?", "(?:$|.").Replace(pattern) + strings.Repeat(")", strings.Count(pattern, "?"))
		exactly, loosely := regexp.MustCompile("^"+exact+"$"), regexp.MustCompile("^"+loose+"$")
		for _, name := range names {
			if Match(pattern, name) != exactly.MatchString(name) || MatchSimple(pattern, name) != loosely.MatchString(name) {
				t.Fatalf("pattern %q, name %q", pattern, name)
			}
		}
	}
}

func TestManyWildcardsEndInTime(t *testing.T) {
	matched := make(chan bool, 1)
	go func() { matched <- Match(strings.Repeat("*a", 500)+"b", strings.Repeat("a", 1024)) }()
	select {
	case found := <-matched:
		if found {
			t.Fatal("a name without b matches")
		}
	case <-time.After(20 * time.Second):
		t.Fatal("no result")
	}
}
