// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A bucket takes uploads from the moment it exists. So its creation can carry the settings that protect them.

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/minio/kms-go/kes"
	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio-go/v7/pkg/tags"
	"github.com/minio/minio/internal/auth"
	objectlock "github.com/minio/minio/internal/bucket/object/lock"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/minio/internal/kms"
	"github.com/minio/pkg/v3/policy"
)

// firstSettingsHeader tells the client that it need not send the settings again. Other builds ignore them.
const firstSettingsHeader = "X-Oracle1-Settings"

// firstSettings has documents as they are stored. updated is zero in a copy from another site.
type firstSettings struct {
	Policy, ObjectLock, Encryption, Tagging []byte
	updated                                 time.Time
}

func (s *firstSettings) applyTo(meta *BucketMetadata) {
	set := func(document []byte, field *[]byte, updated *time.Time) {
		if len(document) > 0 {
			*field, *updated = document, s.updated
		}
	}
	if !s.updated.IsZero() {
		s.updated = meta.Created.Add(time.Microsecond) // The sites' heal ignores a setting that is no newer than its bucket.
	}
	set(s.Policy, &meta.PolicyConfigJSON, &meta.PolicyConfigUpdatedAt)
	set(s.ObjectLock, &meta.ObjectLockConfigXML, &meta.ObjectLockConfigUpdatedAt)
	set(s.Encryption, &meta.EncryptionConfigXML, &meta.EncryptionConfigUpdatedAt)
	set(s.Tagging, &meta.TaggingConfigXML, &meta.TaggingConfigUpdatedAt)
}

func malformed(code string, err error) APIError {
	return APIError{Code: code, HTTPStatusCode: http.StatusBadRequest, Description: err.Error()}
}

func firstPolicy(text, bucket string) ([]byte, error) {
	if len(text) > maxBucketPolicySize {
		return nil, errors.New(errorCodes[ErrPolicyTooLarge].Description)
	}
	parsed, err := policy.ParseBucketPolicyConfig(strings.NewReader(text), bucket)
	if err != nil {
		return nil, err
	}
	if parsed.Version == "" {
		return nil, errors.New(errorCodes[ErrPolicyInvalidVersion].Description)
	}
	if err := errors.Join(checkNewPolicy([]byte(text), parsed), checkEnforceable([]byte(text), parsed)); err != nil {
		return nil, err
	}
	return json.Marshal(parsed)
}

func checkBucketKey(ctx context.Context, name string) APIError {
	if GlobalKMS == nil {
		return errorCodes.ToAPIErr(ErrKMSNotConfigured)
	}
	if name == "" {
		return noError
	}
	_, err := GlobalKMS.GenerateKey(ctx, &kms.GenerateKeyRequest{Name: name, AssociatedData: kms.Context{"MinIO admin API": "ServerInfoHandler"}})
	if errors.Is(err, kes.ErrKeyNotFound) {
		err = errKMSKeyNotFound
	}
	return toAPIError(ctx, err)
}

