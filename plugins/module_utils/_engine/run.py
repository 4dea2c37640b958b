# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Entry point for modules that manage one MinIO resource, and setup for all API modules."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from functools import partial
from typing import Any, Callable

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.secrets import register_secrets

from .._api import client as client_module
from .._api.client import Client, Connection
from .._api.connection import CONNECTION, arguments
from .._api.errors import Problem
from .canonical import digits, passwords
from .lists import removed_entries
from .model import Outcome, Wanted
from .plan import plan, want
from .resource import Resource
from .validation import checked, run_together, understood
from .write import blocked_removal, missing_reference, observe, settle, verify, write

Read = Callable[[Mapping[str, Any]], "tuple[dict[str, Any], list[str]]"]


class Module(AnsibleModule):
    """An AnsibleModule that validates its raw options before Ansible converts them to strings.

    read: validates the module's own options. It returns all options and a list of errors.
    """

    params: dict[str, Any]

    def __init__(self, read: Read, **rules: Any) -> None:
        self._read = read
        super().__init__(**rules)

    def _load_params(self) -> None:
        super()._load_params()
        # A connection option that is null has its safe default.
        given = {name: CONNECTION[name] for name in CONNECTION if self.params.get(name) is not None}
        self.params, problems = checked(given, self.params)
        self.params, own = self._read(self.params)
        if problems := problems + own + run_together(self.params):
            # Return empty module_args with the error: at this point Ansible has not yet registered
            # the no_log values, and would print secrets.
            self.fail_json(msg="; ".join(problems), invocation={"module_args": {}})


def start(
    spec: Mapping[str, Any], kind: type[Module] = Module, read: Read | None = None, **rules: Any
) -> AnsibleModule:
    """Create an AnsibleModule with the options in `spec` plus the MinIO connection options.

    read: replaces the validation against `spec`. rules: keyword arguments for AnsibleModule.

    Fails the module if urllib3 is missing.
    """
    module = kind(
        read=read or partial(checked, spec),
        argument_spec={**CONNECTION, **spec},
        supports_check_mode=True,
        **rules,
    )
    # Collect any user:password part of the endpoint URLs, so that Ansible masks it. The client
    # rejects such a URL, but the error result would still show the module's arguments.
    in_endpoints = [
        written.rpartition("@")[0] for written in module.params["endpoint"] if "@" in written
    ]
    register_secrets([*passwords(module.params), *in_endpoints])
    if client_module.LIBRARY_ERROR:
        module.fail_json(
            msg=f"{sys.executable} lacks the Python library minio, with its urllib3. Install the "
            f"collection's requirements.txt: {sys.executable} -m pip install -r requirements.txt",
            exception=client_module.LIBRARY_ERROR,
        )
    return module


def connect(module: AnsibleModule, connections: int = 8) -> Client:
    """Create the MinIO API client from the module's options. In check mode it rejects writes.

    Raises Problem.
    """
    return Client(Connection(**arguments(module)), module.check_mode, connections)


def expired(desired: Iterable[Wanted]) -> list[str]:
    """Return a warning for each resource that is not created, because its time is over."""
    return [
        f"{wanted.subject} is not created if it is missing, because its expiration is "
        f"{wanted.values['expiration']}; extend it, or remove the entry"
        for wanted in desired
        if wanted.present and wanted.resource.has_expired(wanted)
    ]


def warn_of_values(module: AnsibleModule, desired: Sequence[Wanted]) -> None:
    """Warn about expired entries, and numbers that YAML may have changed."""
    for warning in expired(desired):
        module.warn(warning)
    found = [f"{wanted.subject}: {place}" for wanted in desired for place in digits(wanted.values)]
    if found:
        more = f" and {len(found) - 5} more" if len(found) > 5 else ""
        module.warn(
            "These unquoted numbers were converted to strings as shown: "
            f"{'; '.join(found[:5])}{more}. Put them in quotes, because YAML can change the "
            "digits: it reads 0042 as the octal number 34."
        )


def warn_of_server(module: AnsibleModule, client: Client, desired: Sequence[Wanted]) -> None:
    """Warn about values that do less on this server than they seem to."""
    for wanted in desired:
        for warning in wanted.resource.warnings(client, wanted) if wanted.present else ():
            module.warn(f"{wanted.subject}: {warning}")


def _remove(client: Client, wanted: Wanted) -> None:
    observed = observe(client, wanted)
    observed, planned = write(client, wanted, observed, plan(wanted, observed))
    verify(client, client, wanted, observed, planned)


def run(
    resource: Resource,
    leftovers: Callable[[Client, list[Outcome]], list[Wanted]] | None = None,
    around: Callable[[Client, list[Outcome], bool], AbstractContextManager[None]] | None = None,
) -> None:
    """Run the Ansible module for a resource type, such as bucket: read, plan, write, verify.

    leftovers: returns the removals of other objects that the planned change makes useless.
    around: surrounds the write, also in check mode. It may narrow the plan, and add notes or an
    error to the outcome.
    """
    read = partial(understood, resource, renamed=True)
    module = start(resource.spec(renamed=True), read=read)
    names = {new: old for old, new in resource.renamed.items()}
    params = {
        names.get(name, name): value
        for name, value in module.params.items()
        if name not in CONNECTION
    }
    try:
        client = connect(module)
        wanted = want(resource, params)
        warn_of_values(module, [wanted])
        warn_of_server(module, client, [wanted])
        observed = observe(client, wanted)
        planned = plan(wanted, observed)
        obstacle = missing_reference(client, wanted, planned, set())
        useless = leftovers(client, [Outcome(wanted, planned, None, observed)]) if leftovers else []
        if module.check_mode:
            obstacle = obstacle or blocked_removal(client, wanted, planned)
            if obstacle:
                module.warn(
                    f"{obstacle}. A real run fails here, unless an earlier task removes the cause "
                    "(check mode did not apply the changes of earlier tasks)."
                )
        elif obstacle:
            raise obstacle
        first = Outcome(wanted, planned, observed=observed)
        with around(client, [first], module.check_mode) if around else nullcontext():
            wanted, planned = first.wanted, first.plan
            if planned.changed and not module.check_mode:
                observed, planned = write(client, wanted, observed, planned)
                if planned.changed:
                    settle([wanted])
                    planned = verify(client, client, wanted, observed, planned)
        for removal in () if module.check_mode else useless:
            _remove(client, removal)
        notes = {**resource.notes(client, wanted, observed, planned), **first.notes}
    except Problem as problem:
        module.fail_json(msg=str(problem))
    outcome = Outcome(wanted, planned)
    result: dict[str, Any] = {
        "changed": planned.changed or bool(useless),
        resource.kind: outcome.value,
        "requests": client.requests,
        **notes,
    }
    entries = removed_entries(planned)
    if useless:
        entries["policies"] = sorted({*entries.get("policies", ()), *(one.name for one in useless)})
    if entries:
        result["removed_entries"] = entries
    if module._diff:
        result["diff"] = outcome.diff
    if first.error:
        module.fail_json(msg=str(first.error), **result)
    module.exit_json(**result)
