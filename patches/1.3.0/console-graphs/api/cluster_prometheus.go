// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/minio/pkg/v3/env"
)

// prometheusServer is an entry of the file that the role minio_server writes.
type prometheusServer struct {
	URL, User, Password string
}

// healthy returns the server's URL with its login, or "" if it does not respond.
func (s prometheusServer) healthy(ctx context.Context) string {
	address, err := url.Parse(s.URL)
	if err != nil {
		return ""
	}
	address.User = url.UserPassword(s.User, s.Password)
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String()+"/-/healthy", nil)
	if err != nil {
		return ""
	}
	response, err := GetConsoleHTTPClient("").Do(request)
	if err != nil {
		return ""
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return ""
	}
	return address.String()
}

// clusterPrometheus returns the URL of the first of the cluster's Prometheus servers to respond, or "".
// The file is read each time, so new monitoring hosts and passwords need no restart.
func clusterPrometheus() string {
	var servers []prometheusServer
	content, err := os.ReadFile(env.Get("ORACLE1_PROMETHEUS_FILE", "/etc/minio/console-prometheus.json"))
	if err != nil || json.Unmarshal(content, &servers) != nil {
		return ""
	}
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	results := make(chan string, len(servers))
	for _, server := range servers {
		go func() { results <- server.healthy(ctx) }()
	}
	for range servers {
		if address := <-results; address != "" {
			return address
		}
	}
	return ""
}

var nodeMetric = regexp.MustCompile(`minio_(s3|inter_node|node_drive)_`)

// forClusterPrometheus adapts a query that expects one scrape job to the jobs of the role minio_prometheus.
func forClusterPrometheus(query string) string {
	if env.Get(PrometheusURL, "") != "" {
		return query
	}
	if !nodeMetric.MatchString(query) {
		return strings.ReplaceAll(query, "$__query", `job="minio-cluster"`)
	}
	// Requests, traffic and drives are scraped from each node, so a sum by instance would not cover the cluster.
	return strings.NewReplacer("$__query", `job="minio-node"`, "sum by (instance) (", "sum(").Replace(query)
}
