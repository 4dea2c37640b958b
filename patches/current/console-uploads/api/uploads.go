// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

import (
	"context"
	"io"
	"net/http"
	"sync"

	"github.com/minio/minio-go/v7"
)

// lentPart lends a part of a form to the S3 client, until Close.
//
// After an early response, the client's transport still reads in a goroutine of its own. A form's
// reader panics if it is read meanwhile, as the part's own Close and the search for the next part do.
type lentPart struct {
	mutex sync.Mutex
	part  io.Reader
}

func (l *lentPart) Read(p []byte) (int, error) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.part == nil {
		return 0, http.ErrBodyReadAfterClose
	}
	return l.part.Read(p)
}

// Close waits for a pending Read, and leaves the rest of the part unread.
func (l *lentPart) Close() error {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.part = nil
	return nil
}

// uploadError passes on the status and the message with which the S3 API has rejected an upload.
func uploadError(ctx context.Context, err error) *CodedAPIError {
	coded, rejection := ErrorWithContext(ctx, err, ErrDefault), minio.ToErrorResponse(err)
	if rejection.StatusCode/100 == 4 {
		coded.APIError.Message = rejection.Message
		if coded.Code == http.StatusInternalServerError { // Keep the 401 of an ended session.
			coded.Code = rejection.StatusCode
		}
	}
	return coded
}
