// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"context"
	"sync"
	"time"
)

const tierProbeInterval = time.Minute

var (
	tierProbesMu sync.Mutex
	tierProbes   = make(map[string]*tierProbe)
)

type tierProbe struct {
	started time.Time
	online  float64
}

// tierProbeMetrics reports the last probe of each tier, and starts the next if it is due. A probe lists one object.
func tierProbeMetrics() (metrics []MetricV2) {
	if globalTierConfigMgr == nil {
		return nil
	}
	tiers := globalTierConfigMgr.ListTiers()
	tierProbesMu.Lock()
	defer tierProbesMu.Unlock()
	for _, tier := range tiers {
		if tierProbes[tier.Name] == nil {
			tierProbes[tier.Name] = &tierProbe{online: -1}
		}
		probe := tierProbes[tier.Name]
		if time.Since(probe.started) > tierProbeInterval {
			probe.started = time.Now()
			go probe.run(tier.Name)
		}
		if probe.online >= 0 {
			metrics = append(metrics, nodeGauge(tierSubsystem, "online", "Whether the tier has answered the last listing", "tier", tier.Name, probe.online))
		}
	}
	return metrics
}

func (p *tierProbe) run(name string) {
	ctx, cancel := context.WithTimeout(GlobalContext, tierProbeInterval/2)
	defer cancel()
	set := func(online float64) {
		tierProbesMu.Lock()
		defer tierProbesMu.Unlock()
		p.online = online
	}
	defer context.AfterFunc(ctx, func() { set(0) })() // Not every driver gives up in time.
	driver, err := globalTierConfigMgr.getDriver(ctx, name)
	if err == nil {
		_, err = driver.InUse(ctx)
	}
	if err == nil {
		set(1)
	} else {
		set(0)
	}
}
