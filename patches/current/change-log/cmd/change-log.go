// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/minio/minio/internal/auth"
	"github.com/minio/minio/internal/event"
	"github.com/minio/minio/internal/logger"
	"github.com/minio/pkg/v3/env"
)

const (
	// changeAccessKey is in the parameters of an event until the change log has taken it.
	changeAccessKey = "oracle1-access-key"
	// The bytes that may wait for a slow disk. Further entries are counted and dropped.
	changeLogBuffer = 8 << 20
)

// changeLogs has one log for each kind of change, so that no kind pushes another out.
var changeLogs = sync.OnceValue(func() map[string]*changeLog {
	directory := env.Get("ORACLE1_CHANGE_LOG", "")
	mebibytes, _ := strconv.ParseInt(env.Get("ORACLE1_CHANGE_LOG_MIB", ""), 10, 32)
	if directory == "" || mebibytes <= 0 {
		return nil
	}
	logs := map[string]*changeLog{}
	kinds := []string{"writes", "deletes", "expiries"}
	for _, kind := range kinds {
		logs[kind] = &changeLog{file: filepath.Join(directory, kind+".log"), limit: mebibytes << 20 / int64(2*len(kinds))}
	}
	return logs
})

type changeEntry struct {
	Time      string `json:"time"`
	Event     string `json:"event"`
	Object    string `json:"object,omitempty"`
	Version   string `json:"version,omitempty"`
	Account   string `json:"account,omitempty"`
	AccessKey string `json:"access_key,omitempty"`
	Address   string `json:"address,omitempty"`
	Count     int    `json:"count,omitempty"`
}

func (e changeEntry) line() []byte {
	e.Time = UTCNow().Format("2006-01-02T15:04:05.000Z")
	var line bytes.Buffer
	encoder := json.NewEncoder(&line)
	encoder.SetEscapeHTML(false)
	encoder.Encode(e)
	return line.Bytes()
}

// changeLog is a file of JSON lines and its predecessor. No request waits for it.
type changeLog struct {
	file  string
	limit int64

	mu      sync.Mutex
	waiting []byte
	dropped int
	writing bool
}

func (l *changeLog) add(entry changeEntry) {
	line := entry.line()
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.waiting) > changeLogBuffer {
		l.dropped++
		return
	}
	l.waiting = append(l.waiting, line...)
	if !l.writing {
		l.writing = true
		go l.drain()
	}
}

func (l *changeLog) drain() {
	for {
		l.mu.Lock()
		lines, dropped := l.waiting, l.dropped
		if l.writing = len(lines) > 0; !l.writing {
			l.mu.Unlock()
			return
		}
		l.waiting, l.dropped = nil, 0
		l.mu.Unlock()

		lost := dropped + bytes.Count(lines, []byte{'\n'})
		if dropped > 0 {
			lines = append(lines, changeEntry{Event: "EntriesLost", Count: dropped}.line()...)
		}
		if err := l.write(lines); err != nil {
			storageLogOnceIf(GlobalContext, fmt.Errorf("the change log loses entries: %w", err), "change-log")
			l.mu.Lock()
			l.dropped += lost
			l.mu.Unlock()
		}
		time.Sleep(20 * time.Millisecond) // A busy server writes many entries at once.
	}
}

func (l *changeLog) write(lines []byte) error {
	if info, err := os.Stat(l.file); err == nil && info.Size()+int64(len(lines)) > l.limit {
		if err = os.Rename(l.file, l.file+".1"); err != nil {
			return err
		}
	}
	file, err := os.OpenFile(l.file, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o640)
	if err != nil {
		return err
	}
	_, err = file.Write(lines)
	return errors.Join(err, file.Close())
}

// changeKind names the log of an event, or is empty if the event changed nothing.
func changeKind(args eventArgs) string {
	switch name := args.EventName; {
	case name == event.ObjectRemovedNoOP || args.RespElements["error"] != "":
		return ""
	case name == event.BucketCreated || strings.HasPrefix(name.String(), "s3:ObjectCreated:"):
		return "writes"
	case name != event.BucketRemoved && name != event.ILMDelMarkerExpirationDelete && !strings.HasPrefix(name.String(), "s3:ObjectRemoved:"):
		return ""
	case args.ReqParams == nil:
		return "expiries"
	}
	return "deletes"
}

// logChange takes an event, and returns it as bucket notifications may show it.
func logChange(args eventArgs) eventArgs {
	if log := changeLogs()[changeKind(args)]; log != nil {
		name := strings.TrimPrefix(strings.TrimSuffix(args.EventName.String(), ":*"), "s3:")
		log.add(newChange(name, args.BucketName, args.Object.Name, args.Object.VersionID, args.ReqParams))
	}
	if _, found := args.ReqParams[changeAccessKey]; found {
		args.ReqParams = maps.Clone(args.ReqParams) // The members of an archive share the map.
		delete(args.ReqParams, changeAccessKey)
	}
	return args
}

func newChange(name, bucket, object, version string, request map[string]string) changeEntry {
	entry := changeEntry{Event: name, Object: bucket + SlashSeparator + decodeDirObject(object), Version: version}
	if request != nil {
		address := request["sourceIPAddress"]
		entry.Account, entry.Address = cmp.Or(request["principalId"], "(anonymous)"), address[:min(len(address), 64)]
		if accessKey := request[changeAccessKey]; accessKey != entry.Account {
			entry.AccessKey = accessKey
		}
	}
	return entry
}

// logForcedDelete records the delete of a whole prefix, for which there is no event.
func logForcedDelete(r *http.Request, bucket, prefix string) {
	if log := changeLogs()["deletes"]; log != nil {
		log.add(newChange("ObjectRemoved:Prefix", bucket, prefix, "", extractReqParams(r)))
	}
}

// logBatchExpiry records what a batch job has deleted, for which there is no event.
func logBatchExpiry(bucket, object, version string, err error) {
	if log := changeLogs()["expiries"]; log != nil && err == nil {
		log.add(newChange("ObjectRemoved:BatchJob", bucket, object, version, nil))
	}
}

// formReqParams has the account of a POST upload, which is in the form and not in a header.
func formReqParams(r *http.Request, cred auth.Credentials) map[string]string {
	params := extractReqParams(r)
	params["principalId"], params[changeAccessKey] = cmp.Or(cred.ParentUser, cred.AccessKey), cred.AccessKey
	return params
}

// noteFormSigner names the signer of a form in the audit entry.
func noteFormSigner(ctx context.Context, cred auth.Credentials) {
	info := logger.GetReqInfo(ctx)
	info.Lock()
	defer info.Unlock()
	info.Cred, info.Owner = cred, cred.AccessKey == globalActiveCred.AccessKey
}
