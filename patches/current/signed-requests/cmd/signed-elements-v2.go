// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"slices"
	"strings"

	xhttp "github.com/minio/minio/internal/http"
)

const useV4 = ". Use signature version 4"

// routingHeaders choose the handler, and the router has already done that.
var routingHeaders = []string{xhttp.AmzCopySource, xhttp.AmzSnowballExtract, http.CanonicalHeaderKey(xhttp.AmzWriteOffsetBytes)}

// checkElementsV2 is checkSignedElements for signature version 2. That signs the x-amz- headers, Content-Type,
// Content-MD5 and the parameters in resourceList. The options of a listing remain unsigned.
func checkElementsV2(r *http.Request) *APIError {
	for name := range r.Header {
		switch {
		case strings.HasPrefix(name, "X-Minio-"):
			return unsignedHeader(name, useV4)
		case strings.HasPrefix(name, "X-Amz-"), name == xhttp.ContentType, name == xhttp.ContentMD5, name == xhttp.Date:
			joinValues(r.Header, name)
		}
	}
	isLink := isRequestPresignedSignatureV2(r)
	var moved []string
	for name, values := range r.Form {
		lower := strings.ToLower(name)
		covered := true
		switch {
		case strings.ContainsAny(name, "&=") || slices.ContainsFunc(values, hidesResource):
			// The string to sign is made from the decoded query, where these look like further parameters.
			covered = false
		case slices.Contains(resourceList, name):
			covered = len(values) == 1 && !strings.Contains(values[0], "&")
		case isLink && (name == xhttp.AmzAccessKeyID || name == xhttp.AmzSignatureV2 || name == xhttp.Expires):
			covered = len(values) == 1
		case lower == "x-amz-signature-age", lower == "x-amz-tagging" && r.Method != http.MethodPut && r.Method != http.MethodPost:
			// Conditions take these headers for the server's own.
			covered = false
		case strings.HasPrefix(lower, "x-amz-"), lower == "content-type", lower == "content-md5":
			covered = len(values) == 1 && moveToHeader(r.Header, name, values[0])
			moved = append(moved, name)
		case isInstruction(name), supportedHeadGetReqParams[lower] != "":
			// Handlers take metadata and response headers from the query, in any case of letters. Cache-Control
			// and its like pass, because they need no signature as headers either, and SDKs move them here.
			covered = false
		case isLink && name == "metadata":
			// It adds the metadata and tags of all objects to a listing.
			covered = false
		}
		if !covered {
			return unsignedParameter(name, useV4)
		}
	}
	// Metadata would otherwise be stored twice, in two spellings.
	for _, name := range moved {
		r.Form.Del(name)
	}
	if len(moved) > 0 {
		r.URL.RawQuery = r.Form.Encode()
	}
	return nil
}

// hidesResource says whether a value has a signed parameter after an ampersand.
func hidesResource(value string) bool {
	_, rest, found := strings.Cut(value, "&")
	if !found {
		return false
	}
	for part := range strings.SplitSeq(rest, "&") {
		if name, _, _ := strings.Cut(part, "="); slices.Contains(resourceList, name) {
			return true
		}
	}
	return false
}

// moveToHeader puts a parameter among the headers, so that it is verified and obeyed. boto3 signs headers, and
// then writes them into the link. It returns false if the parameter cannot stand for that header.
func moveToHeader(header http.Header, name, value string) bool {
	name = http.CanonicalHeaderKey(name)
	if sent, found := header[name]; found {
		return len(sent) == 1 && sent[0] == value
	}
	// A line break or a colon would let one header pass for two in the string to sign.
	if strings.ContainsAny(name, ": \r\n") || strings.ContainsAny(value, "\r\n") || slices.Contains(routingHeaders, name) {
		return false
	}
	header[name] = []string{value}
	return true
}

type sentHeadersKey struct{}

// keepHeadersV2 saves the headers for the verification. Some handlers add x-amz-tagging for the conditions
// of policies, and authenticate afterwards.
func keepHeadersV2(r *http.Request) *http.Request {
	if !isRequestSignatureV2(r) && !isRequestPresignedSignatureV2(r) {
		return r
	}
	return r.WithContext(context.WithValue(r.Context(), sentHeadersKey{}, r.Header.Clone()))
}

// sentHeadersV2 returns the headers as the client has sent them.
func sentHeadersV2(r *http.Request) http.Header {
	if sent, ok := r.Context().Value(sentHeadersKey{}).(http.Header); ok {
		return sent
	}
	return r.Header
}
