# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cause each fault of the table in docs/reference/alert_messages.md, and count the messages that the operator gets."""

from __future__ import annotations

import contextlib
import time

import pytest

from tests.alerts import TABLE, WATCH, cluster_faults, host_faults, remote_faults, slow_faults
from tests.support.collection.monitor import monitored
from tests.support.waiting import eventually

FAULTS = vars(cluster_faults) | vars(host_faults) | vars(remote_faults) | vars(slow_faults)
# Faults share a cluster if neither can raise or hold back the other's alerts.
TOGETHER = [
    "fast_growth scrub_stops scanner_stops".split(),
    "upgrade_interrupted change_of_settings_interrupted".split(),
    "event_receiver_fails audit_receiver_fails tier_hangs replica_off".split(),
    "bucket_near_quota cluster_at_85_percent object_left_on_one_drive one_rare_operation_fails".split(),
    "wrong_keys too_many_requests replica_refuses_writes many_requests_fail".split(),
    [name for name in TABLE if name in vars(host_faults) and name != "backup_host_reinstalled"],
]
# test_slow_parts.py causes the slow faults.
CASES = TOGETHER + [
    [name] for name in TABLE if not any(name in case for case in (*TOGETHER, vars(slow_faults)))
]
# Thresholds of hours or thousands of objects, lowered for the fault that must reach them.
LIMITS = {
    "scanner_stops": {"scanner_hours": 0.3, "usage_hours": 0.6},
    "backups_stop": {"backup_hours": 0.01, "drift_hours": 0.01},
    "backup_host_reinstalled": {"backup_hours": 0.01},
    "new_drive_heals_slowly": {"heal_hours": 0.1},
    "replica_too_slow": {"replication_backlog": 5},
    "tier_hangs": {"ilm_backlog": 5},
}
# The programs' own delays are not paced, and must stay below the paced wait of an alert.
SLOWER = (
    # A restart, and the minute of MinioNodeDown.
    "crash_loop",
    "slow_uploads_deep_scrub_rolling_restart",
    # A minute until a repair counts as failed, and the five of MinioRedundancyReduced.
    "drive_refuses_repairs",
    # Ten seconds until a new drive is formatted, and the minute of MinioQuorumMarginGone.
    "new_drive_heals_slowly",
    # A minute until Prometheus resends an alert that its reload dropped, and the five of MinioBackupTooOld.
    TOGETHER[-1][0],
)


@pytest.mark.parametrize("case", CASES, ids=lambda case: case[0])
def test_faults_send_the_messages_that_the_guide_lists(tmp_path, case):
    expected, held = (sorted(alert for name in case for alert in TABLE[name][n]) for n in (0, 1))
    limits = {key: value for name in case for key, value in LIMITS.get(name, {}).items()}
    with monitored(tmp_path, 0.5 if case[0] in SLOWER else 0.2, **limits) as monitor:
        with contextlib.ExitStack() as stack:
            faults = [contextlib.contextmanager(FAULTS[name]) for name in case]
            words = [
                word
                for fault in faults
                for word in stack.enter_context(fault(monitor, monitor.nodes))
            ]
            time.sleep(WATCH * monitor.pace)
            # The slowest alerts wait for an hour.
            longest = 3600 if case[0] == "fast_growth" else 1800
            eventually(
                lambda: time.sleep(5) or {*expected, *held} <= monitor.fired(),
                longest * monitor.pace,
            )
            time.sleep(90 * monitor.pace)
        messages, fired = monitor.messages(), monitor.fired()
    sent = [one["groupLabels"]["alertname"] for one in messages]
    summaries = str(
        [alert["annotations"]["summary"] for one in messages for alert in one["alerts"]]
    )
    print(f"sent: {sent}\nheld back: {sorted(fired - set(sent))}\n{summaries}")
    assert (
        sorted(name.replace("BalancerNotServing", "WriteQuorumLost") for name in sent) == expected
    )
    assert set(held) <= fired and [word for word in words if word not in summaries] == []
    beats = [one["groupLabels"]["alertname"] for one in monitor.heartbeat.events]
    assert set(beats) == {"MinioHeartbeat"} and len(beats) > 10
