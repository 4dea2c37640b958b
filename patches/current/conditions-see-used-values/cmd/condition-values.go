// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"cmp"
	"context"
	"maps"
	"math"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/minio/minio-go/v7/pkg/tags"
	"github.com/minio/minio/internal/amztime"
	"github.com/minio/minio/internal/config/storageclass"
	"github.com/minio/minio/internal/crypto"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/minio/internal/mcontext"
	"github.com/minio/pkg/v3/policy"
	"github.com/minio/pkg/v3/policy/condition"
)

// conditionValues is what policy conditions see of a request.
type conditionValues map[string][]string

// inputs are the parts of a request that a handler acts on. Conditions see no others, because a client could make them up.
type inputs uint

const (
	inListing    inputs = 1 << iota // prefix, delimiter and max-keys
	inFilter                        // a prefix or delimiter that selects uploads or events
	inVersion                       // versionId
	inEncryption                    // the headers of server-side encryption
	inObject                        // the headers for tags, storage class and lock
	inQuery                         // tags and storage class also in the query, as presigned URLs have them
	inNewObject                     // without a storage class, the object gets STANDARD
	inSource                        // the source of a copy
	inDirective                     // whether a copy keeps its metadata

	inRead   = inVersion | inEncryption
	inUpload = inVersion | inEncryption | inObject
)

// inputsOf has the S3 handlers that act on any. The empty name is for jobs, which present each write as an upload.
var inputsOf = map[string]inputs{
	"": inUpload,

	"ListObjectsV1": inListing, "ListObjectsV2": inListing, "ListObjectsV2M": inListing,
	"ListObjectVersions": inListing, "ListObjectVersionsM": inListing,
	"ListMultipartUploads": inFilter, "ListenNotification": inFilter,

	"PutObject": inUpload | inNewObject | inQuery, "NewMultipartUpload": inUpload | inNewObject | inQuery,
	"PutObjectExtract": inUpload | inNewObject, "PostPolicyBucket": inUpload | inNewObject,
	"PutObjectPart": inUpload, "CompleteMultipartUpload": inUpload,
	"CopyObject": inUpload | inSource | inDirective, "CopyObjectPart": inUpload | inSource,

	"GetObject": inRead, "HeadObject": inRead, "GetObjectAttributes": inRead, "GetObjectLambda": inRead, "SelectObjectContent": inRead,
	"GetObjectRetention": inRead, "PutObjectRetention": inRead, "GetObjectLegalHold": inRead, "PutObjectLegalHold": inRead,

	"GetObjectTagging": inVersion, "PutObjectTagging": inVersion, "DeleteObjectTagging": inVersion,
	"GetObjectACL": inVersion, "PutObjectACL": inVersion, "DeleteObject": inVersion, "PostRestoreObject": inVersion,
}

func handlerOf(r *http.Request) string {
	if trace, ok := r.Context().Value(mcontext.ContextTraceKey).(*mcontext.TraceCtxt); ok {
		return trace.S3Handler
	}
	return ""
}

func noteHandler(r *http.Request, name string) {
	if trace, ok := r.Context().Value(mcontext.ContextTraceKey).(*mcontext.TraceCtxt); ok {
		trace.S3Handler = name
	}
}

type parsedValuesKey struct{}

// withValues returns a request to authorize, for a handler that has taken values from the body or from the object.
func withValues(r *http.Request, add func(conditionValues)) *http.Request {
	return r.WithContext(context.WithValue(r.Context(), parsedValuesKey{}, add))
}

// addRequest adds each value in the form in which the handler uses it.
func (values conditionValues) addRequest(r *http.Request, kind authType) {
	for name, sent := range r.Header {
		// Only authorization plugins read the others.
		if strings.HasPrefix(name, "X-Amz-") && !conditionHeaders[name] {
			values[name] = sent[:min(1, len(sent))]
		}
	}
	if r.Header[administrationHeader] != nil {
		values[administrationHeader] = []string{"true"}
	}
	values.addSignature(r, kind)

	used := inputsOf[handlerOf(r)]
	if used&(inListing|inFilter) != 0 {
		values.addListing(r.Form, used)
	}
	if used&inVersion != 0 {
		values["versionid"][0] = canonicalVersion(r.Form.Get(xhttp.VersionID))
	}
	if used&inEncryption != 0 {
		values.addEncryption(r.Header)
	}
	if used&inSource != 0 {
		values.addSource(r, used)
	}
	if r.Method != http.MethodPut && r.Method != http.MethodPost {
		// The handler has put the object's tags there, and setAuthMiddleware has removed a client's.
		values.addStoredTags(r.Header.Get(xhttp.AmzObjectTagging))
	} else if used&inObject != 0 {
		values.addObject(r, used)
	}
	if add, ok := r.Context().Value(parsedValuesKey{}).(func(conditionValues)); ok {
		add(values)
	}
}

