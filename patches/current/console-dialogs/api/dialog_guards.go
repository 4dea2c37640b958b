// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package api

// A dialog sends all of its fields, also those that cannot hold the stored value.

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"path"
	"slices"
	"strings"
	"time"

	objectApi "github.com/minio/console/api/operations/object"
	"github.com/minio/console/models"
	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio-go/v7"
	canned "github.com/minio/minio-go/v7/pkg/policy"
	"github.com/minio/minio-go/v7/pkg/replication"
	"github.com/minio/pkg/v3/policy"
)

// isCannedPublic says whether saving "Public" would leave this bucket policy as it is.
func isCannedPublic(text, bucket string) bool {
	public, _ := json.Marshal(canned.BucketAccessPolicy{Version: policy.DefaultVersion, Statements: canned.SetPolicy(nil, canned.BucketPolicyReadWrite, bucket, "")})
	want, err := policy.ParseBucketPolicyConfig(bytes.NewReader(public), bucket)
	have, otherErr := policy.ParseBucketPolicyConfig(strings.NewReader(text), bucket)
	return err == nil && otherErr == nil && have.Equals(*want)
}

// isHiddenSecret says whether a field is empty because the server does not show its value.
func isHiddenSecret(field *models.ConfigurationKV) bool {
	return field.Value == "" && slices.ContainsFunc([]string{"token", "password", "secret"}, func(word string) bool { return strings.HasSuffix(field.Key, word) })
}

// shownQuota is the amount that the dialog sends for an unchanged quota: it has one decimal.
func shownQuota(size uint64) int64 {
	unit := 1.0
	for float64(size) >= 1024*unit {
		unit *= 1024
	}
	return int64(math.Round(float64(size)/unit*10) / 10 * unit)
}

func checkEditable(config replication.Config, id string) error {
	for _, rule := range config.Rules {
		if prefix := strings.TrimSuffix(rule.Prefix(), "/"); rule.ID == id && prefix != "" && path.Clean("/"+prefix) != "/"+prefix {
			return errors.New("this dialog would change the rule's prefix: change the rule in the manifest")
		}
		tags := append([]replication.Tag{rule.Filter.Tag}, rule.Filter.And.Tags...)
		if rule.ID == id && slices.ContainsFunc(tags, func(tag replication.Tag) bool {
			return strings.ContainsAny(tag.Key+tag.Value, "=&") || tag.Key != "" && tag.Value == ""
		}) {
			return errors.New("this dialog would drop a tag of the rule that is empty or has = or &: change the rule in the manifest")
		}
	}
	return nil
}

// removeUnusedTarget takes the rules that are left.
func removeUnusedTarget(ctx context.Context, client MinioAdmin, config replication.Config, bucket, arn string) error {
	if slices.ContainsFunc(config.Rules, func(rule replication.Rule) bool { return rule.Destination.Bucket == arn }) {
		return nil
	}
	return deleteRemoteBucket(ctx, client, bucket, arn)
}

// setSecretKey leaves a disabled user disabled.
func setSecretKey(ctx context.Context, client *madmin.AdminClient, user, secret string) error {
	info, err := client.GetUserInfo(ctx, user)
	if err != nil {
		return err
	}
	return client.SetUser(ctx, user, secret, info.Status)
}

// deleteShownEvent removes the one rule that the page shows like this. The page sends no ID.
func deleteShownEvent(ctx context.Context, client minioClient, bucket, arn string, chosen *models.NotificationDeleteRequest) error {
	stored, err := client.getBucketNotification(ctx, bucket)
	if err != nil {
		return err
	}
	kinds := func(events []models.NotificationEventType) []models.NotificationEventType {
		return slices.Compact(slices.Sorted(slices.Values(events)))
	}
	shown, _ := showBucketEvents(stored)
	var matches []int
	for i, rule := range shown {
		if *rule.Arn == arn && rule.Prefix == *chosen.Prefix && rule.Suffix == *chosen.Suffix && slices.Equal(kinds(rule.Events), kinds(chosen.Events)) {
			matches = append(matches, i)
		}
	}
	if len(matches) != 1 || len(shown) != len(stored.QueueConfigs) {
		return errors.New("the rule is gone, or another rule looks the same on this page: remove it in the manifest")
	}
	stored.QueueConfigs = slices.Delete(stored.QueueConfigs, matches[0], matches[0]+1)
	return client.client.SetBucketNotification(ctx, bucket, stored)
}

var errSplitsPrefix = errors.New("this dialog would split an excluded prefix at its comma: change it in the manifest")

func splitsPrefix(now minio.BucketVersioningConfiguration) bool {
	return slices.ContainsFunc(now.ExcludedPrefixes, func(one minio.ExcludedPrefix) bool { return strings.Contains(one.Prefix, ",") })
}

// keepRetentionTime keeps the time of day if the date is unchanged. The dialog has only a date.
func keepRetentionTime(ctx context.Context, client MinioClient, params objectApi.PutObjectRetentionParams) {
	_, until, err := client.getObjectRetention(ctx, params.BucketName, params.Prefix, params.VersionID)
	if err == nil && until != nil && until.UTC().Format(time.DateOnly)+"T23:59:59Z" == *params.Body.Expires {
		*params.Body.Expires = until.Format(time.RFC3339Nano)
	}
}

// keepSwitch adds the stored `enable` for the page Compression, which has no such field. The server would switch it on.
func keepSwitch(ctx context.Context, client MinioAdmin, name string, fields []*models.ConfigurationKV) ([]*models.ConfigurationKV, error) {
	isSwitch := func(field *models.ConfigurationKV) bool { return field.Key == "enable" }
	if name != "compression" || slices.ContainsFunc(fields, isSwitch) {
		return fields, nil
	}
	stored, err := getConfig(ctx, client, name)
	for _, one := range stored {
		if at := slices.IndexFunc(one.KeyValues, isSwitch); at >= 0 {
			return append(fields, one.KeyValues[at]), nil
		}
	}
	return fields, err
}

// withoutQuota removes a new bucket whose quota has been refused, unless it has objects by now.
func withoutQuota(client MinioClient, bucket string, cause error) error {
	if removeBucket(client, bucket) != nil {
		return fmt.Errorf("the bucket exists, but without its quota: %w", cause)
	}
	return cause
}

// dropRetired removes two fields of the page API that the server lacks. It would append them to the allowed origins.
func dropRetired(name string, fields []*models.ConfigurationKV) (_ []*models.ConfigurationKV, err error) {
	fields = slices.DeleteFunc(fields, func(field *models.ConfigurationKV) bool {
		retired := name == "api" && (field.Key == "replication_workers" || field.Key == "replication_failed_workers")
		if retired && field.Value != "" {
			err = fmt.Errorf("the server has no setting %s: leave that field empty", field.Key)
		}
		return retired
	})
	return fields, err
}
