// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"time"
)

// S3's minimum size for each part of a multipart upload except the last.
const partSize = 5 << 20

var uploadID = regexp.MustCompile(`<UploadId>(.*?)</UploadId>`)

// prepareMultipart starts a multipart upload and sends its parts through arbitrary nodes. It then
// sets `completion` to the CompleteMultipartUpload request, which the caller sends. It returns
// false if a request fails.
func prepareMultipart(l *load, k *key, op *Op, completion *request, size int, random *rand.Rand) bool {
	step := func(r request) (response, bool) {
		l.mutex.Lock()
		targets := l.targets
		l.mutex.Unlock()
		if len(targets) == 0 {
			return response{}, false
		}
		r.path = completion.path
		attempt := Op{Verb: Upload}
		answer := l.send(pick(random, targets), &attempt, r)
		if !answer.ok() {
			k.record(attempt)
		}
		return answer, answer.ok()
	}
	created, ok := step(request{method: "POST", query: query("uploads", "")})
	if !ok {
		return false
	}
	id := string(uploadID.FindSubmatch(created.body)[1])

	parts := [][]byte{content(k.Name, size)}
	if random.IntN(6) == 0 {
		whole := content(k.Name, (partSize/valueLimit+1)*valueLimit+size)
		parts = [][]byte{whole[:partSize], whole[partSize:]}
	}
	document := "<CompleteMultipartUpload>"
	for index, part := range parts {
		upload := request{method: "PUT", query: query("uploadId", id, "partNumber", strconv.Itoa(index+1))}
		if random.IntN(3) == 0 && len(part) < partSize {
			// First upload wrong content for this part, to test that the later upload replaces it even if a
			// node stops or returns in between.
			upload.body = content("replaced", len(part))
			if _, ok := step(upload); !ok {
				return false
			}
			if l.oldBinary == "" {
				time.Sleep(time.Duration(random.Int64N(int64(3 * time.Second))))
			}
		}
		upload.body = part
		answer, ok := step(upload)
		if !ok {
			return false
		}
		document += fmt.Sprintf("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>", index+1, answer.header.Get("ETag"))
	}
	completion.method, completion.query = "POST", query("uploadId", id)
	completion.body = []byte(document + "</CompleteMultipartUpload>")
	op.Detail = "multipart"
	l.history.count("multipart upload")
	return true
}

// rememberUpload takes a completion that has failed. At the end of the run, its upload must either
// list its parts or be gone.
func (l *load) rememberUpload(k *key, completion request) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.openUploads = append(l.openUploads, func(n *node) {
		op := Op{Verb: Upload}
		if answer := l.send(n, &op, request{method: "GET", path: completion.path, query: completion.query}); !answer.ok() && !answer.is("NoSuchUpload") {
			k.record(op)
		}
	})
}
