// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"encoding/xml"
	"net/http"
	"net/textproto"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/tags"
	"github.com/minio/minio/internal/auth"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	"github.com/minio/minio/internal/crypto"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

// authorizeForm checks each object that a form writes, and returns a form for each entry of a fan-out.
// It leaves in each entry the metadata and tags that it has checked.
func authorizeForm(ctx context.Context, r *http.Request, cred auth.Credentials, form http.Header, entries []minio.PutObjectFanOutEntry) ([]http.Header, APIErrorCode) {
	by := writer{cred, cred.AccessKey == globalActiveCred.AccessKey, func(fields http.Header) map[string][]string {
		return conditionsOfForm(r, fields, cred)
	}}
	authorize := func(fields http.Header, key string) (map[string]string, APIErrorCode) {
		switch {
		// CVE-2026-34204: no cluster replicates by a form.
		case replicates(&http.Request{Header: fields}, policy.PutObjectAction) || replicates(r, policy.PutObjectAction):
			return nil, ErrAccessDenied
		// A form cannot set a lock. Its sender must not believe that it has.
		case objectlock.IsObjectLockRequested(fields):
			return nil, ErrNotImplemented
		case crypto.SSEC.IsRequested(fields) && !globalIsTLS:
			return nil, ErrInsecureSSECustomerRequest
		}
		meta := map[string]string{}
		if err := extractMetadataFromMime(ctx, textproto.MIMEHeader(fields), meta); err != nil {
			return nil, toAPIErrorCode(ctx, err)
		}
		delete(meta, xhttp.AmzObjectTagging) // A form has its tags in the field "tagging", where conditionsOfForm reads them.
		return meta, authorizeWrite(by, objectWrite{bucket: form.Get("Bucket"), key: key, header: fields, meta: meta, fanOut: len(entries) > 0})
	}
	if len(entries) == 0 {
		_, code := authorize(form, trimLeadingSlash(form.Get("Key")))
		return nil, code
	}
	forms := make([]http.Header, len(entries))
	for i := range entries {
		entry := &entries[i]
		if !IsValidObjectName(entry.Key) {
			return nil, ErrAccessDenied
		}
		var err error
		if forms[i], err = formOfEntry(form, entry); err != nil {
			return nil, ErrMalformedPOSTRequest
		}
		var code APIErrorCode
		if entry.UserMetadata, code = authorize(forms[i], entry.Key); code != ErrNone {
			return nil, code
		}
	}
	return forms, ErrNone
}

// formOfEntry returns the form that would write only this entry. An entry without tags gets those of the form.
func formOfEntry(form http.Header, entry *minio.PutObjectFanOutEntry) (http.Header, error) {
	fields := form.Clone()
	fields.Set("Key", entry.Key)
	for name, value := range entry.UserMetadata {
		isPrefixed := func(prefix string) bool { return stringsHasPrefixFold(name, prefix) }
		isSupported := slices.ContainsFunc(supportedHeaders, func(known string) bool { return strings.EqualFold(known, name) })
		if !isSupported && !isPrefixed("x-amz-object-lock-") && !slices.ContainsFunc(userMetadataKeyPrefixes, isPrefixed) {
			name = "X-Amz-Meta-" + name
		}
		fields.Set(name, value)
	}
	for name, value := range map[string]string{
		xhttp.ContentType: entry.ContentType, xhttp.ContentEncoding: entry.ContentEncoding, xhttp.ContentDisposition: entry.ContentDisposition,
		xhttp.ContentLanguage: entry.ContentLanguage, xhttp.CacheControl: entry.CacheControl, xhttp.AmzObjectLockMode: string(entry.Retention),
	} {
		if value != "" {
			fields.Set(name, value)
		}
	}
	if len(entry.UserTags) > 0 {
		own, err := tags.NewTags(entry.UserTags, true)
		if err != nil {
			return nil, err
		}
		text, err := xml.Marshal(own)
		fields.Set(postPolicyBucketTagging, string(text))
		return fields, err
	}
	if text := form.Get(postPolicyBucketTagging); text != "" {
		shared, err := tags.ParseObjectXML(strings.NewReader(text))
		if err != nil {
			return nil, err
		}
		entry.UserTags = shared.ToMap()
	}
	return fields, nil
}

// checkFanOutPolicy binds each entry of a fan-out by the form's signed policy, as if it were sent alone.
func checkFanOutPolicy(form http.Header, entries []http.Header, signed PostPolicyForm) error {
	if isOwnFanOut(form, signed) {
		return nil
	}
	for _, entry := range entries {
		if err := checkPostPolicy(entry, signed); err != nil {
			return err
		}
	}
	return nil
}

// isOwnFanOut recognizes the policy of the fan-out calls of minio-go and minio-java, which send the form themselves and hand it to nobody.
// They do not sign the entries. They sign a placeholder key with the time, 15 minutes before the expiry.
func isOwnFanOut(form http.Header, signed PostPolicyForm) bool {
	key := form.Get("Key")
	if signed.Expiration.Add(-15*time.Minute).Sub(timeOfPlaceholder(key)).Abs() > 5*time.Second {
		return false
	}
	for _, one := range signed.Conditions.Policies {
		if one.Operator == policyCondEqual && one.Key == "$key" && one.Value == key {
			return true
		}
	}
	return false
}

// timeOfPlaceholder reads minio-java's "fan-out-RANDOM-MILLISECONDS" or minio-go's hexadecimal nanoseconds. Other keys give 1970.
func timeOfPlaceholder(key string) time.Time {
	if rest, isJava := strings.CutPrefix(key, "fan-out-"); isJava {
		_, digits, _ := strings.Cut(rest, "-")
		milliseconds, _ := strconv.ParseInt(digits, 10, 64)
		return time.UnixMilli(milliseconds)
	}
	nanoseconds, _ := strconv.ParseInt(key, 16, 64)
	return time.Unix(0, nanoseconds)
}
