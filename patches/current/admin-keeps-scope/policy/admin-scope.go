// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package policy

// scopedAdminActions are about one bucket or one key of the KMS, and have the type of resource that names it.
var scopedAdminActions = map[Action]ResourceARNType{
	SetBucketQuotaAdminAction: ResourceARNS3, GetBucketQuotaAdminAction: ResourceARNS3,
	SetBucketTargetAction: ResourceARNS3, GetBucketTargetAction: ResourceARNS3,
	ImportBucketMetadataAction: ResourceARNS3, ExportBucketMetadataAction: ResourceARNS3,
	ReplicationDiff: ResourceARNS3, HealAdminAction: ResourceARNS3,
	KMSCreateKeyAdminAction: ResourceARNKMS, KMSKeyStatusAdminAction: ResourceARNKMS,
}

// coversAdminScope says whether an Allow of admin actions holds for the bucket or key of the request.
// A request that names none is about all of them. Resources of another type limit nothing.
func (statement Statement) coversAdminScope(args Args) bool {
	kind, scoped := scopedAdminActions[args.Action]
	if !scoped {
		return true
	}
	look := func(resources ResourceSet) (limits, matches bool) {
		for one := range resources {
			if one.Type == kind || one.Type == ResourceARNAll {
				limits = true
				matches = matches || one.Match(args.AdminScope, args.ConditionValues) || one.Match(args.AdminScope+"/", args.ConditionValues)
			}
		}
		return limits, matches
	}
	if limits, matches := look(statement.NotResources); matches || limits && args.AdminScope == "" {
		return false
	}
	limits, matches := look(statement.Resources)
	return matches || !limits
}
