// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// All linked sites know the secret key of one account, which may do everything and signs the STS tokens.
// So the sites that stay get a new secret when one leaves, and a site without links has no such account.

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio/internal/auth"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

const siteSecretRoute = "/site-replication/peer/secret"

var errSiteKeepsSecret = errors.New("its build cannot change the secret key that links the sites")

// linkSecret is sent encrypted with the present secret. Without a new one, it only asks whether the site would take it.
type linkSecret struct {
	New string `json:"new"`
}

// forgetLinkSecret makes the next token read its signing key from the drives.
func forgetLinkSecret(changed string) {
	if changed == siteReplicatorSvcAcc {
		globalSiteReplicatorCred.Set("")
	}
}

// load caches the secret that it reads, unless a renewal may have overtaken the read.
func (s *siteReplicatorCred) load(read func() (string, error)) (string, error) {
	s.RLock()
	changes := s.changes
	s.RUnlock()
	secret, err := read()
	if err != nil {
		return "", err
	}
	s.Lock()
	defer s.Unlock()
	if s.changes == changes {
		s.secretKey = secret
		s.changes++
	}
	return secret, nil
}

func hasStaleLinkSecret(target madmin.BucketTarget) bool {
	if target.Credentials == nil || target.Credentials.AccessKey != siteReplicatorSvcAcc {
		return false
	}
	account, found := globalIAMSys.store.GetUser(siteReplicatorSvcAcc)
	return found && target.Credentials.SecretKey != account.Credentials.SecretKey
}

// setLinkSecret fails only if the account is unchanged. The heal updates the targets that this misses.
func setLinkSecret(ctx context.Context, api ObjectLayer, secret string) error {
	if _, err := globalIAMSys.UpdateServiceAccount(ctx, siteReplicatorSvcAcc, updateServiceAccountOpts{secretKey: secret}); err != nil {
		return err
	}
	buckets, err := api.ListBuckets(ctx, BucketOptions{})
	replLogIf(ctx, err)
	for _, bucket := range buckets {
		stored, err := globalBucketMetadataSys.GetBucketTargetsConfig(bucket.Name)
		if err != nil || !slices.ContainsFunc(stored.Targets, hasStaleLinkSecret) {
			continue
		}
		targets := &madmin.BucketTargets{Targets: slices.Clone(stored.Targets)}
		for i, target := range targets.Targets {
			if hasStaleLinkSecret(target) {
				targets.Targets[i].Credentials = &madmin.Credentials{AccessKey: siteReplicatorSvcAcc, SecretKey: secret}
			}
		}
		document, _ := json.Marshal(targets)
		if _, err = globalBucketMetadataSys.Update(ctx, bucket.Name, bucketTargetsFile, document); err == nil {
			globalBucketTargetSys.UpdateAllTargets(bucket.Name, targets)
		}
		replLogIf(ctx, err)
	}
	return nil
}

func sendLinkSecret(ctx context.Context, api ObjectLayer, site madmin.PeerInfo, present, next string) (err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("site %s: %w", site.Name, err)
		}
	}()
	if site.DeploymentID == globalDeploymentID() {
		if next == "" {
			return nil
		}
		return setLinkSecret(ctx, api, next)
	}
	client, err := getAdminClient(site.Endpoint, siteReplicatorSvcAcc, present)
	if err != nil {
		return err
	}
	sealed, err := madmin.EncryptData(present, []byte(jsonText(linkSecret{next})))
	if err != nil {
		return err
	}
	response, err := client.ExecuteMethod(ctx, http.MethodPut, madmin.RequestData{RelPath: SlashSeparator + madmin.AdminAPIVersion + siteSecretRoute, Content: sealed})
	if err != nil {
		return err
	}
	defer xhttp.DrainBody(response.Body)
	switch response.StatusCode {
	case http.StatusOK:
		return nil
	case http.StatusUpgradeRequired, http.StatusNotImplemented:
		return errSiteKeepsSecret
	}
	return errors.New(response.Status)
}

// renewLinkSecret gives all sites a new secret. If one fails, it gives the old one back to all.
func renewLinkSecret(ctx context.Context, api ObjectLayer, sites []madmin.PeerInfo, old string) error {
	_, next, err := auth.GenerateCredentials()
	if err != nil {
		return err
	}
	for i, site := range sites {
		if err := sendLinkSecret(ctx, api, site, old, next); err != nil {
			for _, changed := range sites[:i+1] { // The last one's answer may be all that was lost.
				replLogIf(ctx, sendLinkSecret(ctx, api, changed, next, old))
			}
			return err
		}
	}
	return nil
}

