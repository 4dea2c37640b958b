# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `apply` module: converge all buckets, users and other resources of a manifest in one task.

Reads all objects, plans all changes, then writes them. Kinds are written in dependency order, and
objects of the same kind in parallel.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from functools import partial
from typing import Any, Callable, cast

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected, Unreachable
from .._engine.documents import from_json
from .._engine.lists import removed_entries
from .._engine.model import Outcome, Plan, Wanted
from .._engine.plan import plan
from .._engine.progress import Progress
from .._engine.run import Module, connect, start, warn_of_server, warn_of_values
from .._engine.source import Source
from .._engine.validation import checked
from .._engine.write import blocked_removal, missing_reference, observe, settle, verify, write
from .._resources import generated
from .._resources.bucket.rebuilt import expiry_held_back
from .._resources.bucket.resource import BUCKET
from .._resources.given import Given
from .._resources.iam import IDENTITIES
from .._resources.policy import POLICY
from .._resources.rotation import rotating
from . import backup_site, grants
from .denials import Denials
from .derived import Derived
from .directory import guard_switch, postpone, translate
from .effects import Effects, short_diff
from .foreign import Foreign, spoofed
from .manifest import MANIFEST, arguments, desired_state, levels, read, validated
from .prune import PRUNABLE, Pruning
from .restart import awaited, hold_back, waiting_for
from .review import REVIEW, Review
from .snapshot import Snapshot
from .unlisted import Unlisted

NOTHING = Plan({}, {})
# With at least this many buckets (or IAM resources) in the manifest, one bulk export from MinIO is
# faster than reading them one by one.
MANY = 3


def survey(
    client: Client, desired: Sequence[Wanted], how: str, pruned: Sequence[str] = ()
) -> Snapshot:
    """Return a reader for MinIO's current state. It downloads bulk exports if that is faster.

    how: auto, bulk (always use exports) or single (read each object separately).
    pruned: manifest keys to prune, for which all objects must be read anyway.
    """
    snapshot = Snapshot(client)
    least = {"auto": MANY, "bulk": 1, "single": len(desired) + 1}[how]
    kinds = [wanted.resource.kind for wanted in desired]
    everything = set() if how == "single" else set(pruned)
    if kinds.count("bucket") >= least or everything & {"buckets", "tiers"}:
        snapshot.take_buckets()
    if sum(kind in IDENTITIES for kind in kinds) >= least or everything - {"buckets", "tiers"}:
        snapshot.take_identities()
    return snapshot


