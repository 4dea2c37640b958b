# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Derive an inventory from an existing MinIO cluster, for adopt.yml. Pure functions, no I/O."""

from __future__ import annotations

import itertools
import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._common import optional_apis
from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join
from ansible_collections.oracle1.minio.plugins.module_utils._common.envfile import is_secret
from ansible_collections.oracle1.minio.plugins.module_utils._facts import running_servers
from ansible_collections.oracle1.minio.plugins.module_utils._facts.drives import FS_MODE
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.escapes import escaped

from .._preflight import drives as drive_checks
from .._preflight import settings as setting_checks
from .._topology.notices import notices
from .._topology.topology import plan
from . import queues

Server = Mapping[str, Any]

# MinIO environment variables that adopt.yml does not copy from the existing cluster into the new
# inventory, because the role minio_server sets them itself.
_WRITTEN = frozenset(
    "MINIO_" + name
    for name in (
        "ROOT_USER ROOT_PASSWORD ACCESS_KEY SECRET_KEY VOLUMES OPTS CONFIG CONFIG_ENV_FILE UPDATE "
        "UPDATE_MINISIGN_PUBKEY STORAGE_CLASS_STANDARD STORAGE_CLASS_INLINE_BLOCK"
    ).split()
)
# MinIO environment variables that adopt.yml drops from the existing cluster's settings, because
# they would be wrong afterwards. Each maps to the reason that the user is shown.
_LEFT_OUT = {
    "MINIO_SERVER_URL": "it points to the old address",
    "MINIO_BROWSER_REDIRECT_URL": "it points to the old address",
    "MINIO_PROMETHEUS_URL": "it points to the old Prometheus",
    "MINIO_PROMETHEUS_JOB_ID": "it belongs to the old Prometheus",
    "MINIO_PROMETHEUS_AUTH_TYPE": "this collection's Prometheus scrapes metrics with a token",
}
# Flags whose effect the new servers keep, and why the others are dropped.
_KEPT_FLAGS = ("address", "console-address", "json")
_NO_FTP = "this collection serves neither FTP nor SFTP, so move those clients to S3 first"
_DROPPED_FLAGS = {
    "ftp": _NO_FTP,
    "sftp": _NO_FTP,
    **dict.fromkeys(("certs-dir", "S"), "minio_tls_source provides the certificates"),
}
_OTHER_FLAG = "if you need it, put its environment variable into minio_server_settings"
# Former names of settings, each with the name that preflight accepts.
_RENAMED = {
    "MINIO_REGION": "MINIO_SITE_REGION",
    "MINIO_REGION_NAME": "MINIO_SITE_REGION",
    "MINIO_API_TRANSITION_WORKERS": "MINIO_ILM_TRANSITION_WORKERS",
    "MINIO_ILM_EXPIRY_WORKERS": "MINIO_ILM_EXPIRATION_WORKERS",
    "MINIO_ROOTDISK_THRESHOLD_SIZE": "MINIO_ROOTDRIVE_THRESHOLD_SIZE",
    "MINIO_BROWSER_SESSION_DURATION": "MINIO_STS_DURATION",
}
# Unsupported settings that protect data. They are kept, so that preflight makes the user decide.
_PROTECTING = ("MINIO_SSE_", "MINIO_WORM")
# Settings that fit only the old number of drives.
_LAYOUT = ("MINIO_ERASURE_SET_DRIVE_COUNT", "MINIO_STORAGE_CLASS_RRS")
# Prefixes of MINIO_* variables that adopt.yml drops from the existing cluster's settings, because
# only the entrypoint scripts of container images read them.
_SCRIPTS = (
    "MINIO_DISTRIBUTED_",
    "MINIO_DEFAULT_BUCKETS",
    "MINIO_SKIP_CLIENT",
    "MINIO_API_PORT_NUMBER",
    "MINIO_CONSOLE_PORT_NUMBER",
    "MINIO_SCHEME",
    "MINIO_DATA_DIR",
    "MINIO_FORCE_NEW_KEYS",
)
# Ansible connection variables that adopt.yml copies into the inventory that it generates. Passwords
# are left out.
_CONNECTION = (
    "ansible_host",
    "ansible_port",
    "ansible_user",
    "ansible_connection",
    "ansible_ssh_private_key_file",
    "ansible_ssh_common_args",
)


