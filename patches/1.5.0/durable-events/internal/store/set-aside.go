// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package store

// One item must not hold up a queue. A damaged file, or an item that the target keeps refusing,
// moves to a directory beside the others. Refused items are still retried from there.

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"
)

const (
	setAsideDir     = "set-aside"
	damagedExt      = ".damaged"
	refusalsAllowed = 3
	setAsideRetry   = 10 * time.Minute
)

var errDamaged = errors.New("the file is damaged")

// Refusal is the error of a target that works, but does not take the event of this object.
type Refusal struct {
	Object string
	Err    error
	Vague  bool // A target that is broken may answer the same.
}

func (r Refusal) Error() string {
	return fmt.Sprintf("the event of %q is refused: %v", r.Object, r.Err)
}

func damaged(cause error) error { return fmt.Errorf("%w: %v", errDamaged, cause) }

// readFailure judges the error of a read. A lack of memory or file descriptors passes.
func (store *QueueStore[_]) readFailure(key Key, err error) error {
	switch {
	case err == nil || errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE) || errors.Is(err, syscall.ENOMEM):
		return err
	case os.IsNotExist(err):
		store.forget(key)
		return err
	}
	return damaged(err)
}

func (store *QueueStore[_]) has(key Key) bool {
	store.RLock()
	defer store.RUnlock()
	_, found := store.entries[key.String()]
	return found
}

func (store *QueueStore[_]) forget(key Key) {
	store.Lock()
	defer store.Unlock()
	delete(store.entries, key.String())
}

func (store *QueueStore[_]) setAsideNames() []string {
	dir, err := os.Open(filepath.Join(store.directory, setAsideDir))
	if err != nil {
		return nil
	}
	defer dir.Close()
	names, _ := dir.Readdirnames(0)
	return names
}

// SetAside counts the files that are set aside. An operator can remove them at any time.
func (store *QueueStore[_]) SetAside() int { return len(store.setAsideNames()) }

// queueSender sends the items of a queue to its target, one at a time.
type queueSender[I any] struct {
	Target
	store *QueueStore[I]
	log   logger

	mu       sync.Mutex
	refused  Key
	refusals int
	doubted  time.Time // When an item was set aside, if the target has taken none since.
}

func withSetAside[I any](store Store[I], target Target, done <-chan struct{}, log logger) Target {
	queue, ok := store.(*QueueStore[I])
	if !ok {
		return target
	}
	sender := &queueSender[I]{Target: target, store: queue, log: log}
	go sender.retrySetAside(done)
	return sender
}

func (s *queueSender[_]) SendFromStore(key Key) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.store.has(key) {
		return nil // The list of keys was made before its delivery.
	}
	err := s.Target.SendFromStore(key)
	var refusal Refusal
	switch {
	case err == nil:
		s.doubted = time.Time{}
	case errors.Is(err, errDamaged):
		s.setAside(key, damagedExt, err)
		return nil
	case errors.As(err, &refusal) && (!refusal.Vague || time.Since(s.doubted) > setAsideRetry):
		if key != s.refused {
			s.refused, s.refusals = key, 0
		}
		if s.refusals++; s.refusals >= refusalsAllowed && uint64(s.store.SetAside()) < s.store.entryLimit {
			s.setAside(key, "", err)
			s.doubted = time.Now()
			return nil
		}
	}
	return err
}

func (s *queueSender[_]) setAside(key Key, suffix string, cause error) {
	name := filepath.Join(s.store.directory, setAsideDir, key.String()+suffix)
	err := os.MkdirAll(filepath.Dir(name), 0o770)
	if err == nil {
		err = os.Rename(filepath.Join(s.store.directory, key.String()), name)
	}
	// On a full disk, the file stays until the next start. The later items must still go, and free the space.
	s.store.forget(key)
	s.log(context.Background(), fmt.Errorf("an entry for %s is set aside as %s: %v", s.Name(), name, errors.Join(cause, err)), name)
}

func (s *queueSender[_]) retrySetAside(done <-chan struct{}) {
	for pause := retryInterval; ; pause = min(2*pause, setAsideRetry) {
		select {
		case <-done:
			return
		case <-time.After(pause):
		}
		for _, name := range s.store.setAsideNames() {
			if strings.HasSuffix(name, damagedExt) {
				continue
			}
			key := parseKey(name)
			key.Name = filepath.Join(setAsideDir, key.Name)
			s.mu.Lock()
			err := s.Target.SendFromStore(key)
			s.mu.Unlock()
			if err != nil && !errors.Is(err, errDamaged) && !errors.As(err, &Refusal{}) {
				break
			}
		}
	}
}
