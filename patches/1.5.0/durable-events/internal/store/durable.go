// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package store

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/google/uuid"
)

const (
	// Bucket notifications are synced. Log entries are too many for that.
	durableExt = ".event"
	// Every build ignores the directories of a queue, so none reads half a file.
	stagingDir = "staging"
)

func syncDir(name string) error {
	dir, err := os.Open(name)
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}

// putDurably returns when a power loss can no longer lose the item. It holds no lock meanwhile,
// so that concurrent requests share the file system's syncs.
func (store *QueueStore[I]) putDurably(item I) (Key, error) {
	if uint64(store.Len()) >= store.entryLimit {
		return Key{}, errLimitExceeded
	}
	content, err := json.Marshal(item)
	if err != nil {
		return Key{}, err
	}
	key, now := Key{Name: uuid.NewString(), Extension: store.fileExt, ItemCount: 1}, time.Now()
	staged := filepath.Join(store.directory, stagingDir, key.Name)
	if err := os.MkdirAll(filepath.Dir(staged), 0o770); err != nil {
		return key, err
	}
	file, err := os.OpenFile(staged, os.O_WRONLY|os.O_CREATE, 0o660)
	if err != nil {
		return key, err
	}
	_, err = file.Write(content)
	if err = errors.Join(err, file.Sync(), file.Close()); err == nil {
		err = os.Rename(staged, filepath.Join(store.directory, key.String()))
	}
	if err != nil {
		os.Remove(staged)
		return key, err
	}
	store.Lock()
	store.entries[key.String()] = now.UnixNano()
	store.Unlock()
	return key, syncDir(store.directory)
}

// removeStaged removes what crashes have left. New files stay, because the check of a new setting
// opens a queue that is in use.
func (store *QueueStore[_]) removeStaged() {
	files, _ := os.ReadDir(filepath.Join(store.directory, stagingDir))
	for _, file := range files {
		if info, err := file.Info(); err == nil && time.Since(info.ModTime()) > time.Hour {
			os.Remove(filepath.Join(store.directory, stagingDir, file.Name()))
		}
	}
}
