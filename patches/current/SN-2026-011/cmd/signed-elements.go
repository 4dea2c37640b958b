// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/minio/internal/logger"
	"github.com/minio/minio/internal/mcontext"
)

var (
	// idleHeaders are added by proxies and upload scripts, and no handler acts on them. Unsigned, they are dropped.
	idleHeaders = []string{"X-Amz-Acl", "X-Amz-Cf-", "X-Amz-Request-Payer", "X-Amz-Signature-Age", "X-Amz-Te", "X-Amz-User-Agent"}

	// verifiedHeaders need no signature, because their value is compared with the signature, the account or the body.
	verifiedHeaders = []string{xhttp.AmzContentSha256, xhttp.AmzDate, xhttp.AmzSecurityToken, "X-Amz-Checksum-", "X-Amz-Sdk-Checksum-Algorithm"}

	// linkParameters are those of which the verification of a presigned URL reads only the first value.
	linkParameters = []string{
		xhttp.AmzAlgorithm, xhttp.AmzContentSha256, xhttp.AmzCredential, xhttp.AmzDate, xhttp.AmzExpires,
		xhttp.AmzSecurityToken, xhttp.AmzSignature, xhttp.AmzSignedHeaders,
	}
)

// requireSignedElements lets a request pass only if its signature covers what handlers will read.
// Handlers verify the signature later, and with it the list of signed headers that is trusted here.
func requireSignedElements(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		refusal := checkSignedElements(r)
		if refusal == nil {
			h.ServeHTTP(w, keepHeadersV2(r))
			return
		}
		if tc, ok := r.Context().Value(mcontext.ContextTraceKey).(*mcontext.TraceCtxt); ok {
			tc.FuncName = "handler.Auth"
			tc.ResponseRecorder.LogErrBody = true
		}
		defer logger.AuditLog(r.Context(), w, r, mustGetClaimsFromToken(r))
		writeErrorResponse(r.Context(), w, *refusal, r.URL)
		atomic.AddUint64(&globalHTTPStats.rejectedRequestsAuth, 1)
	})
}

func unsignedHeader(name, advice string) *APIError {
	refusal := errorCodes.ToAPIErr(ErrUnsignedHeaders)
	refusal.Description += ": " + strings.ToLower(name) + advice
	return &refusal
}

func unsignedParameter(name, advice string) *APIError {
	refusal := errorCodes.ToAPIErr(ErrUnsignedHeaders)
	refusal.Description = "The signature does not cover the query parameter " + name + advice
	return &refusal
}

// checkSignedElements needs r.Form, which setAuthMiddleware has parsed.
func checkSignedElements(r *http.Request) *APIError {
	authorization := r.Header.Get(xhttp.Authorization)
	switch {
	case isRequestSignatureV2(r) || isRequestPresignedSignatureV2(r):
		return checkElementsV2(r)
	case isRequestSignatureV4(r):
		// Read the list as parseSignV4 does. It rejects a header with other fields.
		if fields := strings.Split(strings.ReplaceAll(authorization, " ", ""), ","); len(fields) == 3 {
			if signed, code := parseSignedHeader(fields[1]); code == ErrNone {
				return checkHeadersV4(r, signed)
			}
		}
	case authorization != "" && (isRequestSignStreamingV4(r) || isRequestSignStreamingTrailerV4(r) || isRequestUnsignedTrailerV4(r)):
		// The chunk readers would verify this header, and the handler would take the account from the query.
		refusal := errorCodes.ToAPIErr(ErrSignatureVersionNotSupported)
		return &refusal
	case isRequestPresignedSignatureV4(r):
		return checkLinkV4(r)
	case isRequestPostPolicySignatureV4(r):
		// A form signs its fields, and nothing of the HTTP request around them.
		for name := range r.Form {
			if isInstruction(name) {
				return unsignedParameter(name, "")
			}
		}
		return checkHeadersV4(r, nil)
	}
	return nil
}