def reconcile(
    client: Client,
    desired: Sequence[Wanted],
    how: str,
    check_mode: bool,
    concurrency: int,
    progress: Progress,
    pruning: Pruning | None = None,
    derived: Derived | None = None,
    review: Review | None = None,
) -> tuple[list[Outcome], Snapshot]:
    """Read, plan and write all resources of a manifest.

    Return the result for each resource, and the Snapshot of the state before the writes.

    Outcomes are in input order, followed by the pruned objects. For `how`, see survey(). Check mode
    stops after planning.
    """
    derived = derived or Derived()
    with ThreadPoolExecutor(max_workers=concurrency) as threads, ExitStack() as around:

        def each(function: Callable[[Outcome], None], some: Iterable[Outcome]) -> None:
            # list() waits for all threads to finish.
            list(threads.map(function, some))

        def remove(unlisted: Iterable[Wanted]) -> None:
            removals = [Outcome(wanted, NOTHING) for wanted in unlisted]
            each(partial(_plan, source), removals)
            outcomes.extend(removals)

        source = survey(client, desired, how, pruning.kinds if pruning else ())
        if derived.names and how != "single" and source.identities is None and not source.notes:
            source.take_identities()  # It tells which accounts have their derived secret key.
        outcomes = [Outcome(wanted, NOTHING) for wanted in desired]
        translate(source, outcomes)
        given = Given(client, source, derived.key)
        if review:
            review.read(source, derived.key if derived.has_previous else "")
        derived.read(source, outcomes, given, bool(review and review.root.has_new_master))
        progress.begin("read", len(outcomes))
        each(progress.counted(partial(_plan, source)), outcomes)
        derived.refuse(outcomes)
        targets = awaited(source, outcomes)
        waiting = waiting_for(targets, outcomes)
        # Check mode shows the rules that are written after the restart.
        if not check_mode:
            hold_back(waiting)
        keep = pruning.keep if pruning else ()
        if pruning and pruning.kinds:
            remove(pruning.unlisted(source, client, outcomes, threads.map))
        remove(one for one in generated.leftovers(source, outcomes) if one.name not in keep)
        guard_switch(source, outcomes, keep)
        promised = targets | {
            (outcome.wanted.resource.kind, outcome.wanted.name)
            for outcome in outcomes
            if outcome.wanted.present
        }
        each(partial(_check_references, source, promised), outcomes)
        around.enter_context(given.guarding(outcomes, check_mode, derived.credential))
        if review:
            remove(review.begin(source, outcomes, given, derived))
            if not check_mode:
                review.prepare(client, outcomes)
        denials = Denials(source, outcomes)
        around.callback(denials.report)
        around.enter_context(expiry_held_back(client, outcomes))
        accounts = [*outcomes, *(review.root.outcomes if review else ())]
        around.enter_context(rotating(client, accounts, check_mode, given, threads.map))
        if check_mode:
            _check_removals(source, outcomes)
        else:
            derived.record(client)
            progress.begin("written", sum(map(_is_due, outcomes)))
        for due in _rounds(outcomes, denials):
            if check_mode:
                continue
            # A policy is read again before its removal, with its holders. One survey serves all.
            policies = survey(client, [one.wanted for one in due if _removes_policy(one)], how)
            each(progress.counted(partial(_write, client, policies)), due)
            written = [outcome for outcome in due if _is_due(outcome)]
            settle(outcome.wanted for outcome in written)
            now = survey(client, [outcome.wanted for outcome in written], how)
            each(partial(_verify, now, client), written)
        each(partial(_note, source if check_mode else client), outcomes)
        _postpone(outcomes, waiting)
    if review:
        review.finish(client, outcomes, check_mode)
        outcomes += review.root.reported()
    return outcomes, source


def _postpone(outcomes: Sequence[Outcome], waiting: Sequence[Outcome]) -> None:
    """Set restart_needed on resources that cannot be written until MinIO restarts.

    They depend on LDAP or on a notification target, which MinIO only loads at startup.
    """
    postpone(outcomes)
    for outcome in waiting:
        outcome.notes = {**outcome.notes, "restart_needed": True}


def assume_empty(desired: Sequence[Wanted]) -> list[Outcome]:
    """Plan the manifest as if the server were empty, for check mode before the first install."""
    outcomes = [Outcome(wanted, NOTHING) for wanted in desired]
    for outcome in outcomes:
        _plan(None, outcome)
    return outcomes


def _rounds(outcomes: Sequence[Outcome], denials: Denials) -> Iterator[list[Outcome]]:
    """Yield batches of resources to write in parallel, in dependency order.

    A dependency, such as a user's policy, is created first and removed last.
    """

    def due(among: Iterable[Outcome], present: bool, kinds: Sequence[str]) -> list[Outcome]:
        return [
            outcome
            for outcome in among
            if _is_due(outcome)
            and outcome.wanted.present is present
            and outcome.wanted.resource.kind in kinds
        ]

    order = levels(MANIFEST.values())
    yield from (denials.first(due(outcomes, True, kinds)) for kinds in order)
    for leading in (True, False):
        rest = denials.rest(leading)
        yield from (due(rest, True, kinds) for kinds in order)
    yield from (denials.first(due(outcomes, False, kinds)) for kinds in reversed(order))


def _is_due(outcome: Outcome) -> bool:
    return outcome.plan.changed and outcome.error is None


# -- one object ------------------------------------------------------------------------------------


def _plan(source: Source | None, outcome: Outcome) -> None:
    """Read one resource and plan its change. If source is None, plan as if it did not exist."""
    if outcome.error:
        return
    try:
        outcome.observed = None if source is None else observe(source, outcome.wanted)
        outcome.plan = plan(outcome.wanted, outcome.observed)
    except Problem as problem:
        outcome.error = problem


