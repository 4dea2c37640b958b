// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

import (
	"cmp"
	"mime"
	"net"
	"net/http"
	"net/url"
	"path"
	"strings"
	"time"

	"github.com/go-openapi/swag"
	objectApi "github.com/minio/console/api/operations/object"
	"github.com/minio/console/models"
	"github.com/minio/minio-go/v7"
)

// s3PortHeader is where the load balancer names its S3 port. A client that sets it changes only its own links.
const s3PortHeader = "X-Minio-S3-Port"

// s3Endpoint returns where the browser reaches S3: MINIO_SERVER_URL, or else the console's host with
// the S3 port. It is nil if the console's address has no port, as behind somebody's reverse proxy.
func s3Endpoint(r *http.Request) *url.URL {
	server, err := url.Parse(getMinIOServer())
	if err != nil {
		return nil
	}
	if server.Hostname() != "127.0.0.1" {
		return server
	}
	host, _, err := net.SplitHostPort(r.Host)
	if err != nil {
		return nil
	}
	server.Host = net.JoinHostPort(host, cmp.Or(r.Header.Get(s3PortHeader), server.Port()))
	return server
}

// shareLink presigns a download. It sends no request, so the nodes need not reach the endpoint.
func shareLink(endpoint *url.URL, session *models.Principal, params objectApi.ShareObjectParams) (string, error) {
	lifetime, err := time.ParseDuration(cmp.Or(strings.TrimSpace(swag.StringValue(params.Expires)), "168h"))
	if err != nil {
		return "", err
	}
	client, err := minio.New(endpoint.Host, &minio.Options{
		Creds:        getConsoleCredentialsFromSession(session),
		Secure:       endpoint.Scheme == "https",
		Region:       cmp.Or(GetMinIORegion(), "us-east-1"),
		BucketLookup: minio.BucketLookupPath,
	})
	if err != nil {
		return "", err
	}
	// As an attachment, so that no shared page runs in the browser.
	disposition := mime.FormatMediaType("attachment", map[string]string{"filename": path.Base(params.Prefix)})
	query := url.Values{"response-content-disposition": {disposition}}
	if params.VersionID != "" {
		query.Set("versionId", params.VersionID)
	}
	key := strings.TrimPrefix(params.Prefix, "/")
	link, err := client.PresignedGetObject(params.HTTPRequest.Context(), params.BucketName, key, lifetime, query)
	if err != nil {
		return "", err
	}
	return link.String(), nil
}

// withS3Endpoint puts an address that clients can use into the file with a new access key.
func withS3Endpoint(key *models.ServiceAccountCreds, r *http.Request) *models.ServiceAccountCreds {
	if endpoint := s3Endpoint(r); endpoint != nil {
		key.URL = endpoint.String()
	}
	return key
}
