# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of verify.yml: health probes, the cluster's server info, and an S3 round trip.

Each check is a dict `{name, status, ok, detail}`, and the order is fixed. `detail` says what was
found and, for a failed check, what to do.
"""

from __future__ import annotations

import contextlib
import io
import os
import re
import time
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from .._api.client import Client, Connection
from .._api.errors import Rejected
from .._api.transport import pools
from .._resources.iam import reaching_further
from .._resources.strict import CLOSED, read_more_strictly
from . import losses, protection, slow_parts
from .cluster_info import erasure_sets

try:
    import minio
    import urllib3
except ImportError:
    pass  # A missing library is reported to the user by the API client.

LABELS = {"ok": "ok", "warning": "WARN", "failed": "FAILED"}
# The share of free space below which a drive's failed repairs are put down to that.
FULL_BELOW = 0.02
FULL = (
    "the cluster is full (XMinioStorageFull); delete objects, or add a pool with expand.yml: see "
    "docs/emergencies.md#the-cluster-is-full"
)


@dataclass(frozen=True)
class Expected:
    """The expected state of the cluster, from the inventory.

    `nodes` are host names. `drives` is the total number of drives in the cluster.
    """

    nodes: list[str]
    drives: int
    write_quorum: int
    release: str
    certificate_days: int


def check(name: str, problems: list[str], detail: str, warns: bool = False) -> dict[str, Any]:
    return {
        "name": name,
        "status": "failed" if problems else "warning" if warns else "ok",
        "ok": not problems,
        "detail": "; ".join(problems) or detail,
    }


def _fault(seen: Mapping[str, Any] | None) -> str:
    if not seen or seen.get("unreachable"):
        reason = str((seen or {}).get("msg", "")).strip().rpartition("ssh: ")[2]
        return "not reached" + f" ({' '.join(reason.split())})" * bool(reason)
    if "status" not in seen:
        return f"the check failed: {seen.get('msg')}"
    return seen["error"] or f"status {seen['status']}"


def check_probes(
    expected: Expected, probes: dict[str, dict[str, Any] | None]
) -> list[dict[str, Any]]:
    """Check each host's health probe, write quorum and certificate expiry.

    A probe that is None is treated like Ansible's result for an unreachable host.
    """
    sick = [
        f"{host}: {_fault(seen)}" for host, seen in probes.items() if not (seen or {}).get("ok")
    ]
    quorums = sorted(
        {seen["write_quorum"] for seen in probes.values() if seen and "write_quorum" in seen}
    )
    wrong = []
    # With --limit, the run may have only load balancers.
    if quorums != [expected.write_quorum] and (quorums or set(probes) & set(expected.nodes)):
        wrong.append(
            f"the nodes report {quorums} as write quorum, but the topology needs "
            f"{expected.write_quorum}"
        )
    lives = {
        host: seen["certificate"]["days_left"]
        for host, seen in probes.items()
        if seen and seen.get("certificate")
    }
    ending = [
        f"{host}: {days} days left, renew it (minio_tls_renew_before_days)"
        for host, days in lives.items()
        if days < expected.certificate_days
    ]
    return [
        check("health", sick, f"{', '.join(probes)} answer 200"),
        check(
            "write quorum", wrong, f"{expected.write_quorum} drives per erasure set, on every node"
        ),
        check(
            "certificates",
            ending,
            f"{min(lives.values())} days left or more" if lives else "TLS is off",
        ),
    ]


def check_write_quorum(expected: Expected, info: Mapping[str, Any]) -> dict[str, Any]:
    """Check the write quorum without probes. Like MinIO's health check, use the largest one."""
    sets = erasure_sets([], info.get("backend") or {})
    found = max((item["write_quorum"] for item in sets), default=0)
    wrong = f"the cluster's write quorum is {found}, but write_quorum is {expected.write_quorum}"
    return check(
        "write quorum",
        [] if found == expected.write_quorum else [wrong],
        f"{found} drives per erasure set",
    )


def _damage(nodes: Mapping[str, Mapping[str, Any] | None]) -> dict[str, Mapping[str, Any]]:
    return {host: (seen or {}).get("damage") or {} for host, seen in nodes.items()}


def first(names: list[str], most: int = 10) -> str:
    return ", ".join(names[:most]) + (f" and {len(names) - most} more" if names[most:] else "")


