// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"

	xhttp "github.com/minio/minio/internal/http"
)

// subresources name an operation. The router has given each supported one its own handler.
var subresources = strings.Fields(`abac accelerate acl analytics annotation attributes cors default-storage-class
	delete encryption intelligent-tiering inventory legal-hold lifecycle location logging metadataAnnotationTable
	metadataConfiguration metadataInventoryTable metadataJournalTable metadataTable metrics minio-inventory notification object-lock
	ownershipControls part policy policyStatus publicAccessBlock renameObject replication requestPayment restore retention
	select session tagging torrent uploads versioning versions website`)

// foreignSubresources has the handlers that get whatever no other route matches.
var foreignSubresources = map[string][]string{
	"PutObject":        subresources,
	"PutObjectExtract": subresources,
	"CopyObject":       subresources,
	"DeleteObject":     subresources,
	"PutBucket":        subresources,
	"DeleteBucket":     subresources,
	"GetObject":        {"annotation", "part"},
	"ListObjectsV1": strings.Fields(`abac analytics default-storage-class intelligent-tiering inventory metadataConfiguration
		metadataTable metrics minio-inventory ownershipControls publicAccessBlock session`),
}

// unsupportedHeaders ask for a protection or a condition.
var unsupportedHeaders = []string{
	"X-Amz-If-Match-Initiated-Time",
	"X-Amz-Object-Lock-Event-Hold",
	"X-Amz-Object-Lock-Event-Hold-Duration-Days",
	"X-Amz-Object-Lock-Event-Hold-Duration-Years",
	"X-Amz-Rename-Source",
}

// unsupportedElements has, for each handler, the features of a body that its parser would drop.
var unsupportedElements = map[string]map[string]*regexp.Regexp{
	"PutBucketVersioning":        {"MfaDelete": regexp.MustCompile(`(?i)\bMfaDelete>\s*Enabled`)},
	"PutBucketEncryption":        {"BlockedEncryptionTypes": regexp.MustCompile(`(?s)\bBlockedEncryptionTypes>.*SSE-C`)},
	"PutBucketObjectLockConfig":  {"DefaultEventHold": regexp.MustCompile(`\bDefaultEventHold>`)},
	"PutObjectRetention":         {"EventHold": regexp.MustCompile(`\bEventHold(?:>\s*ON|Duration>)`)},
	"PutBucketReplicationConfig": {"ReplicaKmsKeyID": regexp.MustCompile(`<ReplicaKmsKeyID>\s*[^<\s]`)},
	"PutBucketLifecycle": {
		"A second transition in a rule": regexp.MustCompile(`</Transition>\s*<Transition>|</NoncurrentVersionTransition>\s*<NoncurrentVersionTransition>`),
		"NewerNoncurrentVersions in a transition": regexp.MustCompile(
			`<NoncurrentVersionTransition>(?:\s*<\w+>[^<]*</\w+>)*\s*<NewerNoncurrentVersions>\s*[1-9]`),
	},
}

// unsupportedFeature names what the handler would ignore.
func unsupportedFeature(handlerName string, r *http.Request) string {
	if foreign := foreignSubresources[handlerName]; foreign != nil && r.URL.RawQuery != "" {
		query := r.URL.Query()
		for _, name := range foreign {
			// Applications add parameters of their own to an object's URL. The router matches no value with a line break.
			value, wholeBucket := query.Get(name), handlerName == "PutBucket" || handlerName == "DeleteBucket"
			if query.Has(name) && (value == "" || wholeBucket || strings.Contains(value, "\n")) {
				return r.Method + " with ?" + name
			}
		}
		if r.Method == http.MethodPut && query.Get(xhttp.UploadID) != "" {
			return "uploadId without partNumber"
		}
	}
	if strings.HasPrefix(handlerName, "PutBucket") || strings.HasPrefix(handlerName, "DeleteBucket") {
		// The router has picked one operation, and perhaps not the one that was meant.
		query := r.URL.Query()
		if named := slices.DeleteFunc(slices.Clone(subresources), func(name string) bool { return !query.Has(name) }); len(named) > 1 {
			return r.Method + " with ?" + strings.Join(named, "&")
		}
	}
	for _, name := range unsupportedHeaders {
		if value := r.Header.Get(name); value != "" && value != "OFF" {
			return name
		}
	}
	if elements := unsupportedElements[handlerName]; elements != nil {
		start, err := io.ReadAll(io.LimitReader(r.Body, 1<<20))
		var rest io.Reader = r.Body
		if err != nil {
			rest = failedReader{err}
		}
		body := io.MultiReader(bytes.NewReader(start), rest)
		r.Body = struct {
			io.Reader
			io.Closer
		}{body, r.Body}
		for feature, element := range elements {
			if element.Match(start) {
				return feature
			}
		}
	}
	return ""
}

func rejectUnsupported(handlerName string, handler http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if feature := unsupportedFeature(handlerName, r); feature != "" {
			refusal := errorCodes.ToAPIErr(ErrNotImplemented)
			refusal.Description = feature + " is not implemented"
			writeErrorResponse(r.Context(), w, refusal, r.URL)
			return
		}
		handler(w, r)
	}
}

// failedReader repeats an error that an earlier read has consumed.
type failedReader struct{ err error }

func (f failedReader) Read([]byte) (int, error) { return 0, f.err }
