// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"context"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strconv"
	"testing"
	"time"

	"github.com/minio/madmin-go/v3"
	"github.com/tinylib/msgp/msgp"
)

func TestJoinedErrorsNameEachDrive(t *testing.T) {
	if got := joinErrs([]error{nil, errFileNotFound}); got != "<nil>,file not found" {
		t.Errorf("got %q", got)
	}
}

func TestOldHeadersKeepNothingOfTheLastOne(t *testing.T) {
	id := msgp.AppendInt64(msgp.AppendBytes(nil, make([]byte, 16)), 1)
	kind := msgp.AppendUint8(msgp.AppendUint8(nil, uint8(ObjectType)), 0)
	for format, encoded := range map[uint8][][]byte{
		1: {msgp.AppendArrayHeader(nil, 4), id, kind},
		2: {msgp.AppendArrayHeader(nil, 5), id, msgp.AppendBytes(nil, make([]byte, 4)), kind},
	} {
		header := xlMetaV2VersionHeader{EcM: 2, EcN: 1, Signature: [4]byte{1}}
		if _, err := header.unmarshalV(format, bytes.Join(encoded, nil)); err != nil || header != (xlMetaV2VersionHeader{ModTime: 1, Type: ObjectType}) {
			t.Errorf("format %d gives %v: %v", format, header, err)
		}
	}
}

// reportingDrive answers the calls of these tests.
type reportingDrive struct{ StorageAPI }

func (reportingDrive) NSScanner(_ context.Context, cache dataUsageCache, updates chan<- dataUsageEntry, _ madmin.HealScanMode, _ func() bool) (dataUsageCache, error) {
	updates <- dataUsageEntry{}
	close(updates)
	return cache, nil
}

func (reportingDrive) ReadParts(context.Context, string, ...string) ([]*ObjectPartInfo, error) {
	return nil, errFaultyDisk
}

func serveReportingDrive(t *testing.T) *storageRESTServer {
	globalLocalDrivesMu.Lock()
	defer globalLocalDrivesMu.Unlock()
	earlier := globalLocalSetDrives
	globalLocalSetDrives = [][][]StorageAPI{{{reportingDrive{}}}}
	t.Cleanup(func() {
		globalLocalDrivesMu.Lock()
		defer globalLocalDrivesMu.Unlock()
		globalLocalSetDrives = earlier
	})
	return &storageRESTServer{endpoint: Endpoint{URL: &url.URL{}}}
}

func TestScannerSendsNothingOfAnEarlierScan(t *testing.T) {
	server, out := serveReportingDrive(t), make(chan *nsScannerResp, 2)
	for range 20 {
		storageNSScannerRPC.PutResponse(&nsScannerResp{Update: &dataUsageEntry{}, Final: &dataUsageCache{}})
		if err := server.NSScannerHandler(t.Context(), &nsScannerOptions{Cache: &dataUsageCache{}}, out); err != nil {
			t.Fatal(err)
		}
		if update, final := <-out, <-out; update.Final != nil || final.Update != nil {
			t.Fatalf("the responses are %v and %v", update, final)
		}
	}
}

func TestErrorOfReadPartsReachesThePeer(t *testing.T) {
	body, _ := (&ReadPartsReq{Paths: []string{"part.1.meta"}}).MarshalMsg(nil)
	token, _ := authenticateNode(globalActiveCred.AccessKey, globalActiveCred.SecretKey)
	request, response := httptest.NewRequest(http.MethodPost, "/", bytes.NewReader(body)), httptest.NewRecorder()
	request.Header.Set("Authorization", "Bearer "+token)
	request.Header.Set("X-Minio-Time", strconv.FormatInt(time.Now().UnixNano(), 10))
	serveReportingDrive(t).ReadPartsHandler(response, request)
	if _, err := waitForHTTPResponse(response.Body); toStorageErr(err) != errFaultyDisk {
		t.Errorf("the peer gets %v", err)
	}
}

func (reportingDrive) CheckParts(context.Context, string, string, FileInfo) (*CheckPartsResp, error) {
	return nil, nil // The stream has ended without a message.
}

func TestEmptyAnswerLeavesPartsUnchecked(t *testing.T) {
	fi := newFileInfo("key", 1, 0)
	fi.Size, fi.Erasure.Index, fi.Parts = 1, 1, []ObjectPartInfo{{Number: 1, Size: 1}}
	results, _ := checkObjectWithAllParts(t.Context(), []StorageAPI{reportingDrive{}}, []FileInfo{fi}, []error{nil}, fi, false, "bucket", "key", madmin.HealNormalScan)
	if results[0][0] != checkPartUnknown {
		t.Errorf("the result is %v", results)
	}
}