def adoption(
    found: Mapping[str, Sequence[Server]],
    hosts: Sequence[str],
    hostvars: Mapping[str, Mapping[str, Any]] | None = None,
    manifest: Mapping[str, Any] | None = None,
    requests: Mapping[str, int] | None = None,
) -> dict[str, Any]:
    """Build the inventory data for an existing cluster.

    found: the results of running_servers_info, by machine name.
    hosts: addresses of the new hosts, in node order. If empty, the cluster is adopted in place.
    hostvars: Ansible's variables of the machines.
    manifest: the cluster's exported manifest, once it has been read.
    requests: its requests to the APIs that the default build has switched off.

    Returns only `problems` if the cluster cannot be adopted. Otherwise also:
    - `nodes` in the cluster's drive order, with `name`, `address` and `source` (minio_move_from)
    - `live_only`: why the drives cannot be copied, so that only move_live.yml works, or ""
    - `notices`: the accounts that will notice a change, and the dropped flags
    - `drives`: the mount points on the new hosts
    - `pools`, if several stay in place, and `other_drives`: the variables of hosts that differ
    - `machines`: the Ansible connection variables of each machine
    - `parity`: None for MinIO's default
    - `settings` and `secret_settings`: the environment variables to carry over
    - `manifest`: the manifest for the new inventory
    - `left_out`: the dropped environment variables and flags, each with the reason
    - `vault_names`: the Ansible variable for each secret setting
    - `root_user`, `root_name` (the same, escaped for a manifest) and `root_password`
    """
    servers = [
        {**server, "machine": machine, "drives": sorted(server["drives"], key=_place)}
        for machine, several in found.items()
        for server in several
    ]
    manifest = manifest or {}
    if problems := _check_cluster(found, servers) + queues.problems(manifest):
        return {"problems": problems}
    pooled = not hosts and all(server.get("node") for server in servers)
    live_only = "" if pooled else _other_layout(servers, hosts)
    if not hosts:
        move = f"{live_only}; list new hosts in minio_adopt_hosts, and use move_live.yml"
        if problems := [move] if live_only else _check_in_place(servers):
            return {"problems": problems}
    servers.sort(key=lambda server: _place(server["drives"][0]))
    first = servers[0]
    settings = _settings(first["environment"])
    settings |= queues.settings(settings, manifest)
    if live_only:
        settings = {name: value for name, value in settings.items() if name not in _LAYOUT}
    flags = {
        f"--{name}": _DROPPED_FLAGS.get(name, _OTHER_FLAG)
        for server in servers
        for name in server.get("flags", ())
        if name not in _KEPT_FLAGS
    }
    return {
        **(_new_layout(hosts) if live_only else _same_layout(servers, hosts, settings, pooled)),
        "live_only": live_only,
        "manifest": queues.without_moved(manifest),
        "notices": notices(manifest, first["root_user"])
        + optional_apis.notices(requests or {})
        + [f"the flag {flag} is left out: {why}" for flag, why in flags.items()],
        "machines": {
            machine: {
                name: hostvars[machine][name]
                for name in _CONNECTION
                if hostvars and name in hostvars[machine]
            }
            for machine in found
        },
        "settings": {name: value for name, value in settings.items() if not is_secret(name)},
        "secret_settings": {name: value for name, value in settings.items() if is_secret(name)},
        "vault_names": _vault_names(list(filter(is_secret, settings))),
        "root_name": escaped(first["root_user"]),
        "left_out": {name: why for name in _own(first["environment"]) if (why := _dropped(name))}
        | flags,
        **{
            name: first[name]
            for name in (
                "root_user",
                "root_password",
                "port",
                "console_port",
                "tls",
                "user",
                "group",
            )
        },
    }


def _new_layout(hosts: Sequence[str]) -> dict[str, Any]:
    nodes = [{"name": f"minio{number}", "address": host} for number, host in enumerate(hosts, 1)]
    return {"problems": [], "nodes": nodes, "drives": ["/mnt/minio/drive1"], "parity": None}


