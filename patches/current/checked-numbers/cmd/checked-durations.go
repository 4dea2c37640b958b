// Copyright (c) 2026 the oracle1.minio maintainers
// SPDX-License-Identifier: AGPL-3.0-or-later

package cmd

import (
	"fmt"
	"time"

	"github.com/minio/minio/internal/checked"
	"github.com/minio/minio/internal/config"
)

// refuseNegativeDurations checks the settings that a request changes. A stored value blocks no other change.
func refuseNegativeDurations(before, after config.Config) error {
	for subSys, targets := range after {
		for target, settings := range targets {
			for _, setting := range settings {
				help, _ := config.HelpSubSysMap[subSys].Lookup(setting.Key)
				span, _ := time.ParseDuration(setting.Value)
				if help.Type == "duration" && span < 0 && setting.Value != before[subSys][target].Get(setting.Key) {
					return fmt.Errorf("%s %s is %s: remove the sign", subSys, setting.Key, setting.Value)
				}
			}
		}
	}
	return nil
}

// resyncBefore returns the time before which a resync sends versions again.
// mc writes its number of hours as nanoseconds, and other clients send the age itself.
func resyncBefore(olderThan time.Duration) time.Time {
	if olderThan < time.Second {
		return checked.AddDays(UTCNow(), -int(max(olderThan, 0)/24))
	}
	return UTCNow().Add(-olderThan)
}
