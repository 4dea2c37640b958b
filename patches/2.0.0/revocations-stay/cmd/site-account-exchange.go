// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A site sends each change of an account at once, and regularly asks the other sites for what differs.

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/minio/madmin-go/v3"
	xhttp "github.com/minio/minio/internal/http"
	"github.com/minio/pkg/v3/policy"
)

const (
	siteAccountsRoute = "/site-replication/peer/accounts"
	// firstExchangeLimit is shorter than await's patience, so that a site without peers refuses no request.
	firstExchangeLimit = 4 * time.Second
)

var (
	errSiteWithoutRecords = errors.New("the site runs a build that keeps no records of revocations")
	// allSitesRecord makes upstream's heal of accounts stand back. It would copy what was removed.
	allSitesRecord atomic.Bool
	// sitesAsked is set when this node has the revocations that its site has missed, or has waited long enough for them.
	sitesAsked atomic.Bool
)

// accountMessage is a change, or with Digests a query for the files that differ.
type accountMessage struct {
	accountBundle
	Digests map[string]string `json:"digests"`
}

func (s accountState) digest(file string) string {
	if strings.HasPrefix(file, iamConfigSTSPrefix) {
		return "token" // Each site updates a token's LDAP groups by itself.
	}
	s.Written = 0
	return getSHA256Hash([]byte(jsonText(s)))[:32]
}

func sendAccounts(ctx context.Context, client *madmin.AdminClient, message accountMessage) (answer accountBundle, err error) {
	response, err := client.ExecuteMethod(ctx, http.MethodPut, madmin.RequestData{
		RelPath: SlashSeparator + madmin.AdminAPIVersion + siteAccountsRoute, Content: []byte(jsonText(message)),
	})
	if err != nil {
		return answer, err
	}
	defer xhttp.DrainBody(response.Body)
	switch response.StatusCode {
	case http.StatusOK:
		err = json.NewDecoder(response.Body).Decode(&answer)
		return answer, err
	case http.StatusUpgradeRequired, http.StatusNotImplemented:
		return answer, errSiteWithoutRecords
	}
	var refusal madmin.ErrorResponse
	json.NewDecoder(response.Body).Decode(&refusal)
	return answer, fmt.Errorf("%s: %s", response.Status, refusal.Message)
}

// readBundle adds the attached policies, so that a Deny never arrives after an Allow beside it.
func (iamOS *IAMObjectStore) readBundle(ctx context.Context, files []string) (accountBundle, error) {
	ledger, err := iamOS.readLedger(ctx)
	states := map[string]accountState{}
	for ; err == nil && len(files) > 0; files = files[1:] {
		var state accountState
		state, err = iamOS.readAccount(ctx, ledger, files[0])
		states[files[0]] = state
		for _, name := range state.listed(attachedFact) {
			files = append(files, getPolicyDocPath(name))
		}
	}
	return bundleOf(ledger, states), err
}

// shareAccounts sends these files as they are now. A site without records gets the item, if there is one.
func (c *SiteReplicationSys) shareAccounts(ctx context.Context, item *madmin.SRIAMItem, files ...string) error {
	if !c.isEnabled() {
		return nil
	}
	bundle, err := accountBundle{}, errAccountUnshared
	if iamOS := accountStore(); iamOS != nil && len(files) > 0 {
		bundle, err = iamOS.readBundle(ctx, files)
	}
	if err != nil && err != errAccountUnshared {
		return err
	}
	shared := err == nil
	c.RLock()
	defer c.RUnlock()
	return errors.Unwrap(c.concDo(nil, func(id string, peer madmin.PeerInfo) error {
		client, err := c.getAdminClient(ctx, id)
		if err != nil {
			return wrapSRErr(err)
		}
		if shared {
			_, err = sendAccounts(ctx, client, accountMessage{accountBundle: bundle})
		}
		if item != nil && (!shared || err == errSiteWithoutRecords) {
			err = client.SRPeerReplicateIAMItem(ctx, *item)
		}
		return c.annotatePeerErr(peer.Name, replicateIAMItem, err)
	}, replicateIAMItem))
}

