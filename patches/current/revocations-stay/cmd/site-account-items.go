// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// Upstream's messages about accounts. Sites and nodes of other builds send and understand only these.

import (
	"context"
	"slices"
	"strings"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio/internal/auth"
)

// filesOfItem returns the files that the item describes, the main one first.
func filesOfItem(item madmin.SRIAMItem) []string {
	key, mapping, token := item.SvcAccChange, item.PolicyMapping, item.STSCredential
	switch {
	case item.Type == madmin.SRIAMItemPolicy:
		return []string{getPolicyDocPath(item.Name)}
	case item.IAMUser != nil:
		return []string{getUserIdentityPath(item.IAMUser.AccessKey, regUser)}
	case item.GroupInfo != nil:
		return []string{getGroupInfoPath(item.GroupInfo.UpdateReq.Group)}
	case key != nil && key.Create != nil:
		return []string{getUserIdentityPath(key.Create.AccessKey, svcUser)}
	case key != nil && key.Update != nil:
		return []string{getUserIdentityPath(key.Update.AccessKey, svcUser)}
	case key != nil && key.Delete != nil:
		return []string{getUserIdentityPath(key.Delete.AccessKey, svcUser)}
	case mapping != nil:
		return []string{getMappedPolicyPath(mapping.UserOrGroup, IAMUserType(mapping.UserType), mapping.IsGroup)}
	case token != nil && token.ParentPolicyMapping != "":
		return []string{getUserIdentityPath(token.AccessKey, stsUser), getMappedPolicyPath(token.ParentUser, stsUser, false)}
	case token != nil:
		return []string{getUserIdentityPath(token.AccessKey, stsUser)}
	}
	return nil
}

// admitItem strips from the item what a later change has overtaken, and says whether anything is left.
// An item without a time is older than every record. The context dates the change with the item's time.
func admitItem(ctx context.Context, item *madmin.SRIAMItem) (context.Context, bool, error) {
	iamOS, files := accountStore(), filesOfItem(*item)
	if iamOS == nil || files == nil {
		return ctx, true, nil
	}
	if !hasOneChange(item) {
		return ctx, false, errSRInvalidRequest(errInvalidArgument)
	}
	if touchesLocalAccount(item, files[0]) {
		return ctx, false, nil // An error would end the sender's initial sync.
	}
	ledger, err := iamOS.readLedger(ctx)
	if err != nil {
		return ctx, false, err
	}
	ours, err := iamOS.readAccount(ctx, ledger, files[0])
	if err == errAccountUnshared { // A key or token of root that is not in this node's memory.
		return ctx, false, nil
	} else if err != nil {
		return ctx, false, err
	}
	return context.WithValue(ctx, changeTimeKey{}, item.UpdatedAt), ledger.admits(item, files[0], ours), nil
}

func (l accountLedger) admits(item *madmin.SRIAMItem, file string, ours accountState) bool {
	at := nanosOf(item.UpdatedAt)
	overtaken := func(times ...int64) bool { return slices.Max(times) >= max(at, 1) }
	factOvertaken := func(fact string) bool { return overtaken(ours.Changed[fact].At, l[ownerOfFact(fact)].Removed) }
	user, key := item.IAMUser, item.SvcAccChange
	switch {
	case user != nil && user.IsDeleteReq, key != nil && key.Delete != nil,
		item.Type == madmin.SRIAMItemPolicy && (item.Policy == nil || string(item.Policy) == "null"):
		return !overtaken(ours.Created)
	case at == 0 && (user != nil && user.UserReq != nil && *user.UserReq == madmin.AddOrUpdateUserReq{Status: madmin.AccountDisabled} ||
		key != nil && key.Update != nil && key.Update.Status == auth.AccountOff):
		return ours.exists() // From healDisabledAccount.
	case key != nil && key.Create != nil:
		return !overtaken(ours.latest(), l[getUserIdentityPath(key.Create.Parent, regUser)].Removed)
	case item.STSCredential != nil:
		token := auth.Credentials{ParentUser: item.STSCredential.ParentUser, SessionToken: item.STSCredential.SessionToken}
		return !l.revokes(file, accountFile{identityFacts(kindToken, token), at})
	case item.GroupInfo != nil:
		change := &item.GroupInfo.UpdateReq
		if change.IsRemove && len(change.Members) == 0 {
			return !overtaken(ours.Created)
		}
		// Upstream's heal sends the status with all members. It never removes one, and dates the
		// group anew when it receives a heal, so its time says nothing about a member.
		healing := !change.IsRemove && change.Status != ""
		if factOvertaken("status") {
			change.Status = ""
		}
		named := len(change.Members)
		change.Members = slices.DeleteFunc(change.Members, func(name string) bool {
			return factOvertaken(memberFact+name) || healing && ours.Changed[memberFact+name].Gone
		})
		return !overtaken(ours.Removed) && (named == 0 || len(change.Members) > 0 || !change.IsRemove && change.Status != "")
	case item.PolicyMapping != nil:
		sent := slices.DeleteFunc(newMappedPolicy(item.PolicyMapping.Policy).toSlice(), func(name string) bool { return factOvertaken(attachedFact + name) })
		kept := slices.DeleteFunc(ours.listed(attachedFact), func(name string) bool { return !factOvertaken(attachedFact + name) })
		item.PolicyMapping.Policy = strings.Join(append(sent, kept...), ",")
		return !overtaken(l[ours.owner(file)].Removed)
	}
	return !overtaken(ours.latest())
}

// ownsKeysLocally is true for root and for the account that links the sites. Another site can have a user of that name.
func ownsKeysLocally(name string) bool {
	return name == globalActiveCred.AccessKey || name == siteReplicatorSvcAcc
}

// shadowsLocalAccount says whether the file is for one of those two or for a key of theirs, as whichever kind of account.
func shadowsLocalAccount(file string) bool {
	kind, name := kindOfFile(file)
	if kind != kindUser && kind != kindKey && kind != kindToken {
		return false
	}
	account, _ := globalIAMSys.store.GetUser(name)
	return ownsKeysLocally(name) || ownsKeysLocally(account.Credentials.ParentUser)
}

func touchesLocalAccount(item *madmin.SRIAMItem, file string) bool {
	key, token := item.SvcAccChange, item.STSCredential
	return shadowsLocalAccount(file) || token != nil && ownsKeysLocally(token.ParentUser) ||
		key != nil && key.Create != nil && ownsKeysLocally(key.Create.Parent)
}

// hasOneChange is false for an item that would be judged by another change than the one that is applied.
func hasOneChange(item *madmin.SRIAMItem) bool {
	for kind, present := range map[string]bool{
		madmin.SRIAMItemIAMUser: item.IAMUser != nil, madmin.SRIAMItemGroupInfo: item.GroupInfo != nil, madmin.SRIAMItemSvcAcc: item.SvcAccChange != nil,
		madmin.SRIAMItemPolicyMapping: item.PolicyMapping != nil, madmin.SRIAMItemSTSAcc: item.STSCredential != nil,
	} {
		if present && kind != item.Type {
			return false
		}
	}
	return true
}
