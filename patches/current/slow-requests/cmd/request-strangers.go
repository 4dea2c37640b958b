// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"sync"
	"sync/atomic"
)

// strangers counts the requests that hold a slot for a body that no known account has signed.
var strangers atomic.Int64

type endStrangerKey struct{}

// limitStrangers leaves such requests half of the node's slots, because their sender decides how long they take.
func limitStrangers(handlerName string, handler http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.ContentLength == 0 || hasSigner(handlerName, r) {
			handler(w, r)
			return
		}
		count, end := strangers.Add(1), sync.OnceFunc(func() { strangers.Add(-1) })
		defer end()
		if slots := int64(globalAPIConfig.getRequestsPoolCapacity()); slots > 0 && count > (slots+1)/2 {
			end()
			writeErrorResponse(r.Context(), w, errorCodes.ToAPIErr(ErrTooManyRequests), r.URL)
			return
		}
		handler(w, r.WithContext(context.WithValue(r.Context(), endStrangerKey{}, end)))
	}
}

// hasSigner says whether the handler will wait for the body only on behalf of a known account.
func hasSigner(handlerName string, r *http.Request) bool {
	v2 := isRequestSignatureV2(r) || isRequestPresignedSignatureV2(r)
	switch {
	case handlerName == "PostPolicyBucket" || !v2 && !isRequestSignatureV4(r) && !isRequestPresignedSignatureV4(r):
		return false
	case s3BodyLimits[handlerName] == streamedBody:
		return true // Uploads verify the signature before they read.
	case v2:
		return isReqAuthenticatedV2(r) == ErrNone
	}
	return reqSignatureV4Verify(r, globalSite.Region(), serviceS3) == ErrNone
}

// endStranger is for a form whose signature has been verified.
func endStranger(r *http.Request) {
	if end, ok := r.Context().Value(endStrangerKey{}).(func()); ok {
		end()
	}
}
