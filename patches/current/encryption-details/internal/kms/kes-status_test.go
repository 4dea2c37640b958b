// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package kms

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/minio/kms-go/kes"
	"github.com/minio/madmin-go/v3"
)

func TestKESWithoutItsStoreIsOffline(t *testing.T) {
	serve := func(status string) string {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, status) }))
		t.Cleanup(server.Close)
		return server.URL
	}
	sound, broken := serve(`{}`), serve(`{"keystore_unavailable": true}`)
	wanted := map[string]madmin.ItemState{sound: madmin.ItemOnline, broken: madmin.ItemOffline}
	for _, endpoints := range [][]string{{sound}, {broken}, {sound, broken}} {
		conn := kesConn{client: &kes.Client{Endpoints: endpoints}}
		states, err := conn.Status(t.Context())
		for _, endpoint := range endpoints {
			if err != nil || states[endpoint] != wanted[endpoint] {
				t.Errorf("%d endpoints: %q instead of %q, error %v", len(endpoints), states[endpoint], wanted[endpoint], err)
			}
		}
	}
}
