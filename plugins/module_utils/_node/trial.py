# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Smoke-test a binary and its environment in a temporary server before restarting a node.

A node with changed settings waits for a peer with the same settings, and only then validates most
of them. So an invalid value would take two nodes down before it is noticed. The test server has as
many temporary drives as one erasure set, so that storage classes are validated as on the cluster.
Standard library only.
"""

from __future__ import annotations

import base64
import contextlib
import grp
import os
import pwd
import re
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from collections.abc import Mapping, Sequence
from typing import Any

# Environment variables that are not passed to the temporary test server, as (name prefix, reason).
NOT_TRIED = (
    ("MINIO_VOLUMES", "the node's real drives; the test uses temporary ones"),
    ("MINIO_ARGS", "an older name of the volume list"),
    ("MINIO_ENDPOINT", "an older name of the volume list"),
    (
        "MINIO_OPTS",
        "the node's addresses, files and FTP/SFTP listeners; the test sets its own options",
    ),
    ("MINIO_ADDRESS", "the node's address is in use"),
    ("MINIO_CONSOLE_ADDRESS", "the node's address is in use"),
    ("MINIO_INTERFACE", "binds to a network device, and the test listens on loopback"),
    ("MINIO_CONFIG", "files that would load the real volume list and environment"),
    ("MINIO_LOG_DIR", "writes the server's log there"),
    ("MINIO_ETCD_", "keeps users and policies of the real cluster in etcd"),
    ("MINIO_DNS_WEBHOOK_", "announces buckets to a DNS service"),
    ("MINIO_NOTIFY_", "connects to message brokers and keeps queues on disk"),
    ("MINIO_LAMBDA_", "calls a webhook"),
    ("MINIO_LOGGER_", "sends the log elsewhere and keeps queues on disk"),
    ("MINIO_AUDIT_", "sends the audit log elsewhere and keeps queues on disk"),
    ("MINIO_IDENTITY_OPENID_", "fetches the provider's configuration"),
    ("MINIO_IDENTITY_LDAP_", "connects to the LDAP server"),
    ("MINIO_IDENTITY_PLUGIN_", "calls the plugin"),
    ("MINIO_POLICY_", "calls the plugin"),
    ("MINIO_IAM_OPA_", "calls the policy service"),
    ("MINIO_KMS_KES_", "generates a key in KES; the test uses a static key"),
    ("MINIO_KMS_SERVER", "generates a key in the KMS; the test uses a static key"),
    ("MINIO_KMS_ENCLAVE", "belongs to MINIO_KMS_SERVER"),
    ("MINIO_KMS_API_KEY", "belongs to MINIO_KMS_SERVER"),
    ("MINIO_KMS_SSE_KEY", "belongs to MINIO_KMS_SERVER"),
    ("MINIO_SUBNET_", "talks to the vendor"),
    ("MINIO_CALLHOME_", "talks to the vendor"),
)
# Matches an environment value such as env://host/..., which makes MinIO fetch the real value from
# that URL. The temporary test server does not get such variables.
_REMOTE_VALUE = re.compile(r"^\s*env(\+tls)?://")
_STACK = re.compile(r"^\s+\d+: ")
# Seconds to keep watching the test server after it reports ready, because MinIO's web console can
# still fail to start in that time.
SETTLED = 2.0


class TrialFailed(Exception):
    """The server rejects its settings, or the binary does not run.

    The message completes the sentence "the server ...".
    """


def left_out(name: str, value: str) -> bool:
    return any(name.startswith(beginning) for beginning, _why in NOT_TRIED) or bool(
        _REMOTE_VALUE.match(value)
    )


def environment(wanted: Mapping[str, str], directory: str, drives: Sequence[int]) -> dict[str, str]:
    """Return the test server's environment. `drives` is the erasure set size of each pool."""
    kept = {name: value for name, value in wanted.items() if not left_out(name, value)}
    if any(name.startswith("MINIO_KMS_") for name in wanted.keys() - kept.keys()):
        kept["MINIO_KMS_SECRET_KEY"] = "trial:" + base64.b64encode(os.urandom(32)).decode()
    return {
        **kept,
        "HOME": directory,
        "MINIO_VOLUMES": " ".join(volumes(directory, drives)),
        "MINIO_UPDATE": "off",
        # CI mode accepts drives on the root file system and uses less memory.
        "MINIO_CI_CD": "on",
        "NOTIFY_SOCKET": f"{directory}/notify",
    }


def volumes(directory: str, drives: Sequence[int]) -> list[str]:
    """Return the volume arguments for the test server: one erasure set per pool."""
    return [
        f"{directory}/pool{pool}/drive" + (f"{{1...{count}}}" if count > 1 else "1")
        for pool, count in enumerate(drives, start=1)
    ]


