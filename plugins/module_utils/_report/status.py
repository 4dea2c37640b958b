# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen of status.yml: one row for each subject, and the health in a word. No I/O.

`info` is the result of cluster_info. A part of it that could not be read is in `errors` instead.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from textwrap import shorten
from typing import Any, NamedTuple

from .._common.basics import size
from .._operations import backlog, verify_services
from .._operations.cluster_info import PAUSED, space
from .._operations.heal import drive_name
from .._operations.verify import first
from . import charts, page, panels

Facts = Mapping[str, Any]

# The states of a row, worst first. ABSENT is for what the user has not set up, or is too new.
CRITICAL, UNKNOWN, WARNING, OK, ABSENT = STATES = ("CRITICAL", "UNKNOWN", "WARNING", "ok", "-")
OF_COLOUR = {"bad": CRITICAL, "warn": WARNING, "good": OK}
# The number of names in a row, of rows of alerts, and of characters in a text from elsewhere.
MOST, ALERTS, WIDTH = 3, 4, 130
# The defaults of the alerts MinioBackupTooOld and MinioCertificateExpiry.
BACKUP_HOURS, CERTIFICATE_DAYS = 26, (7, 30)


class Row(NamedTuple):
    state: str
    subject: str
    text: str


@dataclass(frozen=True)
class Cluster:
    """`probes` are the results of endpoint_info, by host."""

    name: str
    nodes: Sequence[str]
    probes: Mapping[str, Facts]
    info: Facts
    errors: Mapping[str, str]
    now: float

    def tracked(self) -> dict[str, Facts]:
        found = {host: seen.get("redundancy", {}) for host, seen in self.probes.items()}
        return {host: one for host, one in found.items() if one.get("source", "none") != "none"}


def screen(cluster: Cluster, measured: page.Measured | None) -> list[str]:
    """`measured` is None if the inventory has no Prometheus."""
    if "cluster" in cluster.errors:
        rows = [_without_api(cluster)]
    else:
        rows = [_nodes(cluster), _drives(cluster.info)]
        for part, subject, describe in (
            ("pools", "space", _space),
            ("usage", "buckets", _buckets),
            ("healing", "healing", _healing),
            ("replication", "replication", _replication),
            ("tiers", "tiers", _tiers),
        ):
            error = cluster.errors.get(part)
            rows += [Row(UNKNOWN, subject, error)] if error else describe(cluster.info)
            rows += [_forecast(measured)] if part == "pools" else []
    rows += [_repairs(cluster), _backup(cluster), _certificates(cluster.probes)]
    rows += [*_hosts(cluster), *_alerts(measured)]
    health = min((row.state for row in rows), key=STATES.index)
    return [
        f"Cluster {cluster.name}: {health.upper()}",
        *(f"{row.state:<8}  {row.subject:<12}  {row.text}" for row in rows),
    ]


def failure(cluster: Cluster) -> str:
    """Return why status.yml fails, or ""."""
    repairs = cluster.tracked().values()
    if "cluster" in cluster.errors:
        return f"{cluster.errors['cluster']}\nNext: to find the cause, run verify.yml"
    if any(one["failed"] for one in repairs):
        return "Some objects cannot be repaired.\nNext: to list them, run heal.yml"
    if any(one["pending"] for one in repairs):
        return (
            "Objects have reduced redundancy until the repairs end, which needs all nodes and "
            "drives.\nNext: if they make no progress, run verify.yml"
        )
    return ""


def _count(number: int, noun: str) -> str:
    return f"{number:,} {noun}{'s' * (number != 1)}"


def _age(seconds: float) -> str:
    return charts.number(max(round(seconds), 1), "s")


def _without_api(cluster: Cluster) -> Row:
    asked = [node for node in cluster.nodes if "status" in cluster.probes.get(node, {})]
    serving = [node for node in asked if cluster.probes[node]["ok"]]
    text = f"{len(serving)} of {len(cluster.nodes)} serve requests; MinIO's API cannot be used"
    return Row(CRITICAL if asked and not serving else UNKNOWN, "nodes", text)


def _margin(info: Facts) -> int:
    return int(min((one["online"] - one["write_quorum"] for one in info["sets"]), default=0))


def _nodes(cluster: Cluster) -> Row:
    servers = cluster.info["servers"]
    away = [one["endpoint"].rsplit(":", 1)[0] for one in servers if one["state"] != "online"]
    text = f"{len(servers) - len(away)} of {len(servers)} online"
    if not away:
        return Row(OK, "nodes", text)
    state = WARNING if _margin(cluster.info) > 0 else CRITICAL
    return Row(state, "nodes", f"{text}; offline: {first(away, MOST)}")


