// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/minio/madmin-go/v3"
	"github.com/minio/minio/internal/cachevalue"
)

func TestMetricsShowAnUnhealthySetAndAnOfflineDrive(t *testing.T) {
	descriptors := map[MetricName]MetricDescriptor{}
	for _, d := range []MetricDescriptor{
		erasureSetOverallWriteQuorumMD, erasureSetOverallHealthMD, erasureSetReadQuorumMD, erasureSetWriteQuorumMD, erasureSetOnlineDrivesCountMD,
		erasureSetHealingDrivesCountMD, erasureSetHealthMD, erasureSetReadToleranceMD, erasureSetWriteToleranceMD, erasureSetReadHealthMD,
		erasureSetWriteHealthMD,
	} {
		descriptors[d.Name] = d
	}
	// Two of four drives are online, and one of these heals.
	var health HealthResult
	health.ESHealth = slices.Grow(health.ESHealth, 1)[:1]
	set := &health.ESHealth[0]
	set.HealthyDrives, set.HealingDrives, set.ReadQuorum, set.WriteQuorum = 2, 1, 2, 3
	cache := &metricsCache{esetHealthResult: cachevalue.New[HealthResult]()}
	cache.esetHealthResult.InitOnce(time.Hour, cachevalue.Opts{}, func(context.Context) (HealthResult, error) { return health, nil })
	m := newMetricValues(descriptors)
	if err := loadClusterErasureSetMetrics(t.Context(), m, cache); err != nil {
		t.Fatal(err)
	}
	drive := newMetricValues(map[MetricName]MetricDescriptor{driveHealth: driveHealthMD})
	drive.Set(driveHealth, driveHealthOffline, driveL, "/drive", poolIndexL, "0", setIndexL, "0", driveIndexL, "0")
	if len(drive.values[driveHealth]) == 0 {
		t.Error("an offline drive has no health")
	}
	for name, want := range map[MetricName]float64{
		erasureSetOverallHealth: 0, erasureSetReadTolerance: 0, erasureSetReadHealth: 1, erasureSetWriteTolerance: -1, erasureSetWriteHealth: 0, erasureSetHealth: 0,
	} {
		if got := m.values[name]; len(got) == 0 || got[0].Value != want {
			t.Errorf("%s is %v, not %v", name, got, want)
		}
	}
}

func TestCPUMetricsWaitForTheirCollector(t *testing.T) {
	cache := &metricsCache{cpuMetrics: cachevalue.New[madmin.CPUMetrics]()}
	cache.cpuMetrics.InitOnce(time.Hour, cachevalue.Opts{}, func(context.Context) (madmin.CPUMetrics, error) { return madmin.CPUMetrics{}, nil })
	descriptors := map[MetricName]MetricDescriptor{sysCPUAvgIdle: sysCPUAvgIdleMD, sysCPUAvgIOWait: sysCPUAvgIOWaitMD}
	loaded := make(chan error, 1)
	resourceMetricsMapMu.Lock()
	defer resourceMetricsMapMu.Unlock()
	go func() { loaded <- loadCPUMetrics(t.Context(), newMetricValues(descriptors), cache) }()
	select {
	case <-loaded:
		t.Error("the map is read while it is written, which ends the process")
	case <-time.After(100 * time.Millisecond):
	}
}