def _check_references(source: Source, promised: set[tuple[str, str]], outcome: Outcome) -> None:
    _stop_if(outcome, partial(missing_reference, source, outcome.wanted, outcome.plan, promised))


def _check_removals(source: Source, outcomes: Sequence[Outcome]) -> None:
    """In check mode, report the removals that would fail, such as a policy still attached."""
    due = [outcome for outcome in outcomes if _is_due(outcome)]
    detached = generated.detached(due)
    for outcome in due:
        released = detached.get(outcome.wanted.name, ())
        _stop_if(outcome, partial(blocked_removal, source, outcome.wanted, outcome.plan, released))


def _stop_if(outcome: Outcome, obstacle: Callable[[], Problem | None]) -> None:
    """Run a check. If it returns or raises an error, record the error and cancel the change."""
    try:
        problem = obstacle()
    except Problem as error:
        problem = error
    if problem is not None:
        before = outcome.plan.before
        outcome.plan, outcome.error = Plan(before, before), problem


def _removes_policy(outcome: Outcome) -> bool:
    return outcome.wanted.resource is POLICY and not outcome.wanted.present


def _write(client: Client, policies: Snapshot, outcome: Outcome) -> None:
    # A Snapshot passes writes on to its client.
    writer = cast(Client, policies) if _removes_policy(outcome) else client
    try:
        outcome.observed, outcome.plan = write(
            writer, outcome.wanted, outcome.observed, outcome.plan
        )
    except Problem as problem:
        _fail(client, outcome, problem)


def _verify(source: Source, client: Client, outcome: Outcome) -> None:
    try:
        outcome.plan = verify(source, client, outcome.wanted, outcome.observed, outcome.plan)
    except Problem as problem:
        _fail(client, outcome, problem)


def _fail(client: Client, outcome: Outcome, problem: Problem) -> None:
    """Record a failed write, and read the resource again to show any partial change in the diff."""
    before = outcome.plan.before
    outcome.error, outcome.plan = problem, Plan(before, before)
    try:
        now = plan(outcome.wanted, observe(client, outcome.wanted)).before
    except Problem:
        return
    outcome.plan = Plan(before, now)


def _note(source: Source, outcome: Outcome) -> None:
    if outcome.error:
        return
    wanted = outcome.wanted
    try:
        outcome.notes = wanted.resource.notes(source, wanted, outcome.observed, outcome.plan)
    except Problem as problem:
        outcome.error = problem


# -- the module ------------------------------------------------------------------------------------


def _read(params: Mapping[str, Any]) -> tuple[dict[str, Any], list[str]]:
    """Validate the options, and parse the manifest. Return all options and a list of errors."""
    others = {name: option for name, option in options().items() if name != "manifest"}
    found, problems = checked(others, params)
    if params.get("manifest") is None:
        return found, problems
    try:
        manifest, wrong = read(from_json(params["manifest"], limited=False))
    except NotPossible as problem:
        return found, [*problems, f"manifest: {problem.reason}"]
    return {**found, "manifest": manifest}, problems + wrong


class Reconciling(Module):
    """The AnsibleModule of `apply`. It logs the number of resources, not the whole manifest."""

    def __init__(self, **rules: Any) -> None:
        self._validating = True
        self._written: Mapping[str, Any] = {}
        super().__init__(**rules)
        self._validating = False

    def _load_params(self) -> None:
        super()._load_params()
        # Ansible's validation replaces this with a copy in which every unset option is None.
        self._written = self.params.get("manifest") or {}

    def fail_json(self, msg: str, **result: Any) -> None:
        """Fail the module. Argument errors are reworded to name the invalid manifest entry."""
        if self._validating and "invocation" not in result:
            msg = "; ".join(validated(self._written)[1]) or msg
        super().fail_json(msg, **result)

    def _log_invocation(self) -> None:
        # Log only the number of manifest entries. By default, Ansible would log the whole manifest,
        # which can be megabytes, after searching it for each of hundreds of secrets.
        manifest = self.params["manifest"] or {}
        self.log(f"Invoked with {sum(map(len, manifest.values()))} objects")


