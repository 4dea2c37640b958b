// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package ldap

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	ldap "github.com/go-ldap/ldap/v3"
)

// loginTerm finds an attribute that a filter compares with the login name, and the text around that name.
var loginTerm = regexp.MustCompile(`\(([\w.;-]+)(?::[\w.:]*)?=([^()*]*)%s([^()*]*)\)`)

// StoredName returns a login name as the directory spells it. The directory ignores case and spaces, but policies
// and some group filters do not. If the entry shows no such attribute, the name stays as it was typed.
func (l *Config) StoredName(conn *ldap.Conn, typed string, user *DNSearchResult) (string, error) {
	squeeze := func(name string) string { return strings.Join(strings.Fields(name), " ") }
	var others []string
	for _, term := range loginTerm.FindAllStringSubmatch(l.UserDNSearchFilter, -1) {
		entry, err := LookupDN(conn, user.ActualDN, term[1:2])
		if err != nil {
			return "", err
		}
		if entry == nil {
			return "", fmt.Errorf("User DN not found for: %s", typed)
		}
		var names []string
		for _, values := range entry.Attributes { // The answer may use another name of the attribute.
			for _, value := range values {
				from, to := len(term[2]), len(value)-len(term[3])
				if from < to && strings.EqualFold(value[:from], term[2]) && strings.EqualFold(value[to:], term[3]) {
					names = append(names, value[from:to])
				}
			}
		}
		if slices.Contains(names, typed) {
			return typed, nil
		}
		for _, name := range names {
			if strings.EqualFold(squeeze(name), squeeze(typed)) {
				return name, nil
			}
		}
		others = append(others, names...)
	}
	// The directory has matched by rules of its own, such as one that ignores accents.
	slices.Sort(others)
	switch others = slices.Compact(others); len(others) {
	case 0:
		return typed, nil
	case 1:
		return others[0], nil
	}
	return "", fmt.Errorf("%s has several login names, and %q is none of them", user.ActualDN, typed)
}
