// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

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
	"time"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/pkg/v3/policy"
)

// Lost objects come last, so the list has every object that another drive's removal would endanger.
const repairFailuresListed = repairStuckLimit

const repairRetryWait = 5 * time.Second

// repairDrivesError names the drives on which a repair did not succeed.
type repairDrivesError struct {
	cause  error
	drives []string
}

func (e *repairDrivesError) Error() string {
	return fmt.Sprintf("%v (on %s)", e.cause, strings.Join(e.drives, ", "))
}

func (e *repairDrivesError) Unwrap() error {
	return e.cause
}

// blame adds the drives with a wrong answer to an error.
func (er *erasureObjects) blame(cause error, answers []error, wrong func(error) bool) error {
	var drives []string
	for i, endpoint := range er.getEndpointStrings() {
		if wrong(answers[i]) {
			drives = append(drives, endpoint)
		}
	}
	if drives == nil {
		return cause
	}
	return &repairDrivesError{cause, drives}
}

// blameAway names the drives that are offline, or that cannot read the object.
func (er *erasureObjects) blameAway(answers []error) error {
	return er.blame(fmt.Errorf("%w: %v", errRepairWaits, answers[slices.IndexFunc(answers, isAway)]), answers, isAway)
}

// blameHeal names the drives that still differ after the heal of a version.
func (er *erasureObjects) blameHeal(ctx context.Context, cause error, key repairKey, version string, heal madmin.HealResultItem) error {
	if cause == nil || errors.Is(cause, errRepairBusy) {
		return cause
	}
	var drives []string
	for _, drive := range heal.After.Drives {
		if drive.State != madmin.DriveStateOk {
			drives = append(drives, drive.Endpoint)
		}
	}
	if len(drives) > 0 && len(drives) < len(heal.After.Drives) {
		return &repairDrivesError{cause, drives}
	}
	// Without a quorum, the heal says the same of all drives.
	_, answers := readAllFileInfo(ctx, er.getDisks(), "", key.bucket, key.object, version, false, false)
	if errors.Is(cause, errRepairLost) || countErrs(answers, nil) > len(answers)/2 {
		return er.blame(cause, answers, func(answer error) bool { return answer != nil })
	}
	return er.blame(cause, answers, func(answer error) bool { return !isAbsence(answer) })
}

type repairFailure struct {
	Bucket string   `json:"bucket"`
	Object string   `json:"object"`
	Drives []string `json:"drives"`
	Reason string   `json:"reason"`
	Lost   bool     `json:"lost"`
}

func newRepairFailure(key repairKey, err error) *repairFailure {
	failure := &repairFailure{Bucket: key.bucket, Object: decodeDirObject(key.object), Drives: []string{}, Lost: errors.Is(err, errRepairLost)}
	var blamed *repairDrivesError
	if errors.As(err, &blamed) {
		failure.Drives, err = blamed.drives, blamed.cause
	}
	if failure.Reason = err.Error(); key.scope == repairUpload && !failure.Lost {
		failure.Reason = fmt.Sprintf("upload %s: %v", key.version, err)
	}
	return failure
}

func (q *repairQueue) failures() []*repairFailure {
	failures := []*repairFailure{}
	if q.status().failed == 0 {
		return failures
	}
	q.mu.Lock()
	for _, entry := range q.entries {
		if entry.failure != nil {
			failures = append(failures, entry.failure)
		}
	}
	q.mu.Unlock()
	slices.SortFunc(failures, func(a, b *repairFailure) int {
		if a.Lost != b.Lost {
			if a.Lost {
				return 1
			}
			return -1
		}
		return cmp.Or(cmp.Compare(a.Bucket, b.Bucket), cmp.Compare(a.Object, b.Object))
	})
	return failures[:min(len(failures), repairFailuresListed)]
}

// retryFailed tries the failed repairs again, so that an operator who has removed a cause need not wait
// for their pause. It returns after a few seconds at most. Pending repairs come first.
func (q *repairQueue) retryFailed(ctx context.Context) {
	if status := q.status(); status.failed == 0 || status.pending > 0 {
		return
	}
	asked, waiting := time.Now(), map[repairKey]*repairEntry{}
	q.mu.Lock()
	for key, entry := range q.entries {
		if entry.failure != nil && !entry.running {
			entry.next, q.soon[key], waiting[key] = asked, entry, entry
		}
	}
	q.mu.Unlock()
	for len(waiting) > 0 && time.Since(asked) < repairRetryWait && sleepContext(ctx, 50*time.Millisecond) == nil {
		q.mu.Lock()
		maps.DeleteFunc(waiting, func(_ repairKey, entry *repairEntry) bool { return entry.next.After(asked) })
		q.mu.Unlock()
	}
}

// RepairFailuresHandler lists the objects that this node cannot repair. The health checks only
// count them, because they need no credentials.
func (a adminAPIHandlers) RepairFailuresHandler(w http.ResponseWriter, r *http.Request) {
	if api, _ := validateAdminReq(r.Context(), w, r, policy.HealAdminAction); api != nil {
		globalRepairs.retryFailed(r.Context())
		body, _ := json.Marshal(map[string]any{"failures": globalRepairs.failures(), "lost": localLostVersions(r.Context(), api)})
		writeSuccessResponseJSON(w, body)
	}
}