// compareAccounts takes from each site that answers, whatever the other sites do.
func (c *SiteReplicationSys) compareAccounts(ctx context.Context) {
	iamOS := accountStore()
	if iamOS == nil || !c.isEnabled() {
		return
	}
	ledger, states, err := iamOS.readAllAccounts(ctx)
	replLogOnceIf(ctx, errors.Join(err, iamOS.dropVoid(ctx, ledger, states, nil)), "read-accounts")
	if states == nil {
		return
	}
	query := accountMessage{Digests: map[string]string{}}
	for file, state := range states {
		query.Digests[file] = state.digest(file)
	}
	c.RLock()
	peers := slices.Collect(maps.Values(c.state.Peers))
	c.RUnlock()
	var running sync.WaitGroup
	var withoutRecords atomic.Bool
	for _, peer := range peers {
		if peer.DeploymentID == globalDeploymentID() {
			continue
		}
		running.Add(1)
		go func() {
			defer running.Done()
			c.RLock()
			client, err := c.getAdminClient(ctx, peer.DeploymentID)
			c.RUnlock()
			if err != nil {
				return // The site is offline.
			}
			patient, cancel := context.WithTimeout(ctx, 10*time.Minute)
			defer cancel()
			theirs, err := sendAccounts(patient, client, query)
			if err == errSiteWithoutRecords {
				withoutRecords.Store(true)
			} else if err == nil && len(theirs.Files) > 0 {
				err = iamOS.mergeBundle(context.WithoutCancel(ctx), theirs)
			}
			if err != nil {
				replLogOnceIf(ctx, fmt.Errorf("unable to compare the accounts with the site %s: %w", peer.Name, err), "compare-accounts-"+peer.Name)
			}
		}()
	}
	running.Wait()
	allSitesRecord.Store(!withoutRecords.Load())
}

// loadLinks precedes the first load of the accounts, because linked sites sign their tokens with a shared key.
// After an error, Init tries again.
func (c *SiteReplicationSys) loadLinks(ctx context.Context, api ObjectLayer) {
	allSitesRecord.Store(globalEtcdClient == nil)
	if err := c.loadFromDisk(ctx, api); err != errConfigNotFound {
		replLogIf(ctx, err)
	}
}

// followSites compares at once when a node starts, because its site may have been down. Then the leader goes on.
func (c *SiteReplicationSys) followSites(ctx context.Context) {
	limit := time.AfterFunc(firstExchangeLimit, func() { sitesAsked.Store(true) })
	c.compareAccounts(ctx)
	limit.Reset(0)
	for ctx.Err() == nil {
		leading, resign := globalLeaderLock.GetLock(ctx)
		for leading.Err() == nil {
			select {
			case <-time.After(siteHealTimeInterval):
				c.compareAccounts(leading)
			case <-leading.Done():
			}
		}
		resign()
	}
}

// SRPeerAccounts - PUT /minio/admin/v3/site-replication/peer/accounts
func (a adminAPIHandlers) SRPeerAccounts(w http.ResponseWriter, r *http.Request) {
	ctx, c := r.Context(), &globalSiteReplicationSys
	api, cred := validateAdminReq(ctx, w, r, policy.SiteReplicationOperationAction)
	if api == nil {
		return
	}
	c.RLock()
	linked, account := c.enabled, c.state.ServiceAccountAccessKey
	c.RUnlock()
	iamOS, refusal := accountStore(), ErrNone
	switch {
	case iamOS == nil:
		refusal = ErrNotImplemented
	case !linked && iamOS.isLinked(ctx):
		refusal = ErrServerNotInitialized
	case !linked || cred.AccessKey != account: // The answer has secret keys.
		refusal = ErrAccessDenied
	}
	if refusal != ErrNone {
		writeErrorResponseJSON(ctx, w, errorCodes.ToAPIErr(refusal), r.URL)
		return
	}
	var message accountMessage
	var answer accountBundle
	err := parseJSONBody(ctx, r.Body, &message, "")
	if err == nil && message.Digests == nil {
		err = iamOS.mergeBundle(context.WithoutCancel(ctx), message.accountBundle)
	} else if err == nil {
		ledger, states, failed := iamOS.readAllAccounts(ctx)
		if states == nil {
			err = cmp.Or(failed, errServerNotInitialized)
		}
		maps.DeleteFunc(states, func(file string, state accountState) bool { return state.digest(file) == message.Digests[file] })
		answer = bundleOf(ledger, states)
	}
	if err != nil {
		writeErrorResponseJSON(ctx, w, toAdminAPIErr(ctx, err), r.URL)
		return
	}
	writeSuccessResponseJSON(w, []byte(jsonText(answer)))
}
