// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package redact

import (
	"strings"
	"testing"
)

func TestSecretsAreMasked(t *testing.T) {
	for _, text := range []string{
		`Post "https://user:hunter2@example.com/hook": refused`,
		`parse "amqp://user:a/b@hunter2@example.com": invalid port`,
		`nats://hunter2@example.com:4222`,
		`http://a.example:2379/,http://user:hunter2@b.example:2379`,
		`user:hunter2@tcp(db.example:3306)/events`,
		`user:hunter2@/events`,
		`host=db.example password='a hunter2' dbname=events`,
		`connection_string="host=db.example user=hunter2"`,
		`endpoint=https://example.com/?a=b&access_token=hunter2`,
		`/bucket/key?X-Amz-%53ignature=hunter2&b=c`,
		`<Credentials><SecretAccessKey>hunter2</SecretAccessKey></Credentials>`,
		`{"secretKey": "a\"hunter2"}`,
		`token eyJhbGciOiJIUzUxMiJ9.eyJhIjoxfQ.hunter2 has expired`,
	} {
		if masked := Text(text); strings.Contains(masked, "hunter2") {
			t.Errorf("%s became %s", text, masked)
		}
	}
}

func TestOtherTextStays(t *testing.T) {
	for _, text := range []string{
		`http://node1:9000/bucket/mail/alice@example.com`,
		`http://node1/bucket/alice@example.com`,
		`http://[::1]:9000/bucket/alice@example.com`,
		`http://node1:9000/bucket/folder@/key`,
		`list-type=2&continuation-token=abc&prefix=token`,
		`auth_token="" password= comment=none`,
		`<Key>password</Key><NextContinuationToken>abc</NextContinuationToken>`,
		`{"accessKey":"alice","secretKey":""}`,
	} {
		if masked := Text(text); masked != text {
			t.Errorf("%s became %s", text, masked)
		}
	}
}

func TestMapLeavesItsArgument(t *testing.T) {
	claims := map[string]any{"refresh_token": "hunter2", "exp": 1}
	if masked := Map(claims); masked["refresh_token"] != Mask || claims["refresh_token"] != "hunter2" {
		t.Errorf("%v became %v", claims, masked)
	}
}
