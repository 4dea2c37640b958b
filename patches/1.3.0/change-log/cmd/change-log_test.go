// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio/internal/event"
)

func TestChangeKind(t *testing.T) {
	client := map[string]string{}
	for _, test := range []struct {
		args eventArgs
		kind string
	}{
		{eventArgs{EventName: event.ObjectCreatedPut, ReqParams: client}, "writes"},
		{eventArgs{EventName: event.ObjectRemovedDelete, ReqParams: client}, "deletes"},
		{eventArgs{EventName: event.BucketRemoved, ReqParams: client}, "deletes"},
		{eventArgs{EventName: event.ObjectRemovedDelete}, "expiries"},
		{eventArgs{EventName: event.ILMDelMarkerExpirationDelete}, "expiries"},
		{eventArgs{EventName: event.ObjectRemovedDelete, RespElements: map[string]string{"error": "locked"}}, ""},
		{eventArgs{EventName: event.ObjectRemovedNoOP, ReqParams: client}, ""},
		{eventArgs{EventName: event.ObjectAccessedGet, ReqParams: client}, ""},
	} {
		if kind := changeKind(test.args); kind != test.kind {
			t.Errorf("%v: got %q, want %q", test.args.EventName, kind, test.kind)
		}
	}
}

func (l *changeLog) awaitIdle() {
	for writing := true; writing; time.Sleep(time.Millisecond) {
		l.mu.Lock()
		writing = l.writing
		l.mu.Unlock()
	}
}

func TestChangeLogKeepsItsSizeAndCountsLostEntries(t *testing.T) {
	directory := filepath.Join(t.TempDir(), "log")
	log := &changeLog{file: filepath.Join(directory, "writes.log"), limit: 300}
	add := func(object string) {
		log.add(changeEntry{Event: "Put", Object: object})
		log.awaitIdle()
	}
	add("lost")
	os.Mkdir(directory, 0o700)
	add("line\nbreak")
	if text, _ := os.ReadFile(log.file); !strings.Contains(string(text), `"EntriesLost","count":1}`) || strings.Count(string(text), "\n") != 2 {
		t.Fatalf("got %s", text)
	}
	for range 12 {
		add("key")
	}
	files, _ := os.ReadDir(directory)
	for _, file := range files {
		if info, _ := file.Info(); info.Size() > log.limit || len(files) != 2 {
			t.Errorf("%s has %d bytes, in %d files", file.Name(), info.Size(), len(files))
		}
	}
}
