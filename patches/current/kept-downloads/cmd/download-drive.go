// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A drive keeps a download's parts as hard links in .minio.sys/downloads/ID. So whatever deletes or replaces the
// object needs to know nothing of them, and they outlast a restart of the drive's node.

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path"
	"strconv"
	"sync"
	"time"

	"github.com/google/uuid"
	xhttp "github.com/minio/minio/internal/http"
)

const (
	storageRESTMethodKeepParts = "/keepparts" // A node of an older build answers 426.

	keptPartsFolder = "downloads"
	// The parts go when their download's node has been silent for so long.
	keptPartsLease = 2 * time.Minute
	leaseRenewal   = 15 * time.Second
)

// keepRequest links the parts in Folder. Without Parts it renews the lease, and with End it removes the links.
type keepRequest struct {
	Download       string
	Bucket, Folder string
	Parts          []int
	End            bool
}

// partKeeper is a drive. keepParts fails with errFileNotFound if it lacks a part, or has lost the links.
type partKeeper interface{ keepParts(keepRequest) error }

// leases maps a download's directory to the time of its last request. After a restart, each lease begins anew.
var leases sync.Map

func keptPart(download, part string) string {
	return pathJoin(keptPartsFolder, download, path.Base(part))
}

func (p *xlStorageDiskIDCheck) keepParts(request keepRequest) error {
	switch {
	case uuid.Validate(request.Download) != nil || hasBadPathComponent(request.Bucket) || hasBadPathComponent(request.Folder):
		return errFileAccessDenied
	case p.health.isFaulty():
		return errFaultyDisk
	}
	if err := p.checkDiskStale(); err != nil {
		return err
	}
	return osErrToFileErr(keepPartsOn(p.storage.drivePath, request))
}

func keepPartsOn(drive string, request keepRequest) error {
	kept := pathJoin(drive, minioMetaBucket, keptPartsFolder, request.Download)
	if request.End {
		leases.Delete(kept)
		return removeAll(kept)
	}
	err := Access(kept)
	if len(request.Parts) > 0 {
		err = mkdirAll(kept, 0o777, pathJoin(drive, minioMetaBucket))
	}
	if err != nil {
		return err
	}
	leases.Store(kept, time.Now())
	var failure error
	for _, number := range request.Parts {
		name := "part." + strconv.Itoa(number)
		// The other parts still help a download if one is missing.
		if err := os.Link(pathJoin(drive, request.Bucket, request.Folder, name), pathJoin(kept, name)); !errors.Is(err, fs.ErrExist) {
			failure = cmp.Or(failure, err)
		}
	}
	return failure
}

// removeAbandonedParts removes the parts of downloads whose node has crashed.
func removeAbandonedParts(drive string, now time.Time) {
	folder := pathJoin(drive, minioMetaBucket, keptPartsFolder)
	downloads, _ := os.ReadDir(folder)
	for _, download := range downloads {
		kept := pathJoin(folder, download.Name())
		if renewed, _ := leases.LoadOrStore(kept, now); now.Sub(renewed.(time.Time)) > keptPartsLease {
			leases.Delete(kept)
			storageLogIf(GlobalContext, removeAll(kept))
		}
	}
}

func (s *erasureSets) cleanupKeptParts(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(leaseRenewal):
		}
		for _, set := range s.sets {
			for _, drive := range localDrivesOf(set) {
				removeAbandonedParts(drive.drivePath, time.Now())
			}
		}
	}
}

func (client *storageRESTClient) keepParts(request keepRequest) error {
	text, err := json.Marshal(request)
	if err != nil {
		return err
	}
	// A deadline would mark a busy drive as offline.
	body, err := client.call(client.untilPeerLost(context.Background()), storageRESTMethodKeepParts, nil, bytes.NewReader(text), int64(len(text)))
	if err != nil {
		return err
	}
	defer xhttp.DrainBody(body)
	_, err = waitForHTTPResponse(body)
	return toStorageErr(err)
}

// KeepPartsHandler answers storageRESTClient.keepParts.
func (s *storageRESTServer) KeepPartsHandler(w http.ResponseWriter, r *http.Request) {
	if !s.IsValid(w, r) {
		return
	}
	var request keepRequest
	drive, ok := s.getStorage().(partKeeper)
	if err := json.NewDecoder(io.LimitReader(r.Body, 1<<20)).Decode(&request); err != nil || !ok {
		s.writeErrorResponse(w, cmp.Or(err, error(errDiskNotFound)))
		return
	}
	keepHTTPResponseAlive(w)(drive.keepParts(request))
}