func checkLinkV4(r *http.Request) *APIError {
	for _, name := range linkParameters {
		if len(r.Form[name]) > 1 {
			return unsignedParameter(name, ", which is repeated")
		}
	}
	// The hash in the query is the signed one. A header that announces chunks would switch its comparison off.
	if hash := r.Form.Get(xhttp.AmzContentSha256); hash != "" {
		if header := r.Header.Get(xhttp.AmzContentSha256); header != hash && strings.HasPrefix(header, "STREAMING-") {
			return unsignedHeader(xhttp.AmzContentSha256, "")
		}
	}
	signed, code := parseSignedHeader("SignedHeaders=" + r.Form.Get(xhttp.AmzSignedHeaders))
	if code != ErrNone {
		return nil // The verification rejects it.
	}
	return checkHeadersV4(r, signed)
}

// isInstruction tells the headers of S3 and MinIO from those of HTTP, which browsers and proxies add.
func isInstruction(name string) bool {
	return stringsHasPrefixFold(name, "X-Amz-") || stringsHasPrefixFold(name, "X-Minio-")
}

// isListed says whether the list has the header's name, or a prefix of it that ends with a dash.
func isListed(list []string, name string) bool {
	return slices.ContainsFunc(list, func(entry string) bool {
		return name == entry || strings.HasSuffix(entry, "-") && strings.HasPrefix(name, entry)
	})
}

func checkHeadersV4(r *http.Request, signed []string) *APIError {
	isSigned := func(name string) bool {
		return slices.ContainsFunc(signed, func(entry string) bool {
			return len(entry) == len(name) && strings.EqualFold(entry, name)
		})
	}
	for name, values := range r.Header {
		switch {
		case len(values) == 1 && !isInstruction(name):
		case isSigned(name):
			joinValues(r.Header, name)
			// The signature ignores white space around a value, also that of Unicode, and handlers do not.
			if value := r.Header[name][0]; value != strings.TrimSpace(value) && isInstruction(name) && !isUserMetadata(name) {
				return unsignedHeader(name, ", which has white space around its value")
			}
		case !isInstruction(name), isListed(verifiedHeaders, name):
		case isListed(idleHeaders, name):
			delete(r.Header, name)
		case queryRepeats(r.Form, name, values):
		case strings.HasPrefix(name, "X-Amz-Server-Side-Encryption-Customer-") && len(signed) > 0 &&
			(r.Method == http.MethodGet || r.Method == http.MethodHead || r.Form.Has(xhttp.UploadID) ||
				isSigned(xhttp.AmzServerSideEncryptionCustomerAlgorithm) && r.Header.Get(xhttp.AmzServerSideEncryptionCustomerAlgorithm) != ""):
			// The key only opens an existing object or upload, or the signer has asked for SSE-C and left the key open.
		default:
			return unsignedHeader(name, "")
		}
	}
	return nil
}

// isUserMetadata is true for stored values, which replication must be able to send as they are.
func isUserMetadata(name string) bool {
	return name != xhttp.MinIOSnowballPrefix && (strings.HasPrefix(name, "X-Amz-Meta-") || strings.HasPrefix(name, "X-Minio-Meta-"))
}

// joinValues makes one value of a repeated header, as signatures do. Most handlers read only the first value,
// so a signed "a,b" that is sent in two lines would be "a" to them.
func joinValues(header http.Header, name string) {
	if values := header[name]; len(values) > 1 && name != awsTrailerHeader {
		header[name] = []string{strings.Join(values, ",")}
	}
}

// queryRepeats says whether the signed query has the header's value. SDKs move headers there when they presign.
func queryRepeats(query url.Values, name string, values []string) bool {
	return slices.Equal(query[strings.ToLower(name)], values) || slices.Equal(query[name], values)
}

// isOfDay says whether the signing key was derived for the day of the request. Such a key may have been handed out for that day alone.
func (c credentialHeader) isOfDay(signed time.Time) bool {
	return c.scope.date.Format(yyyymmdd) == signed.UTC().Format(yyyymmdd)
}
