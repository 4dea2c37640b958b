// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

// A handler stores its event before the client has the response. net/http holds a response of up
// to 2 KiB back until the handler returns, so only handlers with a longer one must mind the order.

import (
	"github.com/minio/minio/internal/event"
	"github.com/minio/pkg/v3/sync/errgroup"
)

// rulesOf returns the rules that the bucket's settings have now. Not every load of those tells the
// notifier, least of all while the node starts.
func (evnot *EventNotifier) rulesOf(bucket string) event.RulesMap {
	if !evnot.hasTargets.Load() {
		return nil
	}
	meta, err := globalBucketMetadataSys.Get(bucket)
	if err != nil && !globalBucketMetadataSys.Initialized() {
		meta, _, err = globalBucketMetadataSys.GetConfig(GlobalContext, bucket)
	}
	evnot.RLock()
	rules, source := evnot.bucketRulesMap[bucket], evnot.rulesSource[bucket]
	evnot.RUnlock()
	if config := meta.notificationConfig; err == nil && config != nil && config != source {
		evnot.Lock()
		defer evnot.Unlock()
		rules = config.ToRulesMap()
		evnot.bucketRulesMap[bucket], evnot.rulesSource[bucket] = rules, config
	}
	return rules
}

// sendEvents stores the events of one request together, so that they share their syncs.
func sendEvents(bucket string, events []eventArgs) {
	if len(globalEventNotifier.rulesOf(bucket)) == 0 {
		for _, args := range events {
			sendEvent(args)
		}
		return
	}
	g := errgroup.WithNErrs(len(events)).WithConcurrency(32)
	for i, args := range events {
		g.Go(func() error {
			sendEvent(args)
			return nil
		}, i)
	}
	g.Wait()
}

func setAsideEventsMetric(id event.TargetID, stat event.TargetStat) MetricV2 {
	return MetricV2{
		Description: MetricDescription{
			Namespace: minioNamespace, Subsystem: notifySubsystem, Name: "target_set_aside_events", Type: gaugeMetric,
			Help: "Number of damaged or refused events that are set aside in the target's queue_dir",
		},
		VariableLabels: map[string]string{"target_id": id.ID, "target_name": id.Name},
		Value:          float64(stat.SetAside),
	}
}
