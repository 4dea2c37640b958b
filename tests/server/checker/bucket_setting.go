// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"bytes"
	"fmt"
	"math/rand/v2"
)

// A bucketSetting is one sub-resource of a bucket, such as its tags, that the clients write and read.
type bucketSetting struct {
	bucket, parameter string
	absent            string // the error code while it is not set
	document          func(value int) string
	// constant is text that every read of this setting must contain. It is set only for a setting that
	// the clients never change, because the bucket's objects depend on it.
	constant string
}

func settingsOf(b *dataBucket) []bucketSetting {
	settings := []bucketSetting{
		{bucket: b.name, parameter: "tagging", absent: "NoSuchTagSet", document: tagging},
		{bucket: b.name, parameter: "policy", absent: "NoSuchBucketPolicy", document: func(value int) string {
			return policyDocument(`"Principal":{"AWS":["*"]},`, b.name, value)
		}},
		{bucket: b.name, parameter: "lifecycle", absent: "NoSuchLifecycleConfiguration", document: func(value int) string {
			return "<LifecycleConfiguration><Rule><ID>" + mark(value) + "</ID><Status>Enabled</Status><Filter><Prefix>unused/</Prefix></Filter>" +
				"<Expiration><Days>30</Days></Expiration></Rule></LifecycleConfiguration>"
		}},
	}
	if b.versioning != "" {
		status := "<Status>" + b.versioning + "</Status>"
		settings = append(settings, bucketSetting{bucket: b.name, parameter: "versioning", constant: status, document: func(int) string {
			return "<VersioningConfiguration>" + status + "</VersioningConfiguration>"
		}})
	}
	if b.locked {
		lock := "<ObjectLockEnabled>Enabled</ObjectLockEnabled>"
		if b.DefaultRetention {
			lock += "<Rule><DefaultRetention><Mode>COMPLIANCE</Mode><Days>7</Days></DefaultRetention></Rule>"
		}
		settings = append(settings, bucketSetting{
			bucket: b.name, parameter: "object-lock", absent: "ObjectLockConfigurationNotFoundError", constant: lock,
			document: func(int) string { return "<ObjectLockConfiguration>" + lock + "</ObjectLockConfiguration>" },
		})
	}
	return settings
}

func policyDocument(principal, bucket string, value int) string {
	return fmt.Sprintf(`{"Version":"2012-10-17","Statement":[{"Effect":"Allow",%s"Action":["s3:GetObject"],"Resource":["arn:aws:s3:::%s/%s"]}]}`,
		principal, bucket, mark(value))
}

func (s bucketSetting) choose(k *key, random *rand.Rand) Op {
	if s.constant != "" {
		return Op{Verb: Get}
	}
	return chooseForDocument(k, random)
}

func chooseForDocument(k *key, random *rand.Rand) Op {
	// deletes is the weight of a delete in the random choice. It drops to 0 once the key has many
	// writes with an unknown outcome, because more would make the consistency check too slow.
	deletes := 1
	if k.indeterminate >= maxIndeterminate {
		deletes = 0
	}
	verb := []Verb{Put, Delete, Get}[weighted(random, 4, deletes, 5)]
	if verb == Put || k.values == 0 {
		return Op{Verb: Put, Value: k.newValue()}
	}
	return Op{Verb: verb}
}

func (bucketSetting) finalReads(*key) []Op { return []Op{{Verb: Get}} }

func (s bucketSetting) perform(l *load, k *key, n *node, op Op) {
	r := request{method: verbNames[op.Verb], path: "/" + s.bucket, query: query(s.parameter, "")}
	if op.Verb == Put {
		r.body = []byte(s.document(op.Value))
	}
	answer := l.send(n, &op, r)
	if op.Verb == Get && answer.ok() {
		if s.constant == "" {
			op.Value = extract(marked, answer.body)
		} else if bytes.Contains(answer.body, []byte(s.constant)) {
			op.Value = 1
		}
	} else if op.Verb == Get && s.absent != "" {
		op.expect(answer, Missing, s.absent)
	}
	l.finish(k, op)
}