def complaints(output: str) -> list[str]:
    """Find the errors in MinIO's log about invalid settings, which MinIO ignores at startup."""
    found, area = [], ""
    for line in output.splitlines():
        if line.startswith("API: "):
            area = line
        elif line.startswith("Error: ") and area == "API: SYSTEM.config":
            found.append(re.sub(r" \(\*?[\w.]+\)$", "", line))
    return found


def last_words(output: str, lines: int) -> list[str]:
    """Return the server's FATAL message, or its last log lines if there is none."""
    every = [line for line in output.splitlines() if line.strip() and not _STACK.match(line)]
    fatal = [number for number, line in enumerate(every) if line.startswith("FATAL ")]
    return every[fatal[-1] :][:lines] if fatal else every[-lines:]


def attempt(
    binary: str,
    wanted: Mapping[str, str],
    drives: Sequence[int],
    user: str,
    group: str,
    certs_dir: str | None,
    timeout: float,
    lines: int = 20,
) -> None:
    """Start a test server, wait until it is ready, then stop it and remove its files.

    Raises TrialFailed. The message may contain secrets, so the caller must mask it.

    `user` and `group` are the unit's; if empty, the current user is used. `timeout` is in seconds.
    """
    directory = tempfile.mkdtemp(prefix="oracle1-trial-")
    try:
        account = _account(user, group)
        notified = _prepare(directory, certs_dir, drives, account)
        with notified, open(f"{directory}/log", "w+b") as log:
            command = _command(binary, certs_dir or f"{directory}/certs", timeout)
            process = subprocess.Popen(
                command,
                env=environment(wanted, directory, drives),
                cwd=directory,
                start_new_session=True,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                **account,
            )
            try:
                ended = _wait(process, notified, timeout)
            finally:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGKILL)
                process.wait()
            log.seek(0)
            output = log.read().decode("utf-8", "replace")
    finally:
        shutil.rmtree(directory, ignore_errors=True)
    refused = complaints(output)
    if ended or refused:
        raise TrialFailed(
            "\n".join(
                [
                    ended or "starts, but ignores invalid settings:",
                    *(refused or last_words(output, lines)),
                ]
            )
        )


def _account(user: str, group: str) -> dict[str, Any]:
    """Return the Popen arguments that run a process as this user and group."""
    if not user:
        return {}
    try:
        entry = pwd.getpwnam(user)
        gid = grp.getgrnam(group).gr_gid if group else entry.pw_gid
    except KeyError as error:
        raise TrialFailed(f"cannot run: {error}") from error
    return {"user": entry.pw_uid, "group": gid, "extra_groups": os.getgrouplist(user, gid)}


def _prepare(
    directory: str, certs_dir: str | None, drives: Sequence[int], account: Mapping[str, Any]
) -> socket.socket:
    """Create the test server's directories.

    Returns the sd_notify socket on which the server reports that it is ready.
    """
    made = [directory, *(f"{directory}/pool{pool}" for pool in range(1, len(drives) + 1))]
    made += [
        f"{directory}/pool{pool}/drive{number}"
        for pool, count in enumerate(drives, start=1)
        for number in range(1, count + 1)
    ]
    made += [] if certs_dir else [f"{directory}/certs"]
    for path in made[1:]:
        os.mkdir(path, 0o700)
    notified = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
    notified.bind(f"{directory}/notify")
    notified.settimeout(0.2)
    for path in [*made, f"{directory}/notify"] if account else []:
        os.chown(path, account["user"], account["group"])
    return notified


def _command(binary: str, certs_dir: str, timeout: float) -> list[str]:
    """Return the server's command, wrapped in `timeout` so it ends even if this process dies."""
    with contextlib.ExitStack() as probes:
        ports = [
            probes.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
            for _use in ("api", "console")
        ]
    return [
        "timeout",
        "--signal=KILL",
        f"{timeout + 30:.0f}",
        binary,
        "server",
        "--address",
        f"127.0.0.1:{ports[0]}",
        "--console-address",
        f"127.0.0.1:{ports[1]}",
        "--certs-dir",
        certs_dir,
    ]


def _wait(process: subprocess.Popen[bytes], notified: socket.socket, timeout: float) -> str:
    """Wait until the server is ready and stable. Return "", or a description of its failure."""
    deadline = time.monotonic() + timeout
    ready = False
    while process.poll() is None:
        with contextlib.suppress(socket.timeout):
            if b"READY=1" in notified.recv(4096).split(b"\n"):
                ready, deadline = True, time.monotonic() + SETTLED
        if time.monotonic() > deadline:
            return "" if ready else f"is not ready within {timeout:.0f} s:"
    return f"exits with status {process.returncode}:"
