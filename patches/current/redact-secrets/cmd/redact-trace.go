// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"strings"

	"github.com/minio/madmin-go/v3"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/minio/internal/redact"
)

// redactTrace is applied to every trace entry that has a subscriber.
func redactTrace(entry madmin.TraceInfo) madmin.TraceInfo {
	entry.Path, entry.Message, entry.Error = redact.Text(entry.Path), redact.Text(entry.Message), redact.Text(entry.Error)
	entry.Custom = redact.Map(entry.Custom)
	if entry.TraceType == madmin.TraceFTP && strings.EqualFold(entry.FuncName, "PASS") {
		entry.Custom = map[string]string{"user": entry.Custom["user"], "cmd": entry.FuncName, "source": entry.Custom["source"]}
	}
	if entry.HTTP == nil {
		return entry
	}
	call := *entry.HTTP
	entry.HTTP = &call
	request, response := &call.ReqInfo, &call.RespInfo
	switch {
	case request.Proto == "grid":
		// Nodes exchange the files of accounts and settings, in a binary form.
		request.Body, response.Body = nil, nil
	case strings.HasPrefix(request.Headers.Get(xhttp.ContentType), "application/x-www-form-urlencoded"):
		request.Body = []byte(redact.Query(string(request.Body)))
	}
	request.Path, request.RawQuery = redact.Text(request.Path), redact.Query(request.RawQuery)
	request.Headers, response.Headers = redact.Header(request.Headers), redact.Header(response.Headers)
	request.Body, response.Body = []byte(redact.Text(string(request.Body))), []byte(redact.Text(string(response.Body)))
	return entry
}
