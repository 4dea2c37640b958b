// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package target

import (
	"net/http"
	"net/http/httptest"
	"path"
	"strconv"
	"testing"

	xnet "github.com/minio/pkg/v3/net"
)

func TestDeleteFailsIfElasticsearchCannotTellWhetherTheEntryExists(t *testing.T) {
	// The key is the status of its HEAD.
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("X-Elastic-Product", "Elasticsearch")
		if status, err := strconv.Atoi(path.Base(r.URL.Path)); err == nil && r.Method == http.MethodHead {
			w.WriteHeader(status)
		}
	}))
	defer server.Close()
	address, _ := xnet.ParseHTTPURL(server.URL)
	client, err := newClientV7(ElasticsearchArgs{URL: *address, Transport: &http.Transport{}})
	if err != nil {
		t.Fatal(err)
	}
	for key, fails := range map[string]bool{"200": false, "404": false, "401": true, "429": true, "500": true} {
		if err := client.removeEntry(t.Context(), "index", key); (err != nil) != fails {
			t.Errorf("after %s: %v", key, err)
		}
	}
}