def _failure(item: Mapping[str, Any], full: Collection[str]) -> str:
    name, drives = f"{item['bucket']}/{item['object']}", " and ".join(item["drives"])
    if item["lost"] and item["bucket"] == ".minio.sys":
        return f"{name} (too few drives have it: see the check 'settings')"
    if item["lost"] and not item["reason"].startswith("upload"):
        version = re.search(r"version ([0-9a-f-]{36}|null)", item["reason"])
        return losses.unreadable(name, version[1] if version else "")
    if item["lost"] or not drives:
        return f"{name} ({item['reason']})"
    if any(drive in full for drive in item["drives"]):
        return (
            f"{name} on {drives} (the drive is full: delete objects, or move some to a pool with "
            "room with rebalance.yml; the server retries by itself)"
        )
    return (
        f"{name} on {drives} ({item['reason']}: correct the file's owner, or run "
        "replace_drive.yml; the server retries by itself)"
    )


def _failures(items: list[Mapping[str, Any]] | None, full: Collection[str]) -> str:
    if not items:
        return ", run heal.yml to list them"
    return ": " + first([_failure(item, full) for item in items])


def check_damage(nodes: Mapping[str, Mapping[str, Any] | None]) -> list[dict[str, Any]]:
    """Check for lost settings, and warn of data on the drives that MinIO does not serve."""
    damage = _damage(nodes)
    told = [d["lost_settings"] for d in damage.values() if d.get("lost_settings") is not None]
    lost = sorted({item["file"] for items in told for item in items})
    problem = (
        f"no drive has a usable copy of {first(lost)}. If a drive that was removed still works, "
        "put it back. Otherwise run heal.yml -e minio_heal_reset_settings=true, then configure.yml "
        "(docs/troubleshooting.md#settings-are-lost)"
    )
    problems = [problem] if lost else []
    unreadable = {name for d in damage.values() for name in d.get("unreadable_accounts") or ()}
    if others := sorted(unreadable.difference(lost)):
        problems.append(
            f"MinIO cannot read {first(others)}. It denies the affected requests, and backups "
            "lack the file. Create it again, or run configure.yml "
            "(docs/troubleshooting.md#an-account-or-policy-cannot-be-read)"
        )
    warnings = []
    if stray := [f"{host}:{path}" for host, d in damage.items() for path in d.get("stray", ())]:
        warnings.append(
            f"WARNING: no bucket owns {first(stray)}. If other hosts run from old snapshots, "
            "bring their current drives back and run heal.yml. Otherwise `mv` it off the drive"
        )
    if aside := [f"{d['set_aside']} on {host}" for host, d in damage.items() if d.get("set_aside")]:
        warnings.append(
            f"WARNING: versions that too few drives have are set aside: {first(aside)}. "
            "`journalctl -u minio | grep 'set aside'` names them. If hosts run from old snapshots, "
            "bring their current drives back within minio_server_set_aside_days and run heal.yml"
        )
    return [
        check("settings", problems, "none is lost" if told else "not reported"),
        check("stray data", [], "; ".join(warnings) or "none found", warns=bool(warnings)),
    ]


def _offline(info: Mapping[str, Any] | None) -> list[str]:
    servers = (info or {}).get("servers") or []
    return [one["endpoint"].rsplit(":", 1)[0] for one in servers if one.get("state") == "offline"]


def check_redundancy(
    nodes: Mapping[str, Mapping[str, Any] | None], info: Mapping[str, Any] | None = None
) -> dict[str, Any]:
    """Check that no node has pending repairs. `nodes` has the redundancy_info result by host."""
    full = [
        drive["endpoint"]
        for server in (info or {}).get("servers") or []
        for drive in server.get("drives") or []
        if drive.get("availspace", 0) < FULL_BELOW * drive.get("totalspace", 0)
    ]
    known = {
        host: seen["redundancy"] for host, seen in nodes.items() if seen and "redundancy" in seen
    }
    problems = [f"{host}: {seen['text']}" for host, seen in known.items() if seen["pending"]]
    problems += [
        f"{host}: {seen['failed']} objects cannot be repaired"
        + _failures(_damage(nodes)[host].get("failures"), full)
        for host, seen in known.items()
        if seen["failed"]
    ]
    for host, damage in _damage(nodes).items():
        problems += losses.not_rebuilt(host, damage.get("lost_versions"))
        # The checks `health` and `nodes` report a node that is down.
        if (unanswered := damage.get("unanswered")) and host not in _offline(info):
            problems.append(
                f"{host} did not say whether data is lost ({first(unanswered)}). Run verify.yml "
                "again; if it still fails, read `journalctl -u minio` on that host"
            )
    untracked = [host for host in nodes if known.get(host, {}).get("source", "none") == "none"]
    return check(
        "redundancy",
        problems,
        f"not tracked on {', '.join(untracked)}" if untracked else "no repair is pending",
    )


