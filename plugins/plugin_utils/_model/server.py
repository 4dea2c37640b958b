# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role minio_server installs on a node. restart.py decides when that takes effect."""

from __future__ import annotations

import hashlib
import json
import re
from dataclasses import dataclass
from functools import cached_property
from urllib.parse import urlsplit

from ansible_collections.oracle1.minio.plugins.module_utils._common import envfile

from .._network.addresses import is_loopback, url
from .._server import node
from .._topology.drive_plan import plan_drives
from .cluster import Cluster
from .release import Release
from .restart import Request
from .variables import Data

CONFIG = "/etc/minio/config.yml"
OWN_KMS = re.compile("MINIO_KMS_(SECRET_KEY|SECRET_KEY_FILE|KES_ENDPOINT|SERVER)$")
# A drill sends nothing to the real cluster's receivers, and does not share its etcd.
NOT_IN_A_DRILL = re.compile("MINIO_(NOTIFY|AUDIT|LOGGER|ETCD)_(?!.*_(?i:drill)$)")


@dataclass
class Server:
    cluster: Cluster
    release: Release

    # The binary

    def _artifact(self, component: str) -> Data:
        """The binary on the controller, if this run has needed one."""
        built = self.cluster.own.artifacts.get(component, {})
        return built.get(self.cluster.architecture, {}) if built else {}

    @property
    def artifact(self) -> Data:
        return self._artifact("server")

    @property
    def client_artifact(self) -> Data:
        return self._artifact("client")

    @cached_property
    def release_dir(self) -> str:
        name = Request.of(self.cluster).release or self.artifact.get("release") or self.release.name
        return f"{self.cluster.var['__minio_server_install_dir']}/{name}"

    @property
    def binary(self) -> str:
        return f"{self.release_dir}/minio"

    @property
    def is_staged(self) -> bool:
        """Whether this run has found the same intact binary of the release on all nodes."""
        found = {self.cluster.on(host).node.get("binary", "") for host in self.cluster.nodes}
        return len(found) == 1 and found.pop().endswith(f"  {self.binary}")

    @cached_property
    def majority(self) -> Data:
        return node.majority_binary(
            self.cluster.on(host).checksums for host in self.cluster.playing
        )

    @property
    def checksum(self) -> str:
        """As a line of sha256sum: that of most nodes' binary, or else of the controller's."""
        return self.majority["checksum"] or f"{self.artifact.get('sha256') or ''}  {self.binary}"

    @property
    def lacks_binary(self) -> bool:
        return self.cluster.own.checksums[self.cluster.host].get("stdout", "") != self.checksum

    @property
    def architectures(self) -> list[str]:
        """Those of the nodes whose facts are known."""
        known = (
            self.cluster.on(host).system for host in self.cluster.groups.get("minio_server", ())
        )
        return [facts["architecture"] for facts in known if "architecture" in facts]

    @property
    def lacks_client(self) -> bool:
        """Whether a node of the play lacks the release of mc."""
        wanted = self.cluster.var["minio_release_client"]
        return any(self.cluster.on(host).node["client"] != wanted for host in self.cluster.playing)

    # Drives

    @cached_property
    def paths(self) -> list[str]:
        return [drive["path"].rstrip("/") for drive in self.cluster.var["minio_server_drives"]]

    @cached_property
    def drive_plan(self) -> Data:
        seen = self.cluster.own.needed("node")["drives"]
        return plan_drives(self.cluster.var["minio_server_drives"], seen)

    @property
    def must_mount(self) -> bool:
        plan = self.drive_plan
        return bool(plan["problems"]) or any(drive["due"] for drive in plan["drives"])

    @property
    def is_provided(self) -> bool:
        """Whether the node has its drives and the release, and nothing forbids its settings."""
        return self.is_staged and not self.must_mount and not self.would_encrypt_by_default

    @cached_property
    def _empty_drives(self) -> dict[str, list[str]]:
        cluster = self.cluster
        if all(drive["format_json"] for drive in cluster.own.node["drives"]):
            return {"mounted": [], "new": []}
        pools = cluster.var["minio_server_pools"]
        hosts = {host for pool in pools for host in pool["hosts"] if host in cluster.inventory}
        seen = {host: cluster.on(host).node.get("drives", []) for host in {cluster.host, *hosts}}
        return node.empty_drives(seen, pools, cluster.host)

    @property
    def has_replaced_drives(self) -> bool:
        """Whether empty drives are mounted in a pool that already has data."""
        return bool(self._empty_drives["mounted"]) and not self._empty_drives["new"]

    @property
    def empty_drive_files(self) -> list[dict[str, str]]:
        var = self.cluster.var
        return node.drive_files(
            self._empty_drives,
            f"{var['__minio_server_install_dir']}/new-drives",
            var.optional("__minio_server_new_drive_buckets", []),
            var["minio_server_user"],
            var["minio_server_group"],
        )

    # Encryption

    @property
    def has_key(self) -> bool:
        """Whether the role supplies the key, because the settings name no other key and no KMS."""
        wanted = self.cluster.var["minio_server_encryption"] != "none"
        return wanted and not any(map(OWN_KMS.match, self.cluster.settings))

    @property
    def _key_dir(self) -> str:
        return self.cluster.var["__minio_server_key_dir"]

    @property
    def key_file(self) -> str:
        return f"{self._key_dir}/{self.cluster.var['__minio_server_keys']['file']}"

    @property
    def key_files(self) -> list[Data]:
        var = self.cluster.var
        # Never overwrite the only copy of a key, or the encrypted objects become unreadable.
        keeps = f"sh -c 'test ! -e $0 || grep -qxFf $0 {self._key_dir}/encryption-*.keys'"
        key = {
            "path": self.key_file,
            "secret": var["__minio_server_keys"]["text"],
            "owner": var["minio_server_user"],
            "group": var["minio_server_group"],
            "mode": "0400",
            "validate": f"{keeps} {self.key_file}",
        }
        return [{"path": self._key_dir, "state": "directory"}, key] if self.has_key else []

    @property
    def would_encrypt_by_default(self) -> bool:
        """Whether only the default would turn on encryption on a node that has none."""
        cluster = self.cluster
        return (
            cluster.own.node["encryption"]["plain"]
            and self.has_key
            and cluster.var["minio_server_encryption"] == "buckets"
            and "minio_server_encryption" not in cluster.inventory[cluster.host]
        )

    # The environment

    @property
    def uses_config(self) -> bool:
        return self.cluster.topology["style"] == "file"

    @property
    def config(self) -> Data:
        return {"version": "v2", "pools": self.cluster.topology["config_pools"]}

    @property
    def certs_dir(self) -> str:
        """Empty without TLS: MinIO exits if it finds certificates while its endpoints use http."""
        return self.cluster.var["minio_tls_dir"] if self.cluster.tls else "/run/minio/certs"

    @property
    def _trusted(self) -> list[str]:
        """The checksums of the CA files. In check mode on a new host, what ca.crt would have."""
        cluster = self.cluster
        if not cluster.tls:
            return []
        found = cluster.own.node["certificates"]["authorities"]
        if not found and cluster.var["ansible_check_mode"] and cluster.var["__minio_ca"]:
            return [hashlib.sha1(cluster.var["__minio_ca"].encode()).hexdigest()]
        return found

    @property
    def _options(self) -> str:
        """Only these may differ between nodes: MinIO compares all other settings with its peers."""
        var = self.cluster.var
        listen = var["minio_server_listen_address"] or ""
        return (
            f"--address {listen}:{var['minio_server_api_port']} "
            f"--console-address {listen}:{var['minio_server_console_port']} "
            # Without --json, an error would span many lines of the journal.
            f"--certs-dir {self.certs_dir} --json{f' --config {CONFIG}' * self.uses_config}"
        )

    @property
    def own_settings(self) -> dict[str, str | int | None]:
        """The environment variables that the role sets. None leaves one out."""
        var, topology, given = self.cluster.var, self.cluster.topology, self.cluster.settings
        inline = (
            None
            if var["minio_server_inline_objects"] is None
            else var.flag("minio_server_inline_objects")
        )
        days, trusted = var.number("minio_server_set_aside_days"), self._trusted

        def unless_given(name: str, value: str | None) -> dict[str, str | None]:
            return {name: None if name in given else value or None}

        return {
            "MINIO_ROOT_USER": var["minio_server_root_user"],
            "MINIO_ROOT_PASSWORD": var["minio_server_root_password"],
            "MINIO_VOLUMES": None if self.uses_config else " ".join(topology["volumes"]),
            "MINIO_OPTS": self._options,
            # The environment overrides `mc admin config set storage_class`.
            "MINIO_STORAGE_CLASS_STANDARD": f"EC:{topology['parity']}"
            if topology["drives"] > 1
            else None,
            # Without our patches, it is unsafe to store small objects in their metadata (DATA-5).
            "MINIO_STORAGE_CLASS_INLINE_BLOCK": None if inline else "0",
            # This overrules that 0. Only patched builds read it, so it can stay after a rollback.
            "ORACLE1_INLINE_OBJECTS": "off" if inline is False else "on",
            "ORACLE1_CHANGE_LOG": var["__minio_change_log"],
            "ORACLE1_CHANGE_LOG_MIB": var.number("minio_server_change_log_mib"),
            # Without the default, so that a cluster on a pinned build needs no restart for it.
            "ORACLE1_SET_ASIDE_DAYS": None if days == 7 else days,
            "ORACLE1_OPTIONAL_APIS": ",".join(sorted(var["minio_server_optional_apis"])) or None,
            "MINIO_KMS_SECRET_KEY_FILE": self.key_file if self.has_key else None,
            **unless_given(
                "MINIO_KMS_AUTO_ENCRYPTION",
                "on" if var["minio_server_encryption"] == "all" else None,
            ),
            **unless_given("MINIO_DOMAIN", var["minio_domain"]),
            # Longer than nginx's timeout, so that only nginx ends an idle transfer.
            **unless_given("MINIO_IDLE_TIMEOUT", f"{var.number('__minio_client_timeout') + 30}s"),
            "MINIO_UPDATE": "off",
            # The admin API shows this mark. The modules of a drill refuse a server without it.
            "MINIO_DRILL": "on" if var.flag("minio_drill") else None,
            # MinIO reads its configuration and the CAs only at startup. These checksums in the
            # running process show whether it needs a restart.
            "ORACLE1_CONFIG_REVISION": _sha256(json.dumps(self.config))
            if self.uses_config
            else None,
            "ORACLE1_CA_REVISION": _sha256("".join(trusted)) if trusted else None,
        }

    @property
    def environment(self) -> list[str]:
        settings = self.cluster.settings
        if self.cluster.var.flag("minio_drill"):
            settings = {name: settings[name] for name in settings if not NOT_IN_A_DRILL.match(name)}
        return envfile.lines(self.own_settings, settings, self.cluster.topology["problems"])

    # Other files

    @property
    def writes_names(self) -> bool:
        return self.cluster.var.flag("minio_server_manage_hosts_file")

    @property
    def name_files(self) -> list[Data]:
        """Our block in /etc/hosts. It is removed only if every name also resolves without it."""
        cluster = self.cluster
        if not self.writes_names and cluster.own.preflight.get("only_in_block") != []:
            return []
        names = cluster.nodes if self.writes_names else []
        lines = "".join(f"{self._address(name)} {name}\n" for name in names)
        return [{**cluster.var["__minio_server_name_block"], "content": lines}]

    def _address(self, host: str) -> str:
        if self.cluster.var.flag("minio_vpn"):
            return self.cluster.peer(host)
        if not self.cluster.addresses[host]:
            raise ValueError(
                f"The address of {host} is not known. Run without --limit, or set minio_address "
                "for that host."
            )
        return self.cluster.addresses[host][0]

    @property
    def graph_servers(self) -> list[Data]:
        """The console's Prometheus servers. One that listens on loopback serves only its host."""
        cluster = self.cluster
        found: list[Data] = []
        for host in cluster.monitors:
            its = cluster.inventory[host]
            listen = (its.optional("minio_prometheus_listen_address") or "").strip("[]")
            if host == cluster.host or not is_loopback(listen):
                address = listen if is_loopback(listen) else cluster.peer(host)
                path = urlsplit(its.optional("minio_prometheus_external_url") or "").path
                base = url(address, cluster.scheme, cluster.var["minio_prometheus_port"])
                found.append(
                    {
                        "url": base + path.rstrip("/"),
                        "user": str(cluster.var["minio_prometheus_web_user"]),
                        "password": str(cluster.var["minio_prometheus_web_password"]),
                    }
                )
        return found

    @property
    def client_config(self) -> Data:
        """mc prefers the VIP, then this node's load balancer, then another, then the node."""
        cluster = self.cluster
        host = (
            cluster.host if cluster.is_balancer or not cluster.balancers else cluster.balancers[0]
        )
        alias = {
            "url": url(cluster.vip or cluster.peer(host), cluster.scheme, cluster.entry_port),
            "accessKey": cluster.var["minio_api_access_key"],
            "secretKey": cluster.var["minio_api_secret_key"],
            "api": "S3v4",
            "path": "auto",
        }
        return {"version": "10", "aliases": {cluster.var["minio_cluster_name"]: alias}}

    @property
    def client_ca(self) -> list[Data]:
        var = self.cluster.var
        return (
            [{"path": var["__minio_client_ca_file"], "content": var["__minio_ca"]}]
            if var["__minio_ca"]
            else []
        )


def _sha256(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()
