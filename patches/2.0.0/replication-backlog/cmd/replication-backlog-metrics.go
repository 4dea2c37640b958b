// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"time"
)

func nodeGauge(subsystem MetricSubsystem, name MetricName, help, label, labelValue string, value float64) MetricV2 {
	return MetricV2{
		Description:    MetricDescription{Namespace: nodeMetricNamespace, Subsystem: subsystem, Name: name, Help: help, Type: gaugeMetric},
		VariableLabels: map[string]string{label: labelValue},
		Value:          value,
	}
}

func (sys *BucketMetadataSys) replicatedBuckets() (names []string) {
	sys.RLock()
	defer sys.RUnlock()
	for name, settings := range sys.metadataMap {
		if settings.replicationConfig != nil {
			names = append(names, name)
		}
	}
	return names
}

func getBacklogMetrics() *MetricsGroupV2 {
	group := &MetricsGroupV2{cacheInterval: time.Millisecond, metricsGroupOpts: MetricsGroupOpts{dependGlobalObjectAPI: true}}
	group.RegisterRead(func(context.Context) (metrics []MetricV2) {
		if globalBacklog == nil {
			return nil
		}
		for _, bucket := range globalBucketMetadataSys.replicatedBuckets() {
			versions, age := globalBacklog.status(bucket)
			metrics = append(metrics,
				nodeGauge(replicationSubsystem, "backlog_versions", "Versions that were changed through this node and have not reached a target", "bucket", bucket, float64(versions)),
				nodeGauge(replicationSubsystem, "backlog_age_seconds", "Age of the oldest change in the backlog", "bucket", bucket, age.Seconds()))
		}
		return metrics
	})
	return group
}