def check_info(expected: Expected, info: dict[str, Any]) -> list[dict[str, Any]]:
    """Check in the server info that all nodes and drives are online and run the right release."""
    servers = {server["endpoint"].rsplit(":", 1)[0]: server for server in info.get("servers", [])}
    if len(servers) == len(expected.nodes) == 1:
        # A single-node MinIO names itself after the request's Host header, so use the node's name
        # from the inventory instead.
        servers = dict(zip(expected.nodes, servers.values()))
    absent = [
        f"{node} is {servers[node]['state'] if node in servers else 'unknown to the cluster'}"
        for node in expected.nodes
        if servers.get(node, {}).get("state") != "online"
    ]
    drives = [drive for server in servers.values() for drive in server.get("drives") or []]
    broken = [
        f"{drive.get('endpoint')} is "
        f"{drive.get('state')}{' and healing' if drive.get('healing') else ''}"
        for drive in drives
        if drive.get("state") != "ok" or drive.get("healing")
    ]
    if absent:
        absent.append("after stop.yml, run start.yml; else see docs/emergencies.md#a-host-is-dead")
    elif any(drive.get("state") != "ok" for drive in drives):
        broken.append("see docs/emergencies.md#a-drive-is-dead")
    if len(drives) != expected.drives:
        broken.append(f"{len(drives)} drives seen, {expected.drives} expected")
    stamps = {
        node: "RELEASE."
        + server.get("version", "").replace(":", "-")
        # Our patched builds have a release name that ends in .oracle1.HASH. The server reports that
        # suffix only in its commit id, so copy it from there.
        + "".join(str(server.get("commitID")).partition(".")[1:])
        for node, server in servers.items()
        if server.get("state") == "online"
    }
    other = [
        f"{node} runs {stamp}, {expected.release} expected"
        for node, stamp in stamps.items()
        if stamp != expected.release
    ]
    return [
        check("nodes", absent, f"{len(expected.nodes)} of {len(expected.nodes)} online"),
        check("drives", broken, f"{expected.drives} of {expected.drives} ok"),
        check("release", other, expected.release),
    ]


def check_protection(
    expected: Expected,
    info: Mapping[str, Any],
    probes: Mapping[str, Mapping[str, Any] | None],
    parity: int | None,
    drained: list[str],
) -> list[dict[str, Any]]:
    """Check for faults that weaken fault tolerance: broken links, wrong parity, a duplicate VIP.

    Nodes that are still drained are reported too.
    """
    seen = {host: probe for host, probe in probes.items() if probe}
    checks = [
        check(
            "network",
            protection.cut_off(info, seen)
            + protection.links(info)
            + protection.names(seen, expected.nodes),
            "the nodes that are online resolve and reach each other",
        )
    ]
    if parity is not None:
        checks.append(check("parity", protection.parity(info, parity), f"EC:{parity}"))
    if any("load_balancer" in probe for probe in seen.values()):
        holders = [f"{host} holds the VIP" for host, probe in seen.items() if "vip_rivals" in probe]
        checks.append(
            check(
                "load balancers",
                protection.vip(seen) + protection.drained(seen, drained),
                "; ".join([f"{', '.join(drained) or 'no node'} drained", *holders]),
            )
        )
    return checks


def check_speed(info: Mapping[str, Any], probes: Mapping[str, Any]) -> dict[str, Any]:
    """Warn of slow parts. It never fails: one sample on a busy host must not stop a playbook."""
    warnings = [f"WARNING: {part}" for part in slow_parts.find(info, probes)]
    return check(
        "speed", [], "; ".join(warnings) or slow_parts.compared(info, probes), warns=bool(warnings)
    )


