// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package policy

// namesBucket says whether a request is for a whole bucket, and a pattern such as "*-prod" matches its name without a slash.
// Only restrictions ask, so that no stored policy grants more than before.
func (resourceSet ResourceSet) namesBucket(args Args) bool {
	_, ofObject := supportedObjectActions[args.Action]
	return args.ObjectName == "" && args.BucketName != "" && !ofObject && resourceSet.Match(args.BucketName, args.ConditionValues)
}