def _same_layout(
    servers: Sequence[Server], hosts: Sequence[str], settings: Mapping[str, str], pooled: bool
) -> dict[str, Any]:
    first = servers[0]
    names = [f"minio{number}" for number in range(1, len(servers) + 1)]
    paths = [f"/mnt/minio/drive{number}" for number, _drive in enumerate(first["drives"], 1)]
    if not hosts:
        names = running_servers.hosts_of(first["volumes"])
        paths = [drive["directory"] for drive in first["drives"]]
    pools, own = [{"hosts": names, "drives": paths}], [paths] * len(servers)
    if pooled:
        servers = sorted(servers, key=lambda server: names.index(server["node"]))
        if absent := sorted(set(names) - {server["node"] for server in servers}):
            return {
                "problems": [f"the nodes {join(absent)} were not found; add them to the inventory"]
            }
        own = [[drive["directory"] for drive in server["drives"]] for server in servers]
        pools = [
            {
                "hosts": running_servers.hosts_of([volume]),
                "drives": running_servers.own_paths([volume], first["port"]),
            }
            for volume in first["volumes"]
        ]
    written = first["environment"].get("MINIO_STORAGE_CLASS_STANDARD", "").rpartition(":")[2]
    parity = int(written) if written else None
    planned = plan(
        pools,
        parity=parity,
        set_drive_count=settings.get("MINIO_ERASURE_SET_DRIVE_COUNT"),
        allow_node_loss=True,
    )
    places = {
        (name, path): {"mounted": True, "format_json": drive["format_json"]}
        for name, server, mounts in zip(names, servers, own)
        for path, drive in zip(mounts, server["drives"])
    }
    return {
        "problems": planned["problems"] or drive_checks.compare_format(planned["pools"], places)[0],
        "nodes": [
            {"name": name, "machine": server["machine"]}
            if not hosts
            else {"name": name, "address": address, "source": _source(server, paths)}
            for name, server, address in itertools.zip_longest(names, servers, hosts)
        ],
        "drives": paths,
        "pools": pools if pooled else [],
        "other_drives": {
            name: {"minio_server_drives": [{"path": path} for path in sorted(mounts)]}
            for name, mounts in zip(names, own)
            if set(mounts) != set(paths)
        },
        "parity": parity,
    }


def literal(value: Any) -> str:
    """Format a value as one line of YAML that Ansible loads unchanged and never templates."""
    if isinstance(value, Mapping):
        pairs = (f"{literal(key)}: {literal(item)}" for key, item in value.items())
        return "{" + ", ".join(pairs) + "}"
    if isinstance(value, (list, tuple)):
        return "[" + ", ".join(map(literal, value)) + "]"
    if not isinstance(value, str):
        return json.dumps(value)
    text = str(value)
    if re.fullmatch(r"[A-Za-z/][\w./-]*", text, re.ASCII) and yaml.safe_load(text) == text:
        return text
    quoted = yaml.safe_dump(text, default_style='"', width=float("inf")).strip()
    # The YAML tag !unsafe stops Ansible from templating the text. Add it only if the text has Jinja
    # syntax, because Ansible reads !unsafe "123" as a number.
    return quoted if escaped(text) == text else f"!unsafe {quoted}"


def _vault_names(settings: Sequence[str]) -> dict[str, str]:
    """A unique, valid Ansible variable name for each secret MinIO setting, for vault.yml."""
    names: dict[str, str] = {}
    for setting in settings:
        name = "vault_" + re.sub("[^a-z0-9]", "_", setting.lower())
        while name in names.values():
            name += "_"
        names[setting] = name
    return names


def _source(server: Server, paths: Sequence[str]) -> dict[str, Any]:
    """Build a new node's minio_move_from: the old host, service and directories with its data."""
    return {
        "host": server["machine"],
        "deployment": server["drives"][0]["format_json"]["deployment_id"],
        "kept_by": server["kept_by"],
        "drives": {path: drive["directory"] for path, drive in zip(paths, server["drives"])},
    }


def _settings(environment: Mapping[str, str]) -> dict[str, str]:
    kept = {name: value for name, value in _own(environment).items() if not _dropped(name)}
    for old, new in _RENAMED.items():
        if old in kept:
            kept.setdefault(new, kept.pop(old))
    return kept


def _dropped(name: str) -> str:
    """Return why a setting is not carried over, or "" if it is."""
    if name in _RENAMED or name.startswith(_PROTECTING):
        return ""
    if name in setting_checks.OWNED:
        return f"{setting_checks.OWNED[name]} replaces it"
    return _LEFT_OUT.get(name) or setting_checks.removed(name)


def _own(environment: Mapping[str, str]) -> dict[str, str]:
    """The settings that belong to neither the role nor a container image."""
    return {
        name: value
        for name, value in sorted(environment.items())
        if name not in _WRITTEN
        and not name.startswith(_SCRIPTS)
        and not (name.endswith("_FILE") and name[: -len("_FILE")] in _WRITTEN)
    }


