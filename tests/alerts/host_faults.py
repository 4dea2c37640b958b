# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults of certificates, system disks, scheduled jobs and the monitoring itself."""

from __future__ import annotations

import itertools
import json
import os
import signal
import subprocess
import sys
import time

from tests.modules.test_drift_access import configure
from tests.support import ROOT
from tests.support.collection.modules import account
from tests.support.drives import mounted
from tests.support.network import self_signed
from tests.support.server import Server


def _certificate(monitor, node, days):
    file = monitor.folder / f"{days}.crt"
    command = f"openssl req -x509 -newkey rsa:2048 -nodes -days {days} -subj /CN=a -keyout {file}.key -out {file}"
    subprocess.run(command.split(), check=True, capture_output=True)
    monitor.collectors[node].setdefault("files", {})[file.name] = file
    return file


def certificate_expires_in_20_days(monitor, _nodes):
    yield [f"{_certificate(monitor, 1, 20).name} of minio1 expires in 20 days"]


def certificate_expires_in_5_days(monitor, _nodes):
    yield [f"{_certificate(monitor, 1, 5).name} of minio1 expires in 5.0 days"]


def certificate_deleted(monitor, _nodes):
    _certificate(monitor, 1, 90).unlink()
    yield ["90.crt of minio1 cannot be read"]


def _system_disk(monitor, node, fill):
    disk = monitor.folder / f"disk{node}"
    subprocess.run(["mkfs.ext4", "-q", "-N", "32", f"{disk}.img", "8M"], check=True)
    with mounted(disk, f"{disk}.img"):
        subprocess.run(["sh", "-c", fill], cwd=disk, check=False)
        monitor.stop_exporter(node)
        monitor.start_exporter(node, disk)
        yield [f"/var/log on minio{node}"]


def system_disk_full(monitor, _nodes):
    yield from _system_disk(monitor, 1, "head -c 8M /dev/zero > log")


def inodes_used_up(monitor, _nodes):
    yield from _system_disk(monitor, 2, "touch $(seq 32)")


def exporter_stops(monitor, _nodes):
    monitor.stop_exporter(3)
    yield ["node on minio3"]


def collector_stops(monitor, _nodes):
    del monitor.collectors[2]
    yield ["collector on minio2"]


def _backup(monitor, node, **more):
    settings = {
        **dict.fromkeys(("name", "cluster"), "oracle1"),
        **dict.fromkeys(("keep", "keep_days"), 1),
        **account(monitor.nodes),
        "endpoints": [monitor.nodes.url(node)],
        "directory": f"{monitor.folder}/backups{node}",
        "recipient": f"{self_signed(monitor.folder / 'recipient')}/public.crt",
        "metrics": f"{monitor.folder}/{node}/backup.prom",
    }
    return subprocess.run(
        [sys.executable, ROOT / "roles/minio_backup/files/backup.py", "-"],
        input=json.dumps(settings | more).encode(),
        env=os.environ | {"PYTHONPATH": str(ROOT / "plugins/module_utils/_api")},
        check=False,
    ).returncode


def backup_fails(monitor, _nodes):
    assert _backup(monitor, 1, secret_key="the-old-secret")
    yield ["on minio1 failed"]


def backups_stop(monitor, _nodes):
    assert not _backup(monitor, 2)
    yield ["No successful backup of oracle1 on minio2 in the last 0.01 hours"]


def backup_host_reinstalled(monitor, _nodes):
    assert not _backup(monitor, 2)
    # Several scrapes, and less than the wait of MinioBackupTooOld.
    time.sleep(120 * monitor.pace)
    (monitor.folder / "2/backup.prom").unlink()
    yield ["No host of oracle1 makes backups"]


def drift_and_no_further_check(monitor, nodes):
    files = {"manifest.yml": {"minio_configure_manifest": {"buckets": [{"name": "absent"}]}}}
    configure(
        Server(nodes.endpoint(), nodes.directory),
        monitor.folder / "1",
        files,
        "--check",
        name="drift.yml",
    )
    yield ["1 objects of oracle1 differ"]


def _reload(monitor, service, file, text):
    with (monitor.folder / file).open("a") as config:
        config.write(text)
    monitor.processes[f"minio3:{service}"].send_signal(signal.SIGHUP)


def invalid_configuration(monitor, _nodes):
    _reload(monitor, "alertmanager", "alertmanager.yml", "unknown: true\n")
    yield ["alertmanager on minio3 failed to reload"]


def rule_fails(monitor, _nodes):
    _reload(
        monitor,
        "prometheus",
        "rules.yml",
        '  - {name: own, rules: [{record: own, expr: "up + on () up"}]}\n',
    )
    yield ["rules.yml;own"]


def alert_receiver_fails(monitor, _nodes):
    statuses = itertools.cycle((200, 200, 401))
    monitor.heartbeat.answer = lambda _event: next(statuses)
    yield ["by webhook"]
