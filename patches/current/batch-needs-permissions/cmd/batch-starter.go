// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A job acts for the account that has started it, and ends when that account could no longer start it.

import (
	"context"
	"crypto/tls"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/minio/minio/internal/auth"
	xhttp "github.com/minio/minio/internal/http"
)

const (
	starterCheckPause = 3 * time.Second
	// So many refusals in a row end a job. One can fall between two steps of a change of policies.
	starterRefusals = 3
	// In a job's User, it precedes an access key of that user. No name of a local account has these signs.
	starterKeyMark = ",key="
)

var errJobRevoked = errors.New("the account that started it is gone, disabled or no longer permitted: start it again")

// jobStarter is who has started a job, and with which request.
type jobStarter struct {
	cred    auth.Credentials
	request *http.Request
}

func (j *BatchJobRequest) setStarter(r *http.Request, cred auth.Credentials) {
	if cred.ParentUser != "" {
		j.User += starterKeyMark + cred.AccessKey
	}
	j.starter = &jobStarter{cred, r.Clone(GlobalContext)}
}

// userAndKey returns the name that listings show, and the access key that has started the job.
func (j *BatchJobRequest) userAndKey() (user, key string) {
	if at := strings.LastIndex(j.User, starterKeyMark); at >= 0 {
		return j.User[:at], j.User[at+len(starterKeyMark):]
	}
	return j.User, j.User
}

func (j *BatchJobRequest) userName() string {
	user, _ := j.userAndKey()
	return user
}

// findStarter authorizes a job that is resumed. The address and the headers of its request are unknown by now.
func (j *BatchJobRequest) findStarter() error {
	_, key := j.userAndKey()
	if key == globalActiveCred.AccessKey {
		return nil
	}
	request := (&http.Request{Method: http.MethodPost, URL: &url.URL{}, Header: http.Header{}}).WithContext(GlobalContext)
	if globalIsTLS {
		request.TLS = &tls.ConnectionState{}
	}
	j.starter = &jobStarter{auth.Credentials{AccessKey: key}, request}
	if stored, found := globalIAMSys.GetUser(GlobalContext, key); found {
		if j.starter.cred = stored.Credentials; stored.Credentials.IsTemp() && !stored.Credentials.IsServiceAccount() {
			request.Header.Set(xhttp.AmzSecurityToken, stored.Credentials.SessionToken)
		}
	}
	return j.starter.check(j)
}

// check fails with errJobRevoked, or with another error while the accounts cannot be read.
func (s *jobStarter) check(job *BatchJobRequest) error {
	cred, _, code := checkKeyValid(s.request, s.cred.AccessKey)
	switch {
	case code == ErrIAMNotInitialized:
		return errServerNotInitialized
	case code != ErrNone || !mayRunBatchJob(s.request, cred, job):
		return errJobRevoked
	}
	return nil
}

// watchStarter runs beside the job. A session that merely expires does not end it.
func (j *BatchJobRequest) watchStarter(ctx context.Context, stop context.CancelCauseFunc) {
	if j.starter == nil || j.starter.cred.AccessKey == globalActiveCred.AccessKey {
		return
	}
	probe := *j
	if j.Replicate != nil {
		probe.Replicate = ptr(*j.Replicate) // The check writes to it.
	}
	for refusals := 0; refusals < starterRefusals; {
		select {
		case <-ctx.Done():
			return
		case <-time.After(starterCheckPause):
		}
		if j.starter.cred.IsExpired() {
			return
		}
		if refusals++; !errors.Is(j.starter.check(&probe), errJobRevoked) {
			refusals = 0
		}
	}
	stop(errJobRevoked)
}