def options() -> dict[str, dict[str, Any]]:
    """Return the argument spec of the apply module, without the connection options."""
    kinds = {"type": "list", "elements": "str", "choices": list(PRUNABLE), "default": []}
    return {
        "manifest": {"type": "dict", "options": arguments()},
        "manifest_file": {"type": "path"},
        "derive_secrets": {"type": "bool", "default": False, "no_log": False},
        "derived": {"type": "json", "no_log": True},
        "review": {"type": "dict", "options": REVIEW},
        "backup_site": {"type": "dict", "options": backup_site.OPTIONS},
        "secrets_dir": {"type": "path", "no_log": False},
        "concurrency": {"type": "int", "default": 8},
        "observe": {"type": "str", "choices": ["auto", "bulk", "single"], "default": "auto"},
        "progress_path": {"type": "path"},
        "prune": kinds,
        "prune_empty": kinds,
        "prune_force": {"type": "bool", "default": False},
        "prune_keep": {"type": "list", "elements": "str", "default": []},
        "unlisted": {"type": "str", "choices": ["ignore", "report", "drift"], "default": "ignore"},
        "assume_empty_if_unreachable": {"type": "bool", "default": False},
    }


def run() -> None:
    """Entry point of the Ansible module `apply`."""
    module = start(options(), kind=Reconciling, read=_read)
    params = module.params
    foreign = Foreign(params["prune_keep"])
    pruning = Pruning(params["prune"], params["prune_empty"], params["prune_force"], foreign)
    derived = Derived(**json.loads(params.pop("derived") or "{}"))
    told = params.pop("review")
    review = Review(**told) if told else None
    refused: dict[str, Any] = {}
    client: Client | None = None
    source: Snapshot | None = None
    unreachable: Unreachable | None = None
    audits, unlisted = params["unlisted"] != "ignore", []
    try:
        desired = _desired(params)
        warn_of_values(module, desired)
        pruning.check(desired, params["session_token"])
        given = params.pop("backup_site")
        site = None if given is None or params["drill"] else backup_site.BackupSite(**given)
        if review and site:
            review.backup_site = site
        try:
            client = connect(module, connections=16)
            if desired or pruning.kinds or audits or review or site is not None:
                client.probe()
        except Unreachable as problem:
            if not (module.check_mode and params["assume_empty_if_unreachable"]):
                raise
            unreachable = problem
        if client is None or unreachable:
            outcomes = assume_empty(desired)
        else:
            warn_of_server(module, client, desired)
            manifest, rules = params["manifest"], partial(_apply_rules, client, params)
            removed = [] if site is None else site.remove_rules(client, manifest, rules)
            outcomes, source = reconcile(
                client,
                desired,
                params["observe"],
                module.check_mode,
                params["concurrency"],
                Progress(params["progress_path"]),
                pruning,
                derived,
                review,
            )
            refused = derived.result(client)
            if audits:
                everything = survey(client, (), params["observe"], PRUNABLE)
                looked = Unlisted(everything, outcomes, foreign, spoofed(everything, foreign))
                unlisted = [one.described() for one in looked.findings()]
            outcomes += removed + (
                site.add_rules(client, manifest, outcomes, rules) if site else []
            )
        effects = Effects(source, outcomes).listed()
        for warning in _unknown_buckets(params["manifest"], source, outcomes):
            module.warn(warning)
    except Problem as problem:
        module.fail_json(msg=str(problem))
    result = {**report(outcomes), **refused, "plan": effects}
    # In the result's `invocation`, replace the manifest with its number of entries: returning a
    # large manifest would take most of the run time.
    shown = {**params, "manifest": f"{len(outcomes)} objects"}
    result["invocation"] = {"module_args": shown}
    result["observation"] = observation(source)
    result["requests"] = client.requests if client else {"reads": 0, "writes": 0}
    if pruning.kinds:
        result["kept"] = pruning.kept
    if params["prune_keep"] and source and source.identities is not None:
        result["kept_users"] = [name for name in source.identities["users.json"] if name in foreign]
    if audits:
        result["unlisted"] = [{**one, "drift": params["unlisted"] == "drift"} for one in unlisted]
    if module._diff:
        changed = [outcome for outcome in outcomes if outcome.plan.changed]
        result["diff"] = [one.diff if module._verbosity else short_diff(one) for one in changed]
    if unreachable:
        module.warn(
            f"The server is unreachable, so check mode assumes a new, empty server: {unreachable}"
        )
    failed = [str(outcome.error) for outcome in outcomes if outcome.error]
    errors = [
        f"{len(failed)} of {len(outcomes)} objects failed: {'; '.join(failed)}" if failed else "",
        pruning.failure,
        review.failure if review else "",
    ]
    if review and review.findings:
        result["leftovers"] = review.result()
    if message := ". ".join(filter(None, errors)):
        module.fail_json(msg=message, **result)
    if review and not module.check_mode and review.root.has_new_master:
        module.warn(
            "The master secret is changed. Give your applications their new secret keys and the "
            "new CA certificate, which credentials.yml writes."
        )
    module.exit_json(**result)


