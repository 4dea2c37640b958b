// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package condition

import (
	"net/url"
	"strings"
	"time"

	"github.com/minio/pkg/v3/wildcard"
)

// No UTF-8 text has these bytes. They stand for a star and a question mark that are no wildcards.
var quoteWildcards = strings.NewReplacer("*", "\xfe", "?", "\xff")

// Expand replaces the policy variables that have a value, such as ${aws:username}. A value is never read as a
// pattern: if one has a wildcard, the returned text is changed with it, and has to be compared in that form.
func Expand(pattern, text string, values map[string][]string) (string, string) {
	if !strings.Contains(pattern, "${") {
		return pattern, text
	}
	quoted := false
	pattern = replaceVariables(pattern, values, func(value string) string {
		quoted = quoted || strings.ContainsAny(value, "*?")
		return quoteWildcards.Replace(value)
	})
	if quoted {
		text = quoteWildcards.Replace(text)
	}
	return pattern, text
}

func replaceVariables(text string, values map[string][]string, quote func(string) string) string {
	var done strings.Builder
	for {
		before, after, opened := strings.Cut(text, "${")
		name, rest, closed := strings.Cut(after, "}")
		if !opened || !closed {
			return done.String() + text
		}
		done.WriteString(before)
		if found := values[KeyName(name).Name()]; CommonKeysMap[KeyName(name)] && len(found) > 0 && found[0] != "" {
			done.WriteString(quote(found[0]))
		} else {
			done.WriteString("${" + name + "}")
		}
		text = rest
	}
}

// respell brings a policy's value and a request's to the same spelling, for the keys whose handler takes several.
// The request's value is canonical: a KMS key is its name, and a source is BUCKET/KEY without escapes.
func respell(key Key, written, used string, values map[string][]string) (string, string) {
	switch key.name {
	case S3ObjectLockMode, S3ObjectLockLegalHold:
		return strings.ToUpper(written), strings.ToUpper(used)
	case S3ObjectLockRetainUntilDate:
		if date, err := time.Parse(time.RFC3339, written); err == nil {
			written = date.UTC().Format(time.RFC3339)
		}
	case S3XAmzServerSideEncryptionAwsKmsKeyID:
		if strings.HasPrefix(written, "arn:") && !strings.HasPrefix(used, "arn:") {
			used = "arn:aws:kms:" + used
		}
	case S3XAmzCopySource:
		written, used = strings.TrimPrefix(written, "/"), strings.TrimPrefix(used, "/")
		if version := values[S3VersionID.Name()]; len(version) > 0 && version[0] != "" && strings.Contains(written, "?versionId=") {
			used += "?versionId=" + version[0]
		}
		if plain, err := url.PathUnescape(written); err == nil && wildcards(plain) == wildcards(written) {
			written = plain
		}
	}
	return written, used
}

func wildcards(text string) int {
	return strings.Count(text, "*") + strings.Count(text, "?")
}

// holds applies the qualifier to the request's values. A value counts if it equals, or is like, one of the policy's.
func (f stringFunc) holds(values map[string][]string, like bool) bool {
	all := f.n.qualifier == forAllValues
	for _, used := range getValuesByKey(values, f.k) {
		if f.matches(used, values, like) != all {
			return !all
		}
	}
	return all
}

func (f stringFunc) matches(value string, values map[string][]string, like bool) bool {
	for written := range f.values {
		written, used := respell(f.k, written, value, values)
		if like {
			if wildcard.Match(Expand(written, used, values)) {
				return true
			}
			continue
		}
		written = replaceVariables(written, values, strings.Clone)
		if written == used || f.ignoreCase && strings.ToLower(written) == strings.ToLower(used) {
			return true
		}
	}
	return false
}
