// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

const (
	repairJournalFile = minioMetaBucket + "/repair/journal"
	// Every build empties this directory when it starts, and only ours keeps the file. So without it,
	// another build has made changes that the journal lacks. The name's prefix keeps it from expiring.
	repairSealFile = minioMetaTmpBucket + "/.trash-journal-seal"
	// Records overwrite zeros, so that a sync has no file size to update.
	repairJournalRoom = 256 << 10
	// A change waits no longer for a slow or dead drive.
	repairJournalPatience = 3 * time.Second
)

// appendRepairRecord adds: length, CRC-32, scope, Unix time, then bucket, version and object with
// NUL between them. A length and CRC of zero end the journal.
func appendRepairRecord(records []byte, key repairKey, since time.Time) []byte {
	body := binary.LittleEndian.AppendUint64([]byte{byte(key.scope)}, uint64(since.Unix()))
	body = append(body, key.bucket+"\x00"+key.version+"\x00"+key.object...)
	records = binary.LittleEndian.AppendUint32(records, uint32(len(body)))
	records = binary.LittleEndian.AppendUint32(records, crc32.ChecksumIEEE(body))
	return append(records, body...)
}

// readRepairRecords says whether it reached the end of the journal, and not a damaged record.
func readRepairRecords(records []byte, found func(repairKey, time.Time)) bool {
	for len(records) >= 8 {
		size, sum := binary.LittleEndian.Uint32(records), binary.LittleEndian.Uint32(records[4:])
		if size == 0 {
			return sum == 0
		}
		if records = records[8:]; size < 9 || uint64(size) > uint64(len(records)) || crc32.ChecksumIEEE(records[:size]) != sum {
			return false
		}
		names := strings.SplitN(string(records[9:size]), "\x00", 3)
		if len(names) != 3 {
			return false
		}
		found(repairKey{names[0], names[2], names[1], repairScope(records[0])}, time.Unix(int64(binary.LittleEndian.Uint64(records[1:])), 0))
		records = records[size:]
	}
	return false
}

// repairJournal is a write-ahead log on the first local drive that takes it. Concurrent changes
// share one sync. The file is not kept open, so the drive can be unmounted.
type repairJournal struct {
	drives []string
	all    func() []byte // The records that are still needed.
	marker repairMarker
	wake   chan struct{}

	// Only the writer uses these.
	file       string
	used, size int

	mu                sync.Mutex
	unwritten         []byte
	sequence, durable uint64
	rewrite, stalled  bool
	flushed           chan struct{}
}

func newRepairJournal(drives []string, all func() []byte) *repairJournal {
	j := &repairJournal{drives: drives, all: all, wake: make(chan struct{}, 1), flushed: make(chan struct{})}
	j.marker.name = pathJoin(minioConfigPrefix, "repair", getSHA256Hash([]byte(globalLocalNodeName)))
	go j.write()
	return j
}

// load reads the journals of all drives, and says whether there is one and none is damaged or outdated.
func (j *repairJournal) load(found func(repairKey, time.Time)) bool {
	some, damaged := false, false
	for _, drive := range j.drives {
		if records, err := os.ReadFile(filepath.Join(drive, repairJournalFile)); err == nil {
			some = true
			_, unsealed := os.Stat(filepath.Join(drive, repairSealFile))
			damaged = !readRepairRecords(records, found) || unsealed != nil || damaged
		} else if !os.IsNotExist(err) {
			damaged = true
		}
	}
	return some && !damaged
}

// next numbers a piece of work for the writer. The caller holds mu.
func (j *repairJournal) next() uint64 {
	j.sequence++
	select {
	case j.wake <- struct{}{}:
	default:
	}
	return j.sequence
}

func (j *repairJournal) append(key repairKey, since time.Time) uint64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.stalled {
		j.rewrite = true // Records would pile up.
	} else {
		j.unwritten = appendRepairRecord(j.unwritten, key, since)
	}
	return j.next()
}

func (j *repairJournal) compact() uint64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.rewrite = true
	return j.next()
}

// await says whether the work with that number is on a drive.
func (j *repairJournal) await(sequence uint64) bool {
	patience := time.NewTimer(repairJournalPatience)
	defer patience.Stop()
	j.mu.Lock()
	defer j.mu.Unlock()
	for j.durable < sequence && !j.stalled {
		flushed, late := j.flushed, false
		j.mu.Unlock()
		select {
		case <-flushed:
		case <-patience.C:
			late = true
		}
		j.mu.Lock()
		if late && j.durable < sequence {
			j.stalled = true
		}
	}
	return j.durable >= sequence
}