def _drives(info: Facts) -> Row:
    total, margin = sum(one["drives"] for one in info["sets"]), _margin(info)
    away = [drive_name(one["endpoint"]) for one in info["drives"] if one["state"] != "ok"]
    text = f"{info['drives_online']} of {total} online, EC:{info['backend']['standard_parity']}"
    text += f"; offline: {first(away, MOST)}" * bool(away)
    if margin > 0:
        text += f"; writes survive {_count(margin, 'more failure')}"
    else:
        text += "; no write quorum" if margin else "; the next failure stops writes"
    is_whole = info["drives_online"] == total
    return Row(OK if is_whole else WARNING if margin > 0 else CRITICAL, "drives", text)


def _space(info: Facts) -> list[Row]:
    pools = info["pools"] or [{"index": 0, "state": "serving"}]
    spaces = [space(info, pool["index"]) for pool in pools if pool["state"] == "serving"]
    total, free = (sum(one[part] for one in spaces) for part in (0, 1))
    if not total:
        return [Row(UNKNOWN, "space", "no drive reports its size")]
    share = 1 - free / total
    text = f"{size(total - free)} used, {size(free)} free ({100 * share:.0f} % full)"
    # An offline drive does not tell its size, and it may be the smallest or the fullest.
    if info["drives_online"] < sum(one["drives"] for one in info["sets"]):
        text += ", estimated from the online drives"
    if closed := [str(pool["index"] + 1) for pool in pools if pool["state"] != "serving"]:
        text += f", without pool {', '.join(closed)}, which takes no new objects"
    return [Row(OF_COLOUR[page.severity(panels.FULL, share)], "space", text)]


def _forecast(measured: page.Measured | None) -> Row:
    if not measured:
        return Row(ABSENT, "forecast", "needs Prometheus")
    days = [value for _labels, value in measured.now(f"min({panels.FORECAST})")]
    if measured.silent:
        return Row(UNKNOWN, "forecast", "Prometheus does not answer")
    if not days:
        return Row(ABSENT, "forecast", "needs an hour of metrics")
    text = "not growing" if days[0] >= panels.NEVER else f"full in {_count(int(days[0]), 'day')}"
    state = OF_COLOUR[page.severity(panels.DAYS_LEFT, days[0])]
    return Row(state, "forecast", f"{text}, by the last six hours")


def _buckets(info: Facts) -> list[Row]:
    usage = info["bucket_usage"]
    if not usage["updated"]:
        return [Row(ABSENT, "buckets", "MinIO's scanner has not counted them yet")]
    buckets = sorted(usage["buckets"], key=lambda one: -one["size"])
    objects = sum(one["objects"] for one in buckets)
    counted = re.sub(r"T(\d\d:\d\d)[\d:.]*", r" \1 ", usage["updated"]).replace("Z", "UTC")
    rows = [Row(OK, "buckets", f"{len(buckets):,} with {_count(objects, 'object')} at {counted}")]
    largest = [f"{one['bucket']} {size(one['size'])}" for one in buckets[:MOST] if one["size"]]
    return rows + [Row(OK, "largest", ", ".join(largest))] * bool(largest)


def _healing(info: Facts) -> list[Row]:
    drives = [
        f"{drive_name(one['endpoint'])} {one['percent']} %"
        for one in info["healing"]["drives"]
        if not one["finished"]
    ]
    return [Row(WARNING, "healing", first(drives, MOST))] * bool(drives)


def _replication(info: Facts) -> list[Row]:
    found = info["replication"]
    sites = [site for site in found["sites"] if not site["self"]]
    bare = sorted(found["unprotected"])
    waiting = sorted((one for one in found["backlog"] if one["versions"]), key=lambda x: -x["age"])
    lacking = f"{_count(len(bare), 'bucket')} without a complete copy: {first(bare, MOST)}"
    if not sites and not found["replicated"]:
        return [Row(ABSENT, "replication", "; ".join(["not set up", *[lacking] * bool(bare)]))]
    parts = [
        (UNKNOWN, f"site {one['name']} has not reported")
        if one["online"] is None
        else (WARNING, f"site {one['name']} is offline")
        for one in sites
        if not one["online"]
    ]
    if any(found["differences"].values()):
        parts.append((WARNING, "the sites' buckets, users or policies differ"))
    if waiting:
        text = (
            f"{_count(sum(one['versions'] for one in waiting), 'version')} waiting, the oldest in "
            f"{waiting[0]['bucket']} for {_age(waiting[0]['age'])}"
        )
        parts.append((WARNING if waiting[0]["age"] > backlog.LATE else OK, text))
    elif found["backlog"] or not found["replicated"]:
        parts.append((OK, "nothing waits"))
    else:
        parts.append((UNKNOWN, "the backlog is not counted"))
    if paused := [name for name in bare if found["unprotected"][name] == PAUSED]:
        parts.append((WARNING, f"paused for {first(paused, MOST)}"))
    parts += [(OK, lacking)] * bool(bare)
    states, texts = zip(*parts)
    return [Row(min(states, key=STATES.index), "replication", "; ".join(texts))]


