// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/md5"
	"crypto/sha256"
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
)

const requestTimeout = 20 * time.Second

// client is a minimal S3 client. An SDK is not used, because it would add retries and extra requests.
type client struct{ http *http.Client }

type request struct {
	method, path string
	query        url.Values
	header       map[string]string // names in lower case
	body         []byte
	hangUp       time.Duration // closes the connection after this time, if not 0
}

type response struct {
	status int // 0 if no complete response arrived
	header http.Header
	body   []byte
	err    error
}

func newClient(trust *tls.Config) *client {
	return &client{&http.Client{Transport: &http.Transport{
		TLSClientConfig: trust, MaxIdleConnsPerHost: 16, IdleConnTimeout: 10 * time.Second, DisableCompression: true,
	}}}
}

// query builds URL query parameters from alternating names and values.
func query(pairs ...string) url.Values {
	values := url.Values{}
	for pair := range slices.Chunk(pairs, 2) {
		values.Set(pair[0], pair[1])
	}
	return values
}

func (c *client) send(n *node, r request) response {
	ctx, cancel := context.WithTimeout(context.Background(), cmp.Or(r.hangUp, requestTimeout))
	defer cancel()
	incoming, err := c.open(ctx, n, r)
	if err != nil {
		return response{err: errors.Unwrap(err)}
	}
	defer incoming.Body.Close()
	body, err := io.ReadAll(incoming.Body)
	if err != nil {
		return response{err: err}
	}
	return response{status: incoming.StatusCode, header: incoming.Header, body: body}
}

// open returns as soon as the response has begun.
func (c *client) open(ctx context.Context, n *node, r request) (*http.Response, error) {
	outgoing, err := http.NewRequestWithContext(ctx, r.method, n.url+r.path+"?"+r.query.Encode(), bytes.NewReader(r.body))
	must(err)
	sign(outgoing, r)
	return c.http.Do(outgoing)
}

// sign adds the request's headers and an AWS Signature Version 4.
func sign(outgoing *http.Request, r request) {
	stamp := time.Now().UTC().Format("20060102T150405Z")
	header := map[string]string{"host": outgoing.Host, "x-amz-date": stamp, "x-amz-content-sha256": "UNSIGNED-PAYLOAD"}
	maps.Copy(header, r.header)
	if len(r.body) < 1<<16 {
		// The admin API requires the SHA-256 of the body, and calls such as PutBucketLifecycle require its
		// MD5.
		header["x-amz-content-sha256"] = fmt.Sprintf("%x", sha256.Sum256(r.body))
		if sum := md5.Sum(r.body); len(r.body) > 0 {
			header["content-md5"] = base64.StdEncoding.EncodeToString(sum[:])
		}
	}
	names := slices.Sorted(maps.Keys(header))
	lines := []string{r.method, r.path, outgoing.URL.RawQuery}
	for _, name := range names {
		outgoing.Header.Set(name, header[name])
		lines = append(lines, name+":"+header[name])
	}
	signed, scope := strings.Join(names, ";"), stamp[:8]+"/us-east-1/s3/aws4_request"
	canonical := strings.Join(append(lines, "", signed, header["x-amz-content-sha256"]), "\n")
	text := fmt.Sprintf("AWS4-HMAC-SHA256\n%s\n%s\n%x", stamp, scope, sha256.Sum256([]byte(canonical)))
	key := []byte("AWS4" + rootPassword)
	for _, part := range append(strings.Split(scope, "/"), text) {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(part))
		key = mac.Sum(nil)
	}
	outgoing.Header.Set("authorization", fmt.Sprintf("AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%x", rootUser, scope, signed, key))
}

func (r response) ok() bool { return r.status == 200 || r.status == 204 }

// notSent reports whether the request certainly never reached a server.
func (r response) notSent() bool {
	var failure *net.OpError
	return errors.As(r.err, &failure) && failure.Op == "dial"
}

// failure returns the code and message of an error of the S3 or the admin API.
func (r response) failure() (code, message string) {
	var document struct{ Code, Message string }
	if !r.ok() && xml.Unmarshal(r.body, &document) != nil {
		_ = json.Unmarshal(r.body, &document) // Some errors have no body.
	}
	return document.Code, document.Message
}

func (r response) is(codes ...string) bool {
	code, _ := r.failure()
	return slices.Contains(codes, code)
}

// complaint describes a failed response. It is empty on success.
func (r response) complaint() string {
	if r.ok() {
		return ""
	}
	if r.err != nil {
		return r.err.Error()
	}
	code, message := r.failure()
	code = cmp.Or(code, r.header.Get("X-Minio-Server-Status"))
	return strings.TrimSpace(fmt.Sprintf("%d %s %.160s", r.status, code, message))
}
