// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"syscall"
	"time"
)

const (
	// A slow reader needs four minutes for an object, so its server is still far from the end when the faults are over.
	slowBytesPerSecond = 200_000
	slowParts          = 10
	// The kept parts of a download go two minutes after their last renewal, if their node has missed its end.
	keptPartsTimeout = 3 * time.Minute
)

// slowReaders reads multipart objects slowly through one node, while they are healed, overwritten and deleted,
// and the other nodes restart. The first object lacks a shard when its download begins.
func (m *nemesis) slowReaders() {
	if !m.awaitCalm() {
		return
	}
	c, reader := m.cluster, m.anyNode()
	peers := c.except(reader)
	m.random.Shuffle(len(peers), func(i, j int) { peers[i], peers[j] = peers[j], peers[i] })
	bucket := fmt.Sprintf("/slow-readers-%d", len(m.history.Faults))
	c.require(serverFailed, reader, request{method: "PUT", path: bucket})

	hurry := make(chan struct{})
	var downloads sync.WaitGroup
	begin := func(name string) {
		path := bucket + "/" + name
		body := content(path, slowParts*partSize+1)
		if !c.uploadInParts(reader, path, body) {
			return
		}
		incoming, err := c.client.open(context.Background(), reader, request{method: "GET", path: path})
		if err != nil {
			m.history.violate(cutDownload, "%s: %v", path, err)
			return
		}
		downloads.Go(func() {
			defer incoming.Body.Close()
			if got, err := readSlowly(incoming.Body, hurry); err != nil || !bytes.Equal(got, body) {
				m.history.violate(cutDownload, "%s: status %d, %d of %d bytes, error %v", path, incoming.StatusCode, len(got), len(body), err)
			}
			m.history.count("slow download")
		})
	}

	end := m.begin(peers[:1], "node %d is killed, and returns beside a slow reader", peers[0].id)
	c.stop(syscall.SIGKILL, peers[0])
	m.pause(1, 2)
	begin("healed")
	m.revive(peers[0])
	end()
	m.awaitCalm()
	begin("overwritten")
	begin("deleted")
	c.require(heldUpWrite, peers[0], request{method: "PUT", path: bucket + "/overwritten", body: content(bucket, partSize)})
	c.require(heldUpWrite, peers[1], request{method: "DELETE", path: bucket + "/deleted"})
	c.require(heldUpWrite, reader, request{method: "PUT", path: bucket + "/healed", body: content(bucket, 1)})

	// The downloads end during the last outage. The first one needs that node.
	m.outage(peers[0], syscall.SIGKILL)
	time.AfterFunc(time.Second, func() { close(hurry) })
	m.outage(peers[1], pick(m.random, []syscall.Signal{syscall.SIGKILL, syscall.SIGTERM}))
	downloads.Wait()
	m.load.route() // Their requests would only lengthen the history.
	defer m.load.route(c.nodes...)
	c.awaitFor(keptPartsTimeout, leakedParts, "the kept parts to go", c.nodes, func(n *node) string {
		for _, d := range n.drives {
			if kept, _ := filepath.Glob(string(d) + "/.minio.sys/downloads/*"); len(kept) > 0 {
				return kept[0]
			}
		}
		return ""
	})
}

// require sends a request that must succeed.
func (c *cluster) require(rule string, n *node, r request) response {
	answer := c.client.send(n, r)
	if !answer.ok() {
		c.history.violate(rule, "%s %s at node %d: %s", r.method, r.path, n.id, answer.complaint())
	}
	return answer
}

func (c *cluster) uploadInParts(n *node, path string, body []byte) bool {
	created := c.require(notAvailable, n, request{method: "POST", path: path, query: query("uploads", "")})
	if !created.ok() {
		return false
	}
	id, document := string(uploadID.FindSubmatch(created.body)[1]), ""
	for index, part := range slices.Collect(slices.Chunk(body, partSize)) {
		sent := c.require(notAvailable, n, request{method: "PUT", path: path, query: query("uploadId", id, "partNumber", strconv.Itoa(index+1)), body: part})
		document += fmt.Sprintf("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>", index+1, sent.header.Get("ETag"))
	}
	document = "<CompleteMultipartUpload>" + document + "</CompleteMultipartUpload>"
	return c.require(notAvailable, n, request{method: "POST", path: path, query: query("uploadId", id), body: []byte(document)}).ok()
}

// readSlowly reads at full speed once hurry is closed.
func readSlowly(body io.Reader, hurry <-chan struct{}) ([]byte, error) {
	var got bytes.Buffer
	for {
		select {
		case <-hurry:
			_, err := got.ReadFrom(body)
			return got.Bytes(), err
		case <-time.After(time.Second):
			if _, err := io.CopyN(&got, body, slowBytesPerSecond); err != nil {
				return got.Bytes(), err
			}
		}
	}
}
