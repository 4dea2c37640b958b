// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"

	"github.com/minio/minio-go/v7/pkg/tags"
	"github.com/minio/pkg/v3/policy"
)

// authorizeNewTags is for an authenticated PutObjectTagging, with the tags that the version has and those that it shall get.
func authorizeNewTags(ctx context.Context, r *http.Request, stored string, requested map[string]string) APIErrorCode {
	return authorizeRequest(ctx, withValues(r, func(values conditionValues) {
		values.addExistingTags(tagsOfText(stored))
		values.addRequestTags(requested)
	}), policy.PutObjectTaggingAction)
}

// withBucketTags takes nil for a document that could not be parsed.
func withBucketTags(r *http.Request, parsed *tags.Tags) *http.Request {
	return withValues(r, func(values conditionValues) {
		if parsed != nil {
			values.addRequestTags(parsed.ToMap())
		}
	})
}

// ifTagsChanged authorizes a change of tags again under the object's lock, if another request has changed them meanwhile.
func ifTagsChanged(authorized string, authorize func(ObjectInfo) APIErrorCode) EvalMetadataFn {
	return func(stored *ObjectInfo, _ error) (none ReplicateDecision, err error) {
		if stored.UserTags != authorized && authorize(*stored) != ErrNone {
			err = errAuthentication
		}
		return none, err
	}
}