var conditionHeaders = map[string]bool{
	xhttp.AmzObjectTagging: true, "X-Amz-Storage-Class": true, xhttp.AmzCopySource: true, xhttp.AmzMetadataDirective: true,
	xhttp.AmzObjectLockMode: true, xhttp.AmzObjectLockLegalHold: true, xhttp.AmzObjectLockRetainUntilDate: true,
	xhttp.AmzServerSideEncryption: true, xhttp.AmzServerSideEncryptionKmsID: true, xhttp.AmzServerSideEncryptionCustomerAlgorithm: true,
	xhttp.AmzContentSha256: true, "X-Amz-Signature-Age": true,
}

// set leaves out an empty value.
func (values conditionValues) set(name, value string) {
	if value != "" {
		values[name] = []string{value}
	}
}

func (values conditionValues) setDefault(key condition.KeyName, value string) {
	values[key.DefaultName()] = []string{value}
}

func (values conditionValues) addSignature(r *http.Request, kind authType) {
	switch kind {
	case authTypePresigned:
		values.set(xhttp.AmzContentSha256, cmp.Or(r.Form.Get(xhttp.AmzContentSha256), r.Header.Get(xhttp.AmzContentSha256)))
		values.setDefault(condition.S3XAmzContentSha256, unsignedPayload)
		// An upload is authorized before its signature is verified.
		if signed, err := time.Parse(iso8601Format, r.Form.Get(xhttp.AmzDate)); err == nil {
			values.set("signatureAge", strconv.FormatInt(time.Since(signed).Milliseconds(), 10))
		}
	case authTypeSigned, authTypeStreamingSigned, authTypeStreamingSignedTrailer, authTypeStreamingUnsignedTrailer:
		values.set(xhttp.AmzContentSha256, r.Header.Get(xhttp.AmzContentSha256))
		if isRequestSignatureV4(r) {
			values["signatureversion"][0], values["authType"][0] = signV4Algorithm, "REST-HEADER"
		}
	}
}

func (values conditionValues) addListing(query url.Values, used inputs) {
	for _, key := range []condition.KeyName{condition.S3Prefix, condition.S3Delimiter} {
		if sent := query[key.Name()]; len(sent) > 0 {
			values[key.Name()] = sent[:1]
		} else {
			values.setDefault(key, "")
		}
	}
	if used&inListing == 0 {
		return
	}
	if limit, err := strconv.Atoi(query.Get("max-keys")); err == nil {
		values.set("max-keys", strconv.Itoa(limit))
	} else {
		values.setDefault(condition.S3MaxKeys, strconv.Itoa(maxObjectList))
	}
}

// addTopLevel is for the question which buckets to show: those whose top level the caller may list.
func (values conditionValues) addTopLevel() {
	values["prefix"], values["delimiter"] = []string{""}, []string{SlashSeparator}
}

// canonicalVersion returns the ID that listings show. The drives also find a version by other spellings of its UUID.
func canonicalVersion(id string) string {
	if id = strings.TrimSpace(id); id == "" {
		return ""
	}
	switch parsed, err := uuid.Parse(id); {
	case err != nil:
		return id
	case parsed == uuid.Nil:
		return nullVersionID
	default:
		return parsed.String()
	}
}

func (values conditionValues) addEncryption(header http.Header) {
	values.set(xhttp.AmzServerSideEncryptionCustomerAlgorithm, header.Get(xhttp.AmzServerSideEncryptionCustomerAlgorithm))
	method := header.Get(xhttp.AmzServerSideEncryption)
	if strings.EqualFold(method, xhttp.AmzEncryptionAES) {
		method = xhttp.AmzEncryptionAES
	}
	values.set(xhttp.AmzServerSideEncryption, method)
	if method == xhttp.AmzEncryptionKMS {
		values.set(xhttp.AmzServerSideEncryptionKmsID, strings.TrimPrefix(header.Get(xhttp.AmzServerSideEncryptionKmsID), crypto.ARNPrefix))
		if GlobalKMS != nil {
			values.setDefault(condition.S3XAmzServerSideEncryptionAwsKmsKeyID, GlobalKMS.DefaultKey)
		}
	}
}

