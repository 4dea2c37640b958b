// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package target

import (
	"errors"
	"net/http"
	"net/url"

	"github.com/lib/pq"
	"github.com/minio/minio/internal/event"
	"github.com/minio/minio/internal/store"
	"github.com/nats-io/nats.go"
)

// webhookError is a response other than 2xx.
type webhookError struct {
	error
	status int
}

// blamesEvent says whether an error can be about one event. After any other error, the queue keeps its order.
func blamesEvent(err error) bool {
	var response webhookError
	var database *pq.Error
	switch {
	case errors.As(err, &response):
		switch response.status {
		case http.StatusUnauthorized, http.StatusForbidden, http.StatusRequestTimeout, http.StatusTooManyRequests:
			return false
		}
		return response.status <= http.StatusInternalServerError
	case errors.As(err, &database):
		class := database.Code.Class()
		return class == "22" || class == "23" || class == "54" // Bad data, a constraint, or a limit.
	}
	return errors.Is(err, nats.ErrMaxPayload)
}

func markRefusal(refused event.Event, err error) error {
	if !blamesEvent(err) {
		return err
	}
	key, _ := url.QueryUnescape(refused.S3.Object.Key)
	var response webhookError
	vague := errors.As(err, &response) && (response.status == http.StatusNotFound || response.status == http.StatusInternalServerError)
	return store.Refusal{Object: refused.S3.Bucket.Name + "/" + key, Err: err, Vague: vague}
}

// keepPost rejects a redirect that drops the event. The 200 of a login page would count as its delivery.
func keepPost(next *http.Request, earlier []*http.Request) error {
	if next.Method != http.MethodPost || len(earlier) >= 10 {
		return errors.New("the webhook redirects the request without its event")
	}
	return nil
}
