# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the desired state from the options, and diff it against the current state.

This module sends no requests.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._api.errors import NotPossible, Problem
from .model import SENT, UNSEEN, Observed, Plan, Wanted, existing
from .resource import Resource


def want(resource: Resource, params: Mapping[str, Any]) -> Wanted:
    """Build the desired state from module options or a manifest entry.

    Raises NotPossible with the names of the object and the invalid option.
    """
    written = params[resource.key]
    subject = f"{resource.kind} {written}"

    def understood(option: str, canonical: Any, value: Any) -> Any:
        try:
            return canonical(value)
        except Problem as problem:
            attempt = f"parse {option}"
            raise NotPossible(problem.reason, subject=subject, attempt=attempt) from None

    name = understood(resource.key, resource.canonical_name, written)
    values = {
        item.name: understood(item.name, item.canonical, params[item.name])
        for item in resource.fields
        if params.get(item.name) is not None
    }
    present = params.get("state") != "absent"
    problem = resource.problem(values) if present else None
    if problem:
        raise NotPossible(problem, subject=subject)
    return Wanted(
        resource,
        name,
        present=present,
        values=values,
        options={option: params.get(option) for option in (*resource.options, "update_secret")},
        secret=params.get(resource.secret) if resource.secret else None,
    )


def plan(wanted: Wanted, observed: Observed | None) -> Plan:
    """Plan the change from the current to the desired state. Raises NotPossible."""
    observed = existing(observed)
    if not wanted.present or observed is None and wanted.resource.has_expired(wanted):
        return _removal(wanted, observed)
    resource = wanted.resource
    values = resource.complete(wanted, observed)
    before: dict[str, Any] = {}
    after: dict[str, Any] = {resource.key: wanted.name}
    for item in resource.fields:
        if item.name in values:
            before[item.name] = observed.values.get(item.name) if observed else None
            after[item.name] = item.merge(before[item.name], values[item.name], wanted.options)
        elif observed is None and item.needed:
            raise _refusal(wanted, "create it", f"{item.name} is required")
    if observed is None:
        _check(wanted, observed, after, "create it")
        return _with_secret(wanted, observed, {}, after)
    for item in resource.fields:
        if item.fixed and item.name in after and after[item.name] != before[item.name]:
            raise _refusal(
                wanted,
                f"change {item.name} to {after[item.name]!r}",
                f"the current value is {before[item.name]!r}, and {item.name} can only be set at "
                "creation",
            )
    _check(wanted, observed, after, "change it")
    return _with_secret(wanted, observed, {resource.key: wanted.name, **before}, after)


def _removal(wanted: Wanted, observed: Observed | None) -> Plan:
    if observed is None:
        return Plan({}, {})
    _check(wanted, observed, {}, "remove it")
    return Plan({wanted.resource.key: wanted.name}, {})


def _check(
    wanted: Wanted, observed: Observed | None, after: Mapping[str, Any], attempt: str
) -> None:
    reason = wanted.resource.refuse(wanted, observed, after)
    if reason:
        raise _refusal(wanted, attempt, reason)


def _refusal(wanted: Wanted, attempt: str, reason: str) -> NotPossible:
    return NotPossible(reason, subject=wanted.subject, attempt=attempt)


def _with_secret(
    wanted: Wanted, observed: Observed | None, before: dict[str, Any], after: dict[str, Any]
) -> Plan:
    """Build the Plan, and decide whether to send the resource's secret, such as a secret key.

    If the secret will be sent, the diff shows a placeholder for it.
    """
    resource, name = wanted.resource, wanted.resource.secret
    if name is None:
        return Plan(before, after)
    given = wanted.secret is not None
    if observed is None:
        if given:
            return Plan(before, {**after, name: SENT}, send_secret=True)
        if resource.secret_needed:
            option = resource.renamed.get(name, name)
            raise _refusal(wanted, "create it", f"{option} is required")
        return Plan(before, after)
    always = wanted.options.get("update_secret") == "always"
    if given and (always or resource.secret_due(wanted, observed)):
        return Plan({**before, name: UNSEEN}, {**after, name: SENT}, send_secret=True)
    return Plan(before, after)