def _apply_rules(client: Client, params: Mapping[str, Any], wanted: list[Wanted]) -> list[Outcome]:
    how, concurrency = params["observe"], params["concurrency"]
    return reconcile(client, wanted, how, client.is_read_only, concurrency, Progress(None))[0]


def _desired(params: dict[str, Any]) -> list[Wanted]:
    if not 1 <= params["concurrency"] <= 16:
        raise NotPossible(f"concurrency must be from 1 to 16, not {params['concurrency']}")
    if params["manifest"] is None:
        # If manifest_file was given, the action plugin has loaded it into the manifest option. So
        # an unset manifest means that neither option was given.
        raise NotPossible("either manifest or manifest_file is required")
    return desired_state(params["manifest"])


def _unknown_buckets(
    manifest: Mapping[str, Any], source: Source | None, outcomes: Sequence[Outcome]
) -> list[str]:
    """Return a warning for each grant on a bucket that does not exist after the run."""
    places = grants.granted(manifest)
    planned = {
        outcome.wanted.name: outcome.wanted.present or bool(outcome.error)
        for outcome in outcomes
        if outcome.wanted.resource is BUCKET
    }
    try:
        there = BUCKET.names(source) if source and not all(map(planned.get, places)) else []
    except Rejected:
        # An account may manage users without the permission to list buckets.
        return []
    return grants.unknown(places, {name for name in (*there, *planned) if planned.get(name, True)})


def observation(source: Snapshot | None) -> dict[str, Any]:
    """Report whether buckets and IAM data came from bulk exports or from single requests.

    The notes say why an export failed, if one did.
    """
    if source is None:
        return {"buckets": "assumed_empty", "identities": "assumed_empty", "notes": []}
    return {
        "buckets": "export" if source.buckets is not None else "single_reads",
        "identities": "export" if source.identities is not None else "single_reads",
        "notes": source.notes,
    }


def report(outcomes: Sequence[Outcome]) -> dict[str, Any]:
    """Build the result of the `apply` module: changed, counts and one entry per resource."""
    counts = {name: 0 for name in ("created", "updated", "removed", "unchanged", "failed")}
    results = [_entry(outcome) for outcome in outcomes]
    for entry in results:
        counts[entry["action"]] += 1
    return {
        "changed": any(entry["changed"] for entry in results),
        "counts": {"total": len(results), **counts},
        "results": results,
    }


def _entry(outcome: Outcome) -> dict[str, Any]:
    wanted = outcome.wanted
    entry = {
        "kind": wanted.resource.kind,
        "name": wanted.name,
        "action": "failed" if outcome.error else outcome.plan.action,
        "changed": outcome.plan.changed,
        **outcome.notes,
    }
    if entries := removed_entries(outcome.plan):
        entry["removed_entries"] = entries
    if wanted.options.get("pruned"):
        entry["pruned"] = True
    if outcome.error:
        entry["error"] = str(outcome.error)
    return entry