func (j *repairJournal) written() uint64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.durable
}

func (j *repairJournal) write() {
	for range j.wake {
		j.mu.Lock()
		records, sequence, rewrite := j.unwritten, j.sequence, j.rewrite
		j.unwritten, j.rewrite = nil, false
		j.mu.Unlock()

		var err error
		pause := time.Second
		if rewrite || j.extend(records) != nil {
			// Changes wait while the records are collected, so a long journal is retried less often.
			all := j.all()
			pause += time.Duration(min(len(all)>>19, 30)) * time.Second
			err = j.replace(all)
		}

		j.mu.Lock()
		if j.stalled = err != nil; j.stalled {
			j.rewrite = true
			j.next()
		} else {
			j.durable = sequence
		}
		close(j.flushed)
		j.flushed = make(chan struct{})
		j.mu.Unlock()

		if err != nil {
			storageLogOnceIf(GlobalContext, fmt.Errorf("no local drive takes the repair journal: %w", err), "repair-journal")
			time.Sleep(pause)
		}
	}
}

func (j *repairJournal) extend(records []byte) error {
	if j.used+len(records)+8 > j.size {
		return errDiskFull
	}
	if len(records) == 0 {
		return nil
	}
	file, err := os.OpenFile(j.file, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	if _, err = file.WriteAt(records, int64(j.used)); err == nil {
		err = Fdatasync(file)
	}
	j.used += len(records)
	return errors.Join(err, file.Close())
}

func (j *repairJournal) replace(records []byte) (err error) {
	used := len(records)
	records = append(records, make([]byte, max(used, repairJournalRoom))...)
	for _, drive := range j.drives {
		file := filepath.Join(drive, repairJournalFile)
		if err = replaceRepairJournal(drive, file, records); err != nil {
			continue
		}
		if file != j.file {
			for _, other := range j.drives {
				if other != drive {
					go os.Remove(filepath.Join(other, repairJournalFile))
				}
			}
		}
		j.file, j.used, j.size = file, used, len(records)
		return nil
	}
	return err
}

func replaceRepairJournal(drive, name string, records []byte) error {
	// Nothing is written to an empty drive, or to a mount point without its drive.
	if _, err := os.Stat(filepath.Join(drive, minioMetaBucket, formatConfigFile)); err != nil {
		return err
	}
	if err := os.Mkdir(filepath.Dir(name), 0o777); err != nil && !os.IsExist(err) {
		return err
	}
	file, err := os.Create(name + ".new")
	if err != nil {
		return err
	}
	_, err = file.Write(records)
	if err = errors.Join(err, file.Sync(), file.Close()); err != nil {
		return err
	}
	if err = os.Rename(file.Name(), name); err != nil {
		return err
	}
	// If this fails, the next start compares all objects.
	os.WriteFile(filepath.Join(drive, repairSealFile), nil, 0o666)
	dir, err := os.Open(filepath.Dir(name))
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}

// keepRepairSeal takes the seal out of the temporary directory of the previous process.
func keepRepairSeal(drive, oldTemporary string) {
	os.Rename(filepath.Join(oldTemporary, filepath.Base(repairSealFile)), filepath.Join(drive, repairSealFile))
}

// repairMarker is an object in the cluster. It says that this node made changes that its journal
// lacks. A node that finds it at the start compares all objects.
type repairMarker struct {
	name string

	mu     sync.Mutex
	stored bool
	until  uint64 // It is needed until the journal has this record.
}

func (m *repairMarker) set(sequence uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.until = max(m.until, sequence)
	if api := newObjectLayerFn(); api != nil && !m.stored {
		ctx, cancel := context.WithTimeout(GlobalContext, time.Minute)
		defer cancel()
		err := saveConfig(ctx, api, m.name, []byte(globalLocalNodeName))
		storageLogOnceIf(ctx, err, "repair-marker")
		m.stored = err == nil
	}
}

func (m *repairMarker) clear(ctx context.Context, api ObjectLayer, written uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.until > 0 && written >= m.until {
		m.stored = false
		if _, err := api.DeleteObject(ctx, minioMetaBucket, m.name, ObjectOptions{}); err == nil || isErrObjectNotFound(err) {
			m.until = 0
		}
	}
}
