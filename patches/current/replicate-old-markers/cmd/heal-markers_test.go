// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"testing"

	"github.com/minio/minio/internal/bucket/replication"
)

func TestHealedDeleteMarkerKeepsItsReplicationState(t *testing.T) {
	for _, state := range []ReplicationState{
		{},
		{ReplicaStatus: replication.Replica, ReplicaTimeStamp: UTCNow()},
		{ReplicationStatusInternal: "arn=PENDING;", ReplicationTimeStamp: UTCNow()},
		{VersionPurgeStatusInternal: "arn=FAILED;", ResetStatusesMap: map[string]string{targetResetHeader("arn"): "id"}},
	} {
		state.Targets, state.PurgeTargets = replicationStatusesMap(state.ReplicationStatusInternal), versionPurgeStatusesMap(state.VersionPurgeStatusInternal)
		var source, healed xlMetaV2
		id := mustGetUUID()
		if _, err := source.DeleteVersion(FileInfo{VersionID: id, Deleted: true, ModTime: UTCNow(), ReplicationState: state}); err != nil {
			t.Fatal(err)
		}
		marker, err := source.ToFileInfo("bucket", "key", id, false, true)
		if marker.SetHealing(); err != nil || healed.AddVersion(marker) != nil {
			t.Fatal(err)
		}
		if healed.versions[0].header != source.versions[0].header {
			got, _ := healed.ToFileInfo("bucket", "key", id, false, true)
			t.Errorf("%v has become %v", marker.Metadata, got.Metadata)
		}
	}
}