// sourceOfCopy returns BUCKET/KEY without escapes, and the version.
func sourceOfCopy(r *http.Request) (source, version string) {
	source = r.Header.Get(xhttp.AmzCopySource)
	if parsed, err := url.Parse(source); err == nil {
		source, version = parsed.Path, canonicalVersion(parsed.Query().Get(xhttp.VersionID))
	}
	bucket, key := path2BucketObject(source)
	return bucket + SlashSeparator + trimLeadingSlash(key), version
}

func (values conditionValues) addSource(r *http.Request, used inputs) {
	source, version := sourceOfCopy(r)
	values.set(xhttp.AmzCopySource, source)
	values["versionid"][0] = cmp.Or(values["versionid"][0], version)
	if used&inDirective != 0 {
		values.set(xhttp.AmzMetadataDirective, r.Header.Get(xhttp.AmzMetadataDirective))
		values.setDefault(condition.S3XAmzMetadataDirective, copyDirective)
		values.set(xhttp.AmzStorageClass, r.Form.Get(xhttp.AmzStorageClass))
	}
}

// anyCase returns the values of a parameter. Of several spellings it takes the one that sorts first.
func anyCase(query map[string][]string, name string) (values []string) {
	var chosen string
	for spelling, sent := range query {
		if strings.EqualFold(spelling, name) && (chosen == "" || spelling < chosen) {
			chosen, values = spelling, sent
		}
	}
	return values
}

func (values conditionValues) addObject(r *http.Request, used inputs) {
	// This is how extractMetadata reads them.
	metadata := func(name string) string {
		sent, found := r.Header[http.CanonicalHeaderKey(name)]
		if !found && used&inQuery != 0 {
			sent = anyCase(r.Form, name)
		}
		return strings.Join(sent, ",")
	}
	values.set(xhttp.AmzStorageClass, metadata(xhttp.AmzStorageClass))
	if used&inNewObject != 0 {
		values.setDefault(condition.S3XAmzStorageClass, storageclass.STANDARD)
	}
	values.addRequestTags(tagsOfText(cmp.Or(r.Header.Get(xhttp.AmzObjectTagging), metadata(xhttp.AmzObjectTagging))))

	values.addLegalHold(r.Header.Get(xhttp.AmzObjectLockLegalHold))
	if text := r.Header.Get(xhttp.AmzObjectLockRetainUntilDate); text != "" {
		if until, err := amztime.ISO8601Parse(text); err == nil {
			values.addRetention(r.Header.Get(xhttp.AmzObjectLockMode), until)
		}
	}
}

func (values conditionValues) addLegalHold(status string) {
	values.set("Object-Lock-Legal-Hold", strings.ToUpper(status))
}

// addRetention takes the zero time for the removal of a retention, which leaves no days.
func (values conditionValues) addRetention(mode string, until time.Time) {
	values["Object-Lock-Mode"] = []string{strings.ToUpper(mode)}
	values.set("Object-Lock-Retain-Until-Date", until.UTC().Format(time.RFC3339))
	values.addRetentionDays(time.Now(), until)
}

func (values conditionValues) addRetentionDays(from, until time.Time) {
	days := math.Ceil(float64(until.Unix()-from.Unix()) / (24 * 60 * 60))
	values.set("object-lock-remaining-retention-days", strconv.Itoa(max(0, int(days))))
}

func tagsOfText(text string) map[string]string {
	if text == "" {
		return nil
	}
	parsed, err := tags.ParseObjectTags(text)
	if err != nil {
		return nil
	}
	return parsed.ToMap()
}

// A tag's key may have dots and slashes, so it must not be joined as a path.
func (values conditionValues) addRequestTags(pairs map[string]string) {
	for key, value := range pairs {
		values["RequestObjectTag/"+key] = []string{value}
		values["RequestObjectTagKeys"] = append(values["RequestObjectTagKeys"], key)
	}
}

func (values conditionValues) addExistingTags(pairs map[string]string) {
	for key, value := range pairs {
		values["ExistingObjectTag/"+key] = []string{value}
	}
}

// addStoredTags is for a request that sets no tags. Stored policies for s3:* may name the object's tags as the request's.
func (values conditionValues) addStoredTags(text string) {
	pairs := tagsOfText(text)
	values.addExistingTags(pairs)
	values.addRequestTags(pairs)
}

// withSourceTags is for s3:ReplicateObject. The tags that a replica brings are those of an existing object, on the other cluster.
func withSourceTags(action policy.Action, values map[string][]string) map[string][]string {
	if action != policy.ReplicateObjectAction {
		return values
	}
	keys := values["RequestObjectTagKeys"]
	if keys != nil {
		values = maps.Clone(values)
	}
	for _, key := range keys {
		values["ExistingObjectTag/"+key] = values["RequestObjectTag/"+key]
	}
	return values
}
