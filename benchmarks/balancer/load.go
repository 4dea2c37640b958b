// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

// load keeps several connections busy with GETs or PUTs of one size, anonymous or presigned, and
// prints the results as JSON. Each worker has its own key, so that requests do not wait for each
// other's locks.
package main

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

type worker struct {
	requests, errors int
	bytes            int64
	times            []float64
	problem          string
}

// counted is an upload body that counts the bytes sent. The end of the benchmark aborts each
// worker's last upload, and the bytes sent until then still count towards the throughput.
type counted struct {
	*bytes.Reader
	sent atomic.Int64
}

func (c *counted) Read(p []byte) (int, error) {
	n, err := c.Reader.Read(p)
	c.sent.Add(int64(n))
	return n, err
}

func (w *worker) fail(what string) {
	w.errors++
	w.problem = what
	time.Sleep(10 * time.Millisecond) // avoid a busy loop when requests fail immediately
}

func (w *worker) run(ctx context.Context, client *http.Client, method string, url func() string, body []byte) {
	buffer := make([]byte, 256<<10)
	for ctx.Err() == nil {
		var upload counted
		request, err := http.NewRequestWithContext(ctx, method, url(), nil)
		if err != nil {
			w.fail(err.Error())
			continue
		}
		if method == http.MethodPut {
			// No two blocks are equal, because some servers store equal blocks once.
			for at := 0; at+8 <= len(body); at += 256 << 10 {
				_, _ = rand.Read(body[at : at+8])
			}
			upload.Reader = bytes.NewReader(body)
			request.Body = io.NopCloser(&upload)
			request.ContentLength = int64(len(body))
		}
		begin := time.Now()
		answer, err := client.Do(request)
		if err != nil {
			if ctx.Err() == nil {
				w.fail(err.Error())
			}
			w.bytes += upload.sent.Load()
			continue
		}
		var size int64
		for err == nil {
			var n int
			n, err = answer.Body.Read(buffer)
			size += int64(n)
		}
		answer.Body.Close()
		if ctx.Err() != nil {
			if method == http.MethodGet {
				w.bytes += size
			}
			w.bytes += upload.sent.Load()
			continue
		}
		if method == http.MethodPut {
			size = int64(len(body))
		}
		if err != io.EOF || answer.StatusCode != http.StatusOK || size != int64(len(body)) {
			w.fail(fmt.Sprintf("status %d, %d bytes, %v", answer.StatusCode, size, err))
			continue
		}
		w.requests++
		w.bytes += size
		w.times = append(w.times, time.Since(begin).Seconds())
	}
}

// presign adds an AWS Signature Version 4 to a URL whose path needs no escapes.
func presign(method, url, account string) string {
	id, secret, _ := strings.Cut(account, ":")
	parts, stamp := strings.SplitN(url, "/", 4), time.Now().UTC().Format("20060102T150405Z")
	scope := stamp[:8] + "/us-east-1/s3/aws4_request"
	query := "X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=" + strings.ReplaceAll(id+"/"+scope, "/", "%2F") +
		"&X-Amz-Date=" + stamp + "&X-Amz-Expires=600&X-Amz-SignedHeaders=host"
	canonical := fmt.Appendf(nil, "%s\n/%s\n%s\nhost:%s\n\nhost\nUNSIGNED-PAYLOAD", method, parts[3], query, parts[2])
	key := []byte("AWS4" + secret)
	for _, text := range append(strings.Split(scope, "/"), fmt.Sprintf("AWS4-HMAC-SHA256\n%s\n%s\n%x", stamp, scope, sha256.Sum256(canonical))) {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(text))
		key = mac.Sum(nil)
	}
	return fmt.Sprintf("%s?%s&X-Amz-Signature=%x", url, query, key)
}

func main() {
	method := flag.String("method", "GET", "GET or PUT")
	targets := flag.String("targets", "", "base URLs, separated by commas; workers are dealt out to them in turn")
	prefix := flag.String("prefix", "", "bucket and prefix of the keys")
	queries := flag.String("queries", "", "signatures of the workers' URLs, one a line")
	size := flag.Int("size", 4<<20, "bytes per object")
	workers := flag.Int("workers", 9, "connections")
	seconds := flag.Float64("seconds", 5, "duration")
	fresh := flag.Bool("fresh", false, "a new key for each request, anonymous or with -account")
	account := flag.String("account", "", "ID:SECRET of a throwaway cluster, to sign each URL")
	ca := flag.String("ca", "", "CA certificate")
	flag.Parse()

	pool := x509.NewCertPool()
	if *ca != "" {
		pem, err := os.ReadFile(*ca)
		if err != nil || !pool.AppendCertsFromPEM(pem) {
			fmt.Fprintln(os.Stderr, "no certificate in", *ca)
			os.Exit(1)
		}
	}
	client := &http.Client{Transport: &http.Transport{
		TLSClientConfig:     &tls.Config{RootCAs: pool},
		TLSNextProto:        map[string]func(string, *tls.Conn) http.RoundTripper{}, // HTTP/1.1 only, like S3 clients
		MaxIdleConnsPerHost: *workers,
		DisableCompression:  true,
		ReadBufferSize:      64 << 10,
		WriteBufferSize:     64 << 10,
	}}
	bases, signatures := strings.Split(*targets, ","), strings.Split(*queries, "\n")
	body := make([]byte, *size)
	_, _ = rand.Read(body)
	ctx, cancel := context.WithTimeout(context.Background(), time.Duration(*seconds*float64(time.Second)))
	defer cancel()

	crew := make([]worker, *workers)
	var group sync.WaitGroup
	begin := time.Now()
	for i := range crew {
		group.Add(1)
		go func() {
			defer group.Done()
			key := fmt.Sprintf("%s/%s%d", bases[i%len(bases)], *prefix, i)
			crew[i].run(ctx, client, *method, func() string {
				url := key
				if *fresh {
					url = fmt.Sprintf("%s-%d", key, time.Now().UnixNano())
				}
				if *account != "" {
					return presign(*method, url, *account)
				}
				return url + signatures[i%len(signatures)]
			}, bytes.Clone(body))
		}()
	}
	group.Wait()

	total := worker{}
	for _, w := range crew {
		total.requests += w.requests
		total.errors += w.errors
		total.bytes += w.bytes
		total.times = append(total.times, w.times...)
		if w.problem != "" {
			total.problem = w.problem
		}
	}
	sort.Float64s(total.times)
	median := 0.0
	if len(total.times) > 0 {
		median = total.times[len(total.times)/2]
	}
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	_ = json.NewEncoder(os.Stdout).Encode(map[string]any{
		"requests": total.requests, "errors": total.errors, "bytes": total.bytes, "problem": total.problem,
		"seconds": time.Since(begin).Seconds(), "median": median,
		"cpu": float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e9,
	})
}
