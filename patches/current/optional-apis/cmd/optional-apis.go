// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"net/http"
	"os"
	"slices"
	"strings"

	"github.com/minio/minio/internal/mcontext"
)

// optionalAPI is a rarely used part of the S3 API, which is off unless the operator lists it.
type optionalAPI struct {
	name, title string
	// label replaces the handler's name in the metrics, which then show who needs the API.
	label string
}

var (
	selectAPI = optionalAPI{"select", "S3 Select", "SelectObjectContent"}
	fanOutAPI = optionalAPI{"fanout", "Fan-out upload", "FanOut"}
	zipAPI    = optionalAPI{"zip", "ZIP browsing", "Zip"}
)

func (api optionalAPI) isOn() bool {
	return slices.Contains(strings.Split(os.Getenv("ORACLE1_OPTIONAL_APIS"), ","), api.name)
}

// admits counts a request to the API, and answers it if the API is off.
func (api optionalAPI) admits(w http.ResponseWriter, r *http.Request) bool {
	if trace, ok := r.Context().Value(mcontext.ContextTraceKey).(*mcontext.TraceCtxt); ok {
		trace.API = api.label
	}
	if api.isOn() {
		return true
	}
	refusal := errorCodes.ToAPIErr(ErrNotImplemented)
	refusal.Description = api.title + " is switched off. The operator can add " + api.name + " to minio_server_optional_apis"
	writeErrorResponse(r.Context(), w, refusal, r.URL)
	return false
}

func browsesZip(r *http.Request) bool {
	return r.Header.Get(xMinIOExtract) == "true" && (r.Method == http.MethodGet || r.Method == http.MethodHead) &&
		(strings.Contains(r.URL.Path, archivePattern) || strings.Contains(r.Form.Get("prefix"), archivePattern))
}

// guardOptionalAPIs runs before a handler. A fan-out shows only in the form, so its handler asks by itself.
func guardOptionalAPIs(handlerName string, handler http.HandlerFunc) http.HandlerFunc {
	selects := handlerName == selectAPI.label
	return func(w http.ResponseWriter, r *http.Request) {
		if selects && !selectAPI.admits(w, r) || browsesZip(r) && !zipAPI.admits(w, r) {
			return
		}
		handler(w, r)
	}
}
