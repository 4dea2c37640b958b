// Copyright: (c) 2026, the oracle1.minio maintainers
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package main

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"
)

const (
	receiverAddress = bridgeAddress + ":8080"
	eventsTimeout   = time.Minute
	eventRule       = `<NotificationConfiguration><QueueConfiguration><Queue>arn:minio:sqs::_:webhook</Queue>
<Event>s3:ObjectCreated:*</Event><Event>s3:ObjectRemoved:*</Event></QueueConfiguration></NotificationConfiguration>`
)

// All nodes need the same settings. Each one's working directory is its system disk.
var receiverSettings = []string{
	"MINIO_NOTIFY_WEBHOOK_ENABLE=on",
	"MINIO_NOTIFY_WEBHOOK_ENDPOINT=http://" + receiverAddress,
	"MINIO_NOTIFY_WEBHOOK_QUEUE_DIR=/proc/self/cwd/queue",
}

// A receiver is a webhook that must get an event for each acknowledged change. Both maps have request IDs.
type receiver struct{ expected, arrived sync.Map }

func (r *receiver) listen() {
	listener, err := net.Listen("tcp", receiverAddress)
	must(err)
	go http.Serve(listener, r)
}

func (r *receiver) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	var event struct {
		Records []struct{ ResponseElements map[string]string }
	}
	if json.NewDecoder(request.Body).Decode(&event) != nil {
		w.WriteHeader(http.StatusBadRequest)
	}
	for _, record := range event.Records {
		r.arrived.Store(record.ResponseElements["x-amz-request-id"], nil)
	}
}

// expectEvent takes the result of a request for an object. Old builds lose events.
func (l *load) expectEvent(o *object, op Op, answer response) {
	if o.bucket.notifies && l.oldBinary == "" && op.writes() && op.Outcome == Done {
		text := fmt.Sprintf("%s of %s/%s on node %d at %.1f s", op.name(), o.bucket.name, o.name, op.Node, op.Return.Seconds())
		l.cluster.receiver.expected.Store(answer.header.Get("X-Amz-Request-Id"), text)
		l.history.count("expected event")
	}
}

func (c *cluster) awaitEvents() {
	c.awaitFor(eventsTimeout, lostEvent, "the events", c.nodes[:1], func(*node) string {
		var missing []string
		for id, text := range c.receiver.expected.Range {
			if _, arrived := c.receiver.arrived.Load(id); !arrived {
				missing = append(missing, text.(string))
			}
		}
		if len(missing) == 0 {
			return ""
		}
		return fmt.Sprintf("%d are missing, such as %s", len(missing), slices.Min(missing))
	})
}
