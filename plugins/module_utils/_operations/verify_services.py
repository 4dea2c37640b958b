# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of verify.yml for the services around MinIO: units, public certificates, Prometheus.

They evaluate results of the module endpoint_info, by host. No I/O.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from .verify import check, first

Results = Mapping[str, Any]


def _check(name: str, problems: list[str], warnings: list[str], detail: str) -> dict[str, Any]:
    return check(
        name,
        problems,
        "; ".join([detail, *(f"WARNING: {one}" for one in warnings)]),
        warns=bool(warnings),
    )


def check_services(probes: Results) -> list[dict[str, Any]]:
    """Check that each host runs the collection's services, and the backup host its timer."""
    states = {
        host: seen["services"] for host, seen in probes.items() if seen and "services" in seen
    }
    if not states:
        return []
    faults = [
        f"{unit} is {fault} on {host}"
        for host, state in states.items()
        for unit, fault in state["faults"].items()
    ]
    named = sorted({state["backup_host"] for state in states.values()} - {""})
    timers = [host for host, state in states.items() if not state["backup_timer"]]
    if not timers:
        faults += [
            f"the backup timer is {states[host]['backup_timer']} on {host}"
            for host in named
            if host in states
        ]
    detail = f"those besides MinIO run on {first(list(states))}"
    if timers or named:
        detail += f"; backups are scheduled on {', '.join(timers or named)}"
    return [check("services", [f"{first(faults)}; run site.yml"] if faults else [], detail)]


def check_boot(probes: Results) -> list[dict[str, Any]]:
    """Check that each mounted drive would be mounted again at the next boot."""
    states = {
        host: seen["boot_faults"] for host, seen in probes.items() if "boot_faults" in (seen or {})
    }
    problems = [
        f"{host}:{path} would not be mounted: {fault}"
        for host, faults in states.items()
        for path, fault in faults.items()
    ]
    detail = f"the drives of {first(list(states))} would be mounted"
    return [check("next boot", problems, detail)] if states else []


def check_failover(probes: Results) -> list[dict[str, Any]]:
    """Check that each load balancer could take the VIP."""
    states = {
        host: seen["vip_fault"] for host, seen in probes.items() if "vip_fault" in (seen or {})
    }
    problems = [f"{host} could not take the VIP: {why}" for host, why in states.items() if why]
    if problems:
        problems.append("see docs/alerts.md#miniovipnotready")
    detail = f"{first(list(states))} can hold the VIP"
    return [check("VIP failover", problems, detail)] if states else []


def check_public_names(probes: Results, certificate_days: int) -> list[dict[str, Any]]:
    """Check that each load balancer serves a valid public certificate for each public name."""
    states = {host: seen["acme"] for host, seen in probes.items() if seen and "acme" in seen}
    if not states:
        return []
    problems: list[str] = []
    warnings: list[str] = []
    for host, state in states.items():
        error = state["order_error"].rstrip(".")
        refusal = f" (the last order failed: {error})" if error else ""
        if state["faults"]:
            lacking, why = ", ".join(state["faults"]), sorted(set(state["faults"].values()))
            problems.append(
                f"{host} has no valid public certificate for {lacking}: {', '.join(why)}{refusal}"
            )
        elif state["overdue"] or error:
            # A certificate of a few days is healthy with fewer than certificate_days.
            is_urgent = state["overdue"] and state["days_left"] < certificate_days
            (problems if is_urgent else warnings).append(
                f"{host} has not renewed its public certificate, which has "
                f"{state['days_left']} days left{refusal}"
            )
        warnings += [
            f"{host} does not trust its public certificate ({reason}), and clients may not either"
            for reason in sorted(set(state["untrusted"].values()))
        ]
    if problems:
        problems.append("correct the cause, and run site.yml (docs/tls.md#lets-encrypt)")
    names = dict.fromkeys(name for state in states.values() for name in state["names"])
    days = min(state.get("days_left", 0) for state in states.values())
    detail = f"{', '.join(names)} on {', '.join(states)}: {days} days left or more"
    return [_check("public names", problems, warnings, detail)]


def check_targets(monitors: Results, silent: Collection[str] = ()) -> list[dict[str, Any]]:
    """Check that each Prometheus scrapes all hosts, and that the last scrapes succeeded.

    The check `health` has the cause for the `silent` hosts, so their targets are only named.
    """
    if not monitors:
        return []
    problems, warnings, counts = [], [], []
    for host, seen in monitors.items():
        state = (seen or {}).get("prometheus")
        if not state:
            problems.append(f"{host}: not reached")
        elif state["error"]:
            problems.append(
                f"Prometheus on {host} cannot be queried ({state['error']}); run monitoring.yml"
            )
        else:
            targets = state["targets"]
            up = sum(target["health"] == "up" for target in targets)
            counts.append(f"{up} of {len(targets)} targets up on {host}")
            down = [one for one in targets if one["health"] == "down" and one["required"]]
            if away := sorted({one["host"] for one in down}.intersection(silent)):
                problems.append(f"{host} cannot scrape {first(away)}")
            problems += _down(host, [one for one in down if one["host"] not in away], required=True)
            warnings += _down(host, targets, required=False)
            if state["missing"]:
                problems.append(
                    f"{host} does not scrape {first(state['missing'])}; run monitoring.yml"
                )
            if waiting := [_name(one) for one in targets if one["health"] == "unknown"]:
                warnings.append(f"{host} has not scraped {first(waiting)} yet")
    return [_check("monitoring", problems, warnings, ", ".join(counts))]


def _name(target: Mapping[str, Any]) -> str:
    return f"job {target['job']} on {target['host']}"


def _down(host: str, targets: list[Mapping[str, Any]], required: bool) -> list[str]:
    down = [
        f"{_name(target)} ({target['error']})"
        for target in targets
        if target["health"] == "down" and target["required"] is required
    ]
    remedy = "; run monitoring.yml, and see docs/firewall.md if that does not help" * required
    return [f"{host} cannot scrape {first(down)}{remedy}"] if down else []


def tolerate(checks: list[dict[str, Any]], names: Collection[str]) -> list[dict[str, Any]]:
    """Turn failures of the named checks into warnings."""
    return [
        check(one["name"], [], f"WARNING: {one['detail']}", warns=True)
        if one["name"] in names and not one["ok"]
        else one
        for one in checks
    ]