def _place(drive: Mapping[str, Any]) -> int:
    """The drive's position in its pool, according to MinIO's format.json on the drive."""
    content = drive["format_json"] or {"sets": [], "this": ""}
    ids = [identifier for members in content["sets"] for identifier in members]
    return ids.index(content["this"]) if content["this"] in ids else len(ids)


def _check_cluster(found: Mapping[str, Sequence[Server]], servers: Sequence[Server]) -> list[str]:
    """List why this collection cannot take over the existing cluster, each reason with its fix."""
    idle = [machine for machine, several in found.items() if not several]
    if idle:
        return [
            f"no MinIO server runs on {join(idle)}; start the cluster that you want to adopt, or "
            "remove the host from the inventory. A MinIO gateway cannot be adopted: copy its "
            "objects with mc mirror (docs/migrate.md)"
        ]
    if any(FS_MODE in drive["format_error"] for server in servers for drive in server["drives"]):
        return [
            "the server runs in FS mode, whose data current releases cannot read; set up a new "
            "cluster, and copy the objects with mc mirror (docs/migrate.md)"
        ]
    problems = [
        f"{server['machine']}: {drive['format_error']}; repair the drive first"
        for server in servers
        for drive in server["drives"]
        if drive["format_error"]
    ]
    problems += [
        f"{server['machine']}: the data of the MinIO server (PID {server['pid']}) was not "
        f"found ({' '.join(server['volumes']) or 'it has no volumes'}); write the inventory for "
        "this cluster manually"
        for server in servers
        if not server["drives"]
    ]
    problems += [
        f"{server['machine']}: {drive['path']} of {_name(server)} is inside the container and "
        "would be deleted with it; give the container a volume, or copy its objects with mc mirror"
        for server in servers
        for drive in server["drives"]
        if not drive["directory"]
    ]
    if problems:
        return problems
    formats = [drive["format_json"] for server in servers for drive in server["drives"]]
    deployments = {content["deployment_id"] for content in formats}
    if len(deployments) > 1:
        return [
            f"servers of {len(deployments)} clusters run on {join(found)}; stop the clusters that "
            "you do not want to adopt"
        ]
    known = {content["this"] for content in formats}
    missing = len(
        {drive for content in formats for members in content["sets"] for drive in members} - known
    )
    if missing:
        return [
            f"{missing} of the cluster's drives were not found on the inventory's hosts "
            f"({join(found)}); add all hosts of the cluster to the inventory, and start all its "
            "servers"
        ]
    return []


def _other_layout(servers: Sequence[Server], hosts: Sequence[str]) -> str:
    """Say why each new node cannot get the drives of one old server, or return ""."""
    drives = [drive for server in servers for drive in server["drives"]]
    if len({str(drive["format_json"]["sets"]) for drive in drives}) > 1:
        return "the cluster has several pools"
    if len(servers) == 1:
        return "the cluster is a single server"
    if len({len(server["drives"]) for server in servers}) > 1:
        return "the servers have different numbers of drives"
    if hosts and len(hosts) != len(servers):
        return f"the cluster has {len(servers)} servers, but minio_adopt_hosts lists {len(hosts)}"
    return ""


def _check_in_place(servers: Sequence[Server]) -> list[str]:
    """List why this collection cannot take over the existing cluster without moving it."""
    move = "list new hosts in minio_adopt_hosts"
    machines = [server["machine"] for server in servers]
    problems = [
        f"{server['machine']}: MinIO runs as {_name(server)}, not as the unit minio.service; {move}"
        for server in servers
        if server["kept_by"] != {"kind": "systemd", "name": "minio.service"}
    ]
    problems += [
        f"{server['machine']}: the server runs as root, and its files belong to root; switch the "
        "service and the files to a dedicated user first (docs/migrate.md, 'Stay on the same "
        "hosts')"
        for server in servers
        if server["user"] == "root"
    ]
    if len(set(machines)) < len(machines):
        problems = [f"several servers run on {join(dict.fromkeys(machines))}; {move}"]
    return problems or [
        f"{server['machine']}:{drive['directory']} is not a mount point; bind-mount it onto "
        f"itself, which does not affect MinIO: echo '{drive['directory']} {drive['directory']} "
        f"none bind,nofail 0 0' >> /etc/fstab && mount {drive['directory']}"
        for server in servers
        for drive in server["drives"]
        if not drive["mounted"]
    ]


def _name(server: Server) -> str:
    return server["kept_by"]["name"] or f"process {server['pid']}"
