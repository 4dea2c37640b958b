# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of recover.yml. A record on the new cluster says how far they have come.

`survey` runs before the installation, and changes nothing. `settings` runs after it, and chooses
the backup for the module restore, which `loaded` follows. `recover` brings back the objects.
The last two return a `failure` for the playbook's end, so that it stops no other step.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timezone
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, about
from .._engine.progress import Lines
from .._manifest.backup_site import ARCHIVES, BackupSite
from .._operations.restore import Archive, opened
from .._operations.rewind_times import instant, listed_time
from .._operations.versions import some
from .._resources import records
from .archives import Archives
from .retrieve import retrieve
from .sites import Manifest, Sites, answers, buckets, deployment, desired, filled, present

# The record has the time of the chosen backup, and then this entry.
LOADED = "loaded"


def _progress(client: Client) -> tuple[str, set[str]]:
    """Return the name and the entries of this installation's record."""
    name = records.own_name(client, "recovery")
    return name, records.read(client, name).get(name, set())


def settings(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    """Return the path of the backup to load as `archive`, unless an earlier run has loaded one."""
    if params["takeover"] != params["cluster"]:
        raise NotPossible(
            f"Nothing was changed. Confirm that these hosts replace the cluster {params['cluster']}"
            f", or are its drill, with -e minio_takeover_confirm={params['cluster']}"
        )
    begins = params["action"] == "settings" and not client.is_read_only
    is_up = begins or answers(client)
    record, done = _progress(client) if is_up else ("", set())
    if LOADED in done:
        created = "".join(done - {LOADED})
        said = f"An earlier run has restored the settings of {created}."
        is_chosen = params["archive"] or params["time"]
        if is_chosen and _created(_archive(client, deployment(client), params)[1]) != created:
            raise NotPossible(
                f"{said} Nothing was changed. For another backup, run destroy.yml with the data "
                "first. For only the objects of a time, run retrieve.yml with minio_retrieve_path=/"
            )
        return {"report": [said]}
    if is_up and not done and (used := filled(client, buckets(client))):
        raise NotPossible(
            f"this cluster is not new: it has objects in {some(used, len(used))}. No backup was "
            "restored. retrieve.yml brings back the objects that it lacks, and restore.yml its "
            "accounts (docs/restore.md)"
        )
    own = deployment(client) if is_up else ""
    has_site = BackupSite(**params["backup_site"])
    sources = Archives(client, params).sources() if has_site else {}
    _refuse_beside_the_old(client, own, sources)
    path, archive = _archive(client, own, params)
    created = _created(archive)
    listed = {entry["name"] for entry in manifest.get("buckets") or ()}
    listed |= {
        name
        for name, files in archive.buckets.items()
        if b"Enabled" in files.get("versioning.xml", b"")
    }
    later = sorted(name for name in sources.keys() - listed if sources[name]["since"] > created)
    if begins:
        records.write(client, record, [created])
        entries = [{"name": name, "versioning": "enabled"} for name in later]
        sites = Sites(client, client, manifest, params, Lines(None))
        sites.apply(client, desired({"buckets": entries}))
    users = len(archive.identities.get("users.json", {}))
    report = [f"The backup of {created} has {users} users and {len(archive.buckets)} buckets."]
    if later:
        report.append(f"These are newer, and have only their objects: {', '.join(later)}.")
    if gone := sorted(sources.keys() - listed - {*later, *archive.buckets}):
        report.append(f"The cluster had removed these, which stay on the site: {', '.join(gone)}.")
    return {"archive": path, "report": report, "changes": ["recovery begun"] * begins}


def _created(archive: Archive) -> str:
    return listed_time(datetime.fromtimestamp(archive.about["created"], timezone.utc))


def _refuse_beside_the_old(client: Client, own: str, sources: Mapping[str, Any]) -> None:
    """A drill is the same command, so its mark is easily forgotten."""
    places = {tuple(one["endpoints"]) for one in sources.values() if one["deployment_id"] != own}
    for endpoints in () if client.connection.drill else places:
        old = client.like(endpoint=list(endpoints), timeout=5, retries=0)
        if answers(old) and deployment(old) != own:
            raise NotPossible(
                f"the cluster still runs at {endpoints[0]}. Nothing was changed. For a test, set "
                "minio_drill: true. To replace it, stop it first"
            )


def _archive(client: Client, own: str, params: Mapping[str, Any]) -> tuple[str, Archive]:
    path, hint = params["archive"], "-e minio_backup_restore_archive=FILE"
    if not path and not BackupSite(**params["backup_site"]):
        raise NotPossible(
            f"minio_backup_site is not set, so give a backup of the settings with {hint}. "
            "Nothing was changed"
        )
    with about("minio_retrieve_time"):
        time = listed_time(instant(params["time"])) if params["time"] else ""
    try:
        path = path or Archives(client, params).download(own, time, params["archive_dir"])
        archive = opened(path, params["archive_key"], None) if path else None
    except Problem as problem:
        raise NotPossible(
            f"{problem}. A backup needs the cluster's vault, or minio_backup_restore_key. For "
            f"another backup, add {hint}, or an earlier minio_retrieve_time"
        ) from None
    if archive is None:
        raise NotPossible(
            f"{ARCHIVES} on the backup site has no backup of a former cluster {params['cluster']}"
            f"{time and f' from before {time}'}. Check minio_cluster_name, or add {hint}. Without "
            "a backup, run site.yml, and then retrieve.yml with minio_retrieve_path=/"
        )
    if archive.about["cluster"] != params["cluster"]:
        raise NotPossible(f"{path} is a backup of the cluster {archive.about['cluster']}")
    return path, archive


def loaded(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    """Record that the backup is restored. A second load would bring back what was removed since."""
    # The manifest writes these rules next, with today's keys.
    rules = [one["name"] for one in present(manifest.get("buckets")) if one.get("replication")]
    stale = tuple(f"bucket {name} replication: " for name in rules)
    if problems := [problem for problem in params["problems"] if not problem.startswith(stale)]:
        again = "Remove the cause, and run recover.yml again, which restores the backup again."
        return {"failure": f"These settings did not come back: {'; '.join(problems)}. {again}"}
    record, done = _progress(client)
    records.write(client, record, {*done, LOADED})
    return {}


def objects(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    try:
        return retrieve(client, manifest, {**params, "path": "/"})
    except Problem as problem:
        changes = ["objects restored"] * problem.changed
        return {"changes": changes, "report": [], "failure": str(problem)}
