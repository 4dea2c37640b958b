// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"net/http"
	"slices"

	"github.com/minio/minio/internal/auth"
	"github.com/minio/minio/internal/logger"
	"github.com/minio/pkg/v3/policy"
)

// Each of these lists has permissions that reach the same thing.
var (
	changeAttachments = []policy.AdminAction{policy.UpdatePolicyAssociationAction, policy.AttachPolicyAdminAction}
	seeAttachments    = []policy.AdminAction{policy.ListGroupsAdminAction, policy.ListUsersAdminAction, policy.ListUserPoliciesAdminAction}
)

// validateUndenied is validateAdminReq for a request that a Deny of any of `related` forbids.
func validateUndenied(ctx context.Context, w http.ResponseWriter, r *http.Request, related []policy.AdminAction, actions ...policy.AdminAction) (ObjectLayer, auth.Credentials) {
	api, cred := validateAdminReq(ctx, w, r, actions...)
	if api == nil {
		return nil, cred
	}
	for _, action := range actions {
		args := argsOf(r, cred, logger.GetReqInfo(ctx).Owner, policy.Action(action), "", "")
		if !slices.ContainsFunc(related, func(other policy.AdminAction) bool {
			args.Also = policy.Action(other)
			return !globalIAMSys.IsAllowed(args)
		}) {
			return api, cred
		}
	}
	writeErrorResponseJSON(ctx, w, errorCodes.ToAPIErr(ErrAccessDenied), r.URL)
	return nil, auth.Credentials{}
}