// removeSites removes nothing unless all sites that stay answer. A request that names no site only renews the secret.
func (c *SiteReplicationSys) removeSites(ctx context.Context, api ObjectLayer, request madmin.SRRemoveReq) (status madmin.ReplicateRemoveStatus, err error) {
	ctx = context.WithoutCancel(ctx)
	info, _ := c.GetClusterInfo(ctx)
	staying := slices.DeleteFunc(info.Sites, func(site madmin.PeerInfo) bool {
		return request.RemoveAll || slices.Contains(request.SiteNames, site.Name)
	})
	account, found := globalIAMSys.store.GetUser(siteReplicatorSvcAcc)
	if len(staying) < 2 || !found {
		staying = nil
	}
	var kept error
	for _, site := range staying {
		if err := sendLinkSecret(ctx, api, site, account.Credentials.SecretKey, ""); errors.Is(err, errSiteKeepsSecret) {
			kept = err
		} else if err != nil {
			return status, errSRPeerResp(fmt.Errorf("no site was removed, because all that stay must answer: %w", err))
		}
	}
	if status, err = c.RemovePeerCluster(ctx, api, request); err != nil {
		return status, err
	}
	if kept == nil {
		kept = renewLinkSecret(ctx, api, staying, account.Credentials.SecretKey)
	}
	if kept != nil {
		kept = fmt.Errorf("the removed site keeps the secret key of %s: %w", siteReplicatorSvcAcc, kept)
	}
	if err := errors.Join(kept, c.dropUnusedLinkAccount(ctx)); err != nil {
		replLogIf(ctx, err)
		status.Status, status.ErrDetail = madmin.ReplicateRemoveStatusPartial, err.Error()
	}
	return status, nil
}

func (c *SiteReplicationSys) dropUnusedLinkAccount(ctx context.Context) error {
	if c.isEnabled() {
		return nil
	}
	return globalIAMSys.DeleteServiceAccount(context.WithoutCancel(ctx), siteReplicatorSvcAcc, true)
}

// admitJoin lets a caller link this site only with a key of its own. That key replaces one from an earlier link.
func (c *SiteReplicationSys) admitJoin(ctx context.Context, caller auth.Credentials, request madmin.SRPeerJoinReq) error {
	if request.SvcAcctAccessKey == caller.AccessKey && c.isEnabled() {
		return nil // A linked site adds another one.
	}
	if request.SvcAcctAccessKey != siteReplicatorSvcAcc || request.SvcAcctParent != caller.AccessKey {
		return errSRInvalidRequest(errors.New("the account that links the sites must belong to the caller"))
	}
	if _, named := request.Peers[globalDeploymentID()]; !named || !auth.IsSecretKeyValid(request.SvcAcctSecretKey) {
		return errSRInvalidRequest(errInvalidArgument)
	}
	account, found := globalIAMSys.store.GetUser(siteReplicatorSvcAcc)
	if !found || account.Credentials.SecretKey == request.SvcAcctSecretKey {
		return nil
	}
	if c.isEnabled() && account.Credentials.ParentUser == caller.AccessKey {
		// An attempt has linked this site and failed at another one. Each attempt has its own secret.
		return setLinkSecret(context.WithoutCancel(ctx), newObjectLayerFn(), request.SvcAcctSecretKey)
	}
	return c.dropUnusedLinkAccount(ctx)
}

// SRPeerSecret - PUT /minio/admin/v3/site-replication/peer/secret
func (a adminAPIHandlers) SRPeerSecret(w http.ResponseWriter, r *http.Request) {
	ctx := r.Context()
	api, cred := validateAdminReq(ctx, w, r, policy.SiteReplicationOperationAction)
	if api == nil {
		return
	}
	if cred.AccessKey != siteReplicatorSvcAcc || !globalSiteReplicationSys.isEnabled() {
		writeErrorResponseJSON(ctx, w, errorCodes.ToAPIErr(ErrAccessDenied), r.URL)
		return
	}
	var secret linkSecret
	err := parseJSONBody(ctx, r.Body, &secret, cred.SecretKey)
	if err == nil && secret.New != "" {
		err = setLinkSecret(context.WithoutCancel(ctx), api, secret.New)
	}
	if err != nil {
		writeErrorResponseJSON(ctx, w, toAdminAPIErr(ctx, err), r.URL)
	}
}
