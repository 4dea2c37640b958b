// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"encoding/json"
	"net/http"
	"strings"
	"time"

	"github.com/minio/minio/internal/config/storageclass"
	xhttp "github.com/minio/minio/internal/http"
	xioutil "github.com/minio/minio/internal/ioutil"
)

// listedVersion is what a listing with metadata says about a version.
type listedVersion struct {
	Key                                  string
	Time                                 time.Time
	Own, CustomerKey, Held               bool
	Encryption, Class, Tags, Mode, Until string
}

// RetrieveDeniedHandler - POST /minio/admin/v3/retrieve-denied?bucket=NAME
// It changes nothing, and returns the keys of those versions that a policy forbids the caller's job to write.
func (a adminAPIHandlers) RetrieveDeniedHandler(w http.ResponseWriter, r *http.Request) {
	job := retrieval{request: r, Bucket: r.Form.Get("bucket")}
	if job.z, job.caller = retrievalRequest(w, r); job.z == nil {
		return
	}
	var versions []listedVersion
	if err := json.NewDecoder(xioutil.HardLimitReader(r.Body, retrieveBodyLimit)).Decode(&versions); err != nil {
		writeJSONOrError(w, r, nil, invalidRetrieval(err))
		return
	}
	denied := []string{}
	for _, version := range versions {
		if job.allowsVersion(version.Key, version.encryptionIn(job.Bucket), version.options()) != nil {
			denied = append(denied, version.Key)
		}
	}
	writeJSONOrError(w, r, denied, nil)
}

func (v listedVersion) encryptionIn(bucket string) http.Header {
	header := http.Header{}
	if v.CustomerKey {
		header.Set(xhttp.AmzServerSideEncryptionCustomerAlgorithm, xhttp.AmzEncryptionAES)
		return header
	}
	if v.Own && v.Encryption != "" {
		header.Set(xhttp.AmzServerSideEncryption, v.Encryption)
	}
	choosePullEncryption(header, bucket, v.Encryption)
	return header
}

func (v listedVersion) options() ObjectOptions {
	meta := map[string]string{
		xhttp.AmzObjectTagging: v.Tags, strings.ToLower(xhttp.AmzObjectLockMode): v.Mode, strings.ToLower(xhttp.AmzObjectLockRetainUntilDate): v.Until,
	}
	if v.Class == storageclass.RRS {
		meta[xhttp.AmzStorageClass] = v.Class
	}
	if v.Held {
		meta[strings.ToLower(xhttp.AmzObjectLockLegalHold)] = "ON"
	}
	return ObjectOptions{MTime: v.Time, UserDefined: meta}
}
