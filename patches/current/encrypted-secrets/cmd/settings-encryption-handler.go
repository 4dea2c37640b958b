// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"encoding/hex"
	"encoding/json"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/minio/minio/internal/kms"
	"github.com/minio/pkg/v3/policy"
	"golang.org/x/sync/singleflight"
)

var (
	requestedEncryption singleflight.Group
	// settingsEncrypted is set by a request only. At the start, other nodes may still write with a previous key.
	settingsEncrypted atomic.Bool
)

// EncryptSettingsHandler - POST /minio/admin/v3/encrypt-settings?key=HEX
//
// It responds with done once no account or setting needs a previous key. Until then, the caller repeats it.
// key is the HMAC-SHA256 of "encrypt-settings" with the static key that the caller expects.
func (a adminAPIHandlers) EncryptSettingsHandler(w http.ResponseWriter, r *http.Request) {
	ctx := r.Context()
	api, _ := validateAdminReq(ctx, w, r, policy.ConfigUpdateAdminAction)
	if api == nil {
		return
	}
	var answer struct {
		HasKey bool   `json:"hasKey"`
		Done   bool   `json:"done"`
		Error  string `json:"error,omitempty"`
	}
	if GlobalKMS != nil && GlobalKMS.Type == kms.Builtin {
		mac, _ := GlobalKMS.MAC(ctx, &kms.MACRequest{Message: []byte("encrypt-settings")})
		answer.HasKey = r.Form.Get("key") == hex.EncodeToString(mac)
	}
	if answer.HasKey && !settingsEncrypted.Load() {
		select {
		case result := <-requestedEncryption.DoChan("", func() (any, error) {
			err := encryptStoredFiles(GlobalContext, api)
			settingsEncrypted.Store(err == nil)
			return nil, err
		}):
			if result.Err != nil {
				answer.Error = result.Err.Error()
			}
		case <-time.After(5 * time.Second):
		}
	}
	answer.Done = answer.HasKey && settingsEncrypted.Load()
	body, _ := json.Marshal(answer)
	writeSuccessResponseJSON(w, body)
}
