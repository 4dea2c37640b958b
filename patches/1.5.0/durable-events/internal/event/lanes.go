// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package event

import (
	"errors"
	"fmt"
	"runtime"

	"github.com/minio/minio/internal/logger"
)

var errLaneFull = errors.New("too many events wait in memory")

// dispatch stores the event of a change in each queue_dir before it returns. Other events wait in
// memory, where each target has a lane and workers of its own.
func (list *TargetList) dispatch(event Event, ids TargetIDSet) {
	stored := NewTargetIDSet()
	for id := range ids {
		switch target, known := list.get(id); {
		case !known:
			list.eventsErrorsTotal.Add(1)
		case target.Store() != nil && event.EventName.Mask()&ObjectAccessedAll.Mask() == 0:
			stored[id] = struct{}{}
		default:
			select {
			case list.lane(id) <- &event:
				list.waiting.Add(1)
			default:
				list.eventsSkipped.Add(1)
				list.incFailedEvents(id)
				logger.LogOnceIf(list.ctx, logSubsys, lostEvent(event, id, errLaneFull), id.String())
			}
		}
	}
	if len(stored) > 0 {
		list.sendSync(event, stored)
	}
}

func lostEvent(event Event, id TargetID, cause error) error {
	return fmt.Errorf("the event of %s/%s for %s is lost: %w", event.S3.Bucket.Name, event.S3.Object.Key, id, cause)
}

func (list *TargetList) lane(id TargetID) chan *Event {
	if lane, found := list.lanes.Load(id); found {
		return lane.(chan *Event)
	}
	lane := make(chan *Event, maxConcurrentAsyncSend)
	if other, found := list.lanes.LoadOrStore(id, lane); found {
		return other.(chan *Event)
	}
	for range runtime.GOMAXPROCS(0) {
		go func() {
			for event := range lane {
				list.waiting.Add(-1)
				list.sendSync(*event, NewTargetIDSet(id))
			}
		}()
	}
	return lane
}

func countSetAside(target Target) int {
	if queue, ok := target.Store().(interface{ SetAside() int }); ok {
		return queue.SetAside()
	}
	return 0
}