def _tiers(info: Facts) -> list[Row]:
    tiers = [f"{tier['name']} holds {size(tier['size'])}" for tier in info["tiers"]]
    return [Row(ABSENT, "tiers", first(tiers, MOST))] * bool(tiers)


def _repairs(cluster: Cluster) -> Row:
    tracked = cluster.tracked()
    due = {host: one for host, one in tracked.items() if one["pending"]}
    if failed := sum(one["failed"] for one in tracked.values()):
        return Row(CRITICAL, "repairs", f"{_count(failed, 'object')} cannot be repaired")
    # minio-healer cannot count the repairs.
    if told := [f"{host}: {one['text']}" for host, one in due.items() if one["source"] == "healer"]:
        return Row(WARNING, "repairs", told[0])
    if due:
        age = cluster.now - min(one["since"] or cluster.now for one in due.values())
        text = f"{sum(one['pending'] for one in due.values()):,} pending on {first([*due], MOST)}"
        return Row(WARNING, "repairs", f"{text}, the oldest for {_age(age)}")
    if others := [node for node in cluster.nodes if node not in tracked]:
        return Row(UNKNOWN, "repairs", f"not tracked or not reported on {first(others, MOST)}")
    return Row(OK, "repairs", "none pending")


def _backup(cluster: Cluster) -> Row:
    states = {host: seen["services"] for host, seen in cluster.probes.items() if "services" in seen}
    timers = [host for host, state in states.items() if not state["backup_timer"]]
    named = timers or [state["backup_host"] for state in states.values() if state["backup_host"]]
    if not named and all(states.get(node, {}).get("backup") for node in cluster.nodes):
        return Row(ABSENT, "backup", "none is scheduled")
    if not named or not states.get(host := named[0], {}).get("backup"):
        return Row(UNKNOWN, "backup", f"{named[0] if named else 'a node'} does not answer")
    last = states[host]["backup"]
    age = cluster.now - last["created"]
    text = f"{_age(age)} ago on {host}" if last["created"] else f"none yet on {host}"
    if last["failed"]:
        return Row(CRITICAL, "backup", f"{text}; the last attempt failed")
    return Row(OK if age <= BACKUP_HOURS * 3600 else WARNING, "backup", text)


def _certificates(probes: Mapping[str, Facts]) -> Row:
    days = page.days_until_expiry(probes)
    public = {host: seen["acme"] for host, seen in probes.items() if "acme" in seen}
    if lacking := [host for host, state in public.items() if state["faults"]]:
        return Row(CRITICAL, "certificates", f"no valid public one on {first(lacking, MOST)}")
    # A public certificate may be valid for only a few days.
    late = {f"{host} (public)": one["days_left"] for host, one in public.items() if one["overdue"]}
    soon = late | {host: left for host, left in days.items() if left < CERTIFICATE_DAYS[1]}
    if soon:
        names = [
            f"{host} in {_count(int(soon[host]), 'day')}"
            for host in sorted(soon, key=soon.__getitem__)
        ]
        state = CRITICAL if min(soon.values()) < CERTIFICATE_DAYS[0] else WARNING
        return Row(state, "certificates", f"expire soon: {first(names, MOST)}")
    if unread := [host for host, seen in probes.items() if host not in days and not seen.get("ok")]:
        return Row(UNKNOWN, "certificates", f"not read on {first(unread, MOST)}")
    if not days:
        return Row(ABSENT, "certificates", "TLS is off")
    return Row(OK, "certificates", f"{_count(int(min(days.values())), 'day')} left or more")


def _hosts(cluster: Cluster) -> list[Row]:
    """Hosts and services have a row only if something is wrong with them."""
    away = [host for host, seen in cluster.probes.items() if "status" not in seen]
    rows = [Row(WARNING, "hosts", f"unreachable: {first(away, MOST)}")] * bool(away)
    faults = [one for one in verify_services.check_services(cluster.probes) if not one["ok"]]
    return rows + [Row(WARNING, "services", shorten(one["detail"], WIDTH)) for one in faults]


def _alerts(measured: page.Measured | None) -> list[Row]:
    if not measured:
        return [Row(ABSENT, "alerts", "need Prometheus")]
    firing: dict[tuple[str, str], list[str]] = {}
    for severity, name, where in page.firing(measured):
        state = CRITICAL if severity in page.URGENT else WARNING
        firing.setdefault((state, name), []).extend([where] * bool(where))
    if not firing:
        if measured.now("up@all"):
            return [Row(OK, "alerts", "none firing")]
        return [Row(UNKNOWN, "alerts", measured.silent or "Prometheus has no data of this cluster")]
    found = sorted(firing)
    rows = [
        Row(state, "alert", name + f": {first(where, MOST)}" * bool(where))
        for state, name in found[:ALERTS]
        for where in [list(dict.fromkeys(firing[state, name]))]
    ]
    if rest := found[ALERTS:]:
        rows.append(Row(rest[0][0], "alerts", first([name for _state, name in rest], MOST)))
    return rows