def check_accounts(client: Client, release: str = "", runs: bool = True) -> dict[str, Any]:
    """Report accounts whose real permissions differ from their policies. This check never fails.

    For an unpatched release, list the accounts that can delete objects in other accounts' buckets.
    For a patched release that is not running yet, list the policies that will lose permissions.
    """
    if ".oracle1." in release:
        documents = client.admin("GET", "list-canned-policies", attempt="list the policies").json()
        less = [] if runs else read_more_strictly(documents or {}, CLOSED)
        return check(
            "accounts",
            [],
            "; ".join(less)
            or "the servers keep every account within the permissions of its policies",
        )
    beyond = reaching_further(client)
    return check(
        "accounts",
        [],
        f"{', '.join(beyond)} can delete objects in other accounts' buckets (vulnerability "
        "SN-2026-020); manage their policies with the manifest, which adds Deny statements against "
        "this"
        if beyond
        else "no account can delete objects in other accounts' buckets",
    )


def round_trip(client: Client, bucket: str, size: int = 6 * 2**20) -> dict[str, Any]:
    """Upload an object of `size` bytes in two parts, read it back, compare and delete it."""
    problems = []
    connection = client.connection
    with contextlib.suppress(Rejected):
        # Send one request so that the client learns the server's region. An error response names
        # the region too, so the bucket need not exist.
        client.s3("GET", bucket, {"max-keys": "0"}, attempt="look at the bucket")
    for endpoint in connection.endpoint:
        try:
            found = _round_trip(_minio(connection, endpoint, client.region), bucket, size)
        except (minio.error.MinioException, urllib3.exceptions.HTTPError) as error:
            full = getattr(error, "code", "") == "XMinioStorageFull"
            found = [FULL if full else f"{type(error).__name__}: {error}"]
        problems += [f"{endpoint}: {problem}" for problem in found]
    through = " and ".join(connection.endpoint)
    return check(
        "S3 round trip",
        problems,
        f"{size >> 20} MiB in two parts through {through}: written, read back equal, deleted",
    )


def _minio(connection: Connection, endpoint: str, region: str) -> Any:
    parts = urlsplit(endpoint)
    trust: dict[str, Any] = {}
    if parts.scheme == "https":
        trust["cert_reqs"] = "CERT_REQUIRED" if connection.validate_certs else "CERT_NONE"
        if connection.ca_path and connection.validate_certs:
            option = "ca_cert_dir" if os.path.isdir(connection.ca_path) else "ca_certs"
            trust[option] = connection.ca_path
    # Allow at least 120 s, because the test upload takes longer than the admin requests for which
    # the connection's timeout is meant.
    seconds = max(120, connection.timeout)
    timeout = urllib3.Timeout(connect=10, read=seconds)
    pool = urllib3.PoolManager(timeout=timeout, retries=False, **trust)
    pool.pool_classes_by_scheme = pools(connection.proxy_command, seconds)
    return minio.Minio(
        parts.netloc,
        connection.access_key,
        connection.secret_key,
        connection.session_token,
        secure=parts.scheme == "https",
        region=region,
        http_client=pool,
    )


def _round_trip(client: Any, bucket: str, size: int) -> list[str]:
    body, name = os.urandom(size), f"verify-{os.urandom(8).hex()}"
    made = not client.bucket_exists(bucket)
    if made:
        client.make_bucket(bucket)
    try:
        written = client.put_object(bucket, name, io.BytesIO(body), size, part_size=5 * 2**20)
        answer = client.get_object(bucket, name)
        try:
            same = answer.read() == body
        finally:
            answer.close()
            answer.release_conn()
        client.remove_object(bucket, name, version_id=written.version_id)
        gone = not any(client.list_objects(bucket, prefix=name))
    finally:
        if made:
            _remove(client, bucket)
    problems = []
    if not same:
        problems.append("the object read back differs from the one written")
    if not gone:
        problems.append("the deleted object is still listed")
    return problems


def _remove(client: Any, bucket: str) -> None:
    """Remove the bucket with all object versions.

    With site replication, the bucket is not empty until all sites have deleted the versions. A site
    may be down, so give up after 10 seconds and leave the bucket in place.
    """
    deadline = time.monotonic() + 10
    while time.monotonic() < deadline:
        for item in client.list_objects(bucket, recursive=True, include_version=True):
            client.remove_object(bucket, item.object_name, version_id=item.version_id)
        try:
            client.remove_bucket(bucket)
            return
        except minio.error.S3Error as error:
            if error.code != "BucketNotEmpty":
                raise
        time.sleep(0.5)


def table(checks: list[dict[str, Any]]) -> list[str]:
    """Format the results of the checks as aligned text lines: status, name, detail."""
    width = max(len(item["name"]) for item in checks)
    return [
        f"{LABELS[item['status']]:<6}  {item['name']:<{width}}  {item['detail']}" for item in checks
    ]
