// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"fmt"
	"math/rand/v2"
	"regexp"
)

// A serverSetting is a MinIO config key that the clients write and read. It must apply without a
// restart, and must not affect the other requests.
type serverSetting struct{ subsystem, name, unit string }

// Added to each value written to a server setting, so that no written value can equal a MinIO default.
const settingBase = 1_000_000

func (l *load) addServerSettings() {
	for _, s := range []serverSetting{
		{"scanner", "alert_excess_versions", ""},
		{"scanner", "alert_excess_folders", ""},
		{"api", "stale_uploads_expiry", "s"},
	} {
		l.permanent = append(l.permanent, l.add("server setting", s.subsystem+":"+s.name, Semantics{Cached: true}, s))
	}
}

func (serverSetting) choose(k *key, random *rand.Rand) Op {
	// Read the setting rarely: the admin API encrypts the response, which costs both sides a slow
	// Argon2id hash.
	if random.IntN(4) == 0 {
		return Op{Verb: Get}
	}
	return Op{Verb: Put, Value: k.newValue()}
}

func (serverSetting) finalReads(*key) []Op { return []Op{{Verb: Get}} }

func (s serverSetting) perform(l *load, k *key, n *node, op Op) {
	r := request{method: "GET", path: adminAPI + "get-config-kv", query: query("key", s.subsystem)}
	if op.Verb == Put {
		line := fmt.Sprintf("%s %s=%d%s", s.subsystem, s.name, settingBase+op.Value, s.unit)
		r = request{method: "PUT", path: adminAPI + "set-config-kv", body: seal(line)}
	}
	if answer := l.send(n, &op, r); op.Verb == Get && answer.ok() {
		text, err := unseal(answer.body)
		must(err)
		op.Value = max(extract(regexp.MustCompile(s.name+`=(\d+)`), text)-settingBase, 0)
		if op.Value == 0 {
			op.Outcome, op.Detail = Missing, "the default"
		}
	}
	l.finish(k, op)
}