// readFirstSettings adds the element Oracle1Settings of a CreateBucket request to opts. Each setting needs the
// permission and passes the checks of its own request.
func readFirstSettings(ctx context.Context, r *http.Request, cred auth.Credentials, owner bool, bucket string, opts *MakeBucketOptions) APIError {
	opts.VersioningEnabled = globalSiteReplicationSys.isEnabled()
	payload, _ := io.ReadAll(r.Body) // The authentication has read it into memory.
	r.Body = io.NopCloser(bytes.NewReader(payload))
	var body struct {
		Oracle1Settings *struct {
			Versioning                              bool
			Policy, ObjectLock, Encryption, Tagging string
		}
	}
	if xml.Unmarshal(payload, &body) != nil || body.Oracle1Settings == nil {
		return noError
	}
	given, settings := body.Oracle1Settings, &firstSettings{updated: UTCNow()}
	firstTags, _ := tags.ParseBucketXML(strings.NewReader(given.Tagging))
	for action, needed := range map[policy.Action]bool{
		policy.PutBucketVersioningAction: given.Versioning, policy.PutBucketPolicyAction: given.Policy != "",
		policy.PutBucketEncryptionAction: given.Encryption != "", policy.PutBucketTaggingAction: given.Tagging != "",
	} {
		judged := r
		if action == policy.PutBucketTaggingAction {
			judged = withBucketTags(r, firstTags)
		}
		if needed && !globalIAMSys.IsAllowed(argsOf(judged, cred, owner, action, bucket, "")) {
			return errorCodes.ToAPIErr(ErrAccessDenied)
		}
	}
	if opts.IgnoreExisting {
		return errorCodes.ToAPIErr(ErrInvalidRequest)
	}
	var err error
	if given.Policy != "" {
		if settings.Policy, err = firstPolicy(given.Policy, bucket); err != nil {
			return malformed("MalformedPolicy", err)
		}
	}
	if given.ObjectLock != "" {
		if !opts.LockEnabled { // It also stands for the permission.
			return errorCodes.ToAPIErr(ErrObjectLockConfigurationNotAllowed)
		}
		if settings.ObjectLock, err = storedXML(objectlock.ParseObjectLockConfig(strings.NewReader(given.ObjectLock))); err != nil {
			return malformed("InvalidArgument", err)
		}
	}
	if given.Tagging != "" {
		if settings.Tagging, err = storedXML(tags.ParseBucketXML(strings.NewReader(given.Tagging))); err != nil {
			return malformed("MalformedXML", err)
		}
	}
	if given.Encryption != "" {
		config, err := validateBucketSSEConfig(strings.NewReader(given.Encryption))
		if settings.Encryption, err = storedXML(config, err); err != nil {
			return malformed("MalformedXML", err)
		}
		if refused := checkBucketKey(ctx, config.KeyID()); refused != noError {
			return refused
		}
	}
	opts.Settings, opts.VersioningEnabled = settings, opts.VersioningEnabled || given.Versioning
	return noError
}

func storedXML(config any, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	return xml.Marshal(config)
}

// confirm sends the settings to sites of other builds, which have created the bucket without them.
func (s *firstSettings) confirm(ctx context.Context, w http.ResponseWriter, bucket string) {
	if s == nil {
		return
	}
	encoded := func(document []byte) *string {
		if len(document) == 0 {
			return nil
		}
		text := base64.StdEncoding.EncodeToString(document)
		return &text
	}
	replLogIf(ctx, globalSiteReplicationSys.BucketMetaHook(ctx, madmin.SRBucketMeta{
		Bucket: bucket, UpdatedAt: s.updated, Policy: s.Policy,
		ObjectLockConfig: encoded(s.ObjectLock), SSEConfig: encoded(s.Encryption), Tags: encoded(s.Tagging),
	}))
	w.Header().Set(firstSettingsHeader, "applied")
}

// makeBucketOnSite is upstream's request with this site's settings of the bucket as its body, which other builds ignore.
func makeBucketOnSite(ctx context.Context, client *madmin.AdminClient, bucket string, options map[string]string) error {
	meta, _, err := globalBucketMetadataSys.GetConfig(ctx, bucket)
	if err != nil {
		return err
	}
	query := url.Values{"bucket": {bucket}, "operation": {string(madmin.MakeWithVersioningBktOp)}, "api-version": {madmin.SiteReplAPIVersion}}
	for name, value := range options {
		query.Set(name, value)
	}
	settings := firstSettings{Policy: meta.PolicyConfigJSON, ObjectLock: meta.ObjectLockConfigXML, Encryption: meta.EncryptionConfigXML}
	response, err := client.ExecuteMethod(ctx, http.MethodPut, madmin.RequestData{
		RelPath: SlashSeparator + madmin.AdminAPIVersion + "/site-replication/peer/bucket-ops", QueryValues: query, Content: []byte(jsonText(settings)),
	})
	if err != nil {
		return err
	}
	defer xhttp.DrainBody(response.Body)
	if response.StatusCode == http.StatusOK {
		return nil
	}
	refusal := madmin.ErrorResponse{Message: response.Status}
	json.NewDecoder(response.Body).Decode(&refusal)
	return refusal
}

// settingsFromSite returns nil for the request of a site that runs another build.
func settingsFromSite(r *http.Request) (settings *firstSettings, err error) {
	if r.ContentLength > 0 {
		err = parseJSONBody(r.Context(), r.Body, &settings, "")
	}
	return settings, err
}
