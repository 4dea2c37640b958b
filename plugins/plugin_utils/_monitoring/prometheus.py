# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the Prometheus and Alertmanager configurations as plain data, to be written as YAML.

Secrets are returned separately, by file name, and the configuration refers to those files.
Alertmanager before 0.25 needs the SMTP password and the PagerDuty key inline.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Callable

from ansible.module_utils.parsing.convert_bool import boolean

from .._network.addresses import bracketed, is_ip, is_loopback, route_prefix

Data = Mapping[str, Any]

# Matches the metrics that both MinIO's node endpoint and its cluster endpoint export. They are kept
# from the node endpoint only, so that sums do not count a request twice.
NODE_SCOPE = "minio_(s3|inter_node|software|notify|node_iam|node_replication_backlog|node_tier)_.*"
# Matches the per-bucket histograms, which are dropped: they make up most of the series, and no
# query uses them.
DISTRIBUTIONS = "minio_(cluster_usage_buckets_object|bucket_objects)_.*distribution"
# Matches the cluster-wide metrics whose `server` label is dropped. The label names the node that
# happened to respond, and would split one continuous series into one broken series per node.
WHOLE = (
    "minio_(usage|cluster_(bucket|capacity|drive|health|ilm|nodes|objects|replication|usage|write)"
    "|bucket_(quota|replication|usage))_.*"
)
# Matches the name and the label `api` of the series that MinioSlowerThanPeers needs.
DRIVE_SPEED = "minio_system_drive_(health;|api_latency_micros;storage.RenameData)"
JOBS = (
    "minio-cluster",
    "minio-bucket",
    "minio-usage",
    "minio-node",
    "minio-resource",
    "minio-bucket-requests",
    "minio-drive-latency",
    "node",
    "prometheus",
    "alertmanager",
)
KINDS = ("email", "webhook", "slack", "pagerduty")
# The options that each type of alert receiver in minio_prometheus_receivers must have.
REQUIRED = {
    "email": ("to", "from", "smarthost"),
    "webhook": ("url",),
    "slack": ("url", "channel"),
    "pagerduty": ("routing_key",),
}
SECRETS = {
    "email": {"password": "auth_password_file"},
    "webhook": {"password": "password_file", "token": "credentials_file"},
    "slack": {"url": "api_url_file"},
    "pagerduty": {"routing_key": "routing_key_file"},
}
# Alertmanager options that read a secret from a file, and exist only since version 0.25. For older
# versions, as on Ubuntu 22.04, the secret is written into alertmanager.yml itself.
SINCE_0_25 = ("auth_password_file", "routing_key_file")

# The boolean options of alert receivers and routes. They are converted, because an inventory can
# give them as strings such as "yes".
SWITCHES = ("require_tls", "continue")

_OUTAGE = (
    "MinioClusterMetricsMissing",
    "MinioErrorRatio",
    "MinioApiErrors",
    "MinioSlowRequests",
    "MinioQuorumMarginGone",
)
_ABSENCE = (
    "MinioQuorumMarginGone",
    "MinioRedundancyReduced",
    "MinioBalancerUpstreamFailing",
    "MinioSplitView",
)
_DELAY = ("MinioReplicationLate", "MinioReplicationBacklog")
# While the alert of a cause fires, its symptoms send no message if these labels are equal.
INHIBITS = (
    ("MinioNodeDown", ("MinioTargetDown", "MinioCollectorStale"), ("node",)),
    ("MinioNodeDown", _ABSENCE, ()),
    ("MinioDriveOffline", ("MinioDriveErrors",), ("node", "drive")),
    ("MinioDriveOffline", ("MinioRedundancyReduced",), ()),
    ("MinioSlowerThanPeers", ("MinioSlowRequests",), ()),
    ("MinioDriveHealing", ("MinioRedundancyReduced",), ()),
    ("MinioReplicationFailing", ("MinioReplicationBacklog",), ()),
    ("MinioWriteQuorumLost", ("MinioBalancerNotServing", *_OUTAGE), ()),
    ("MinioBalancerNotServing", _OUTAGE, ()),
    # By node: a load balancer that serves and still does not take the VIP has another fault.
    ("MinioBalancerNotServing", ("MinioVipMissing",), ("node",)),
    # Neither has a node: these are the other cluster-wide scrapes.
    ("MinioClusterMetricsMissing", ("MinioTargetDown",), ("node",)),
    ("MinioErrorRatio", ("MinioApiErrors",), ()),
    ("MinioScannerStalled", ("MinioUsageStale",), ()),
    ("MinioBackupFailed", ("MinioBackupTooOld",), ("node",)),
    ("MinioTierUnreachable", ("MinioIlmBacklog",), ()),
    ("MinioReplicationTargetOffline", ("Minio(Site)?ReplicationFailing", *_DELAY), ()),
    ("MinioSiteReplicationFailing", _DELAY, ()),
    ("MinioReplicationFailing", ("MinioReplicationLate",), ("bucket",)),
    ("MinioCapacityCritical", ("MinioCapacityHigh", "MinioFullSoon"), ()),
    ("MinioCertificateExpiryCritical", ("MinioCertificateExpiry",), ("node", "endpoint")),
)


class PrometheusError(Exception):
    """An invalid alerting setting. The message names the variable, the value and the fix."""


def bcrypt_hash(password: str, salt: str) -> str:
    """The bcrypt hash of a password, identical on every controller.

    Ansible's own `password_hash` gives different results in different versions of Ansible.
    """
    try:
        import bcrypt
    except ImportError as error:
        raise ValueError(f"{error}; install the Python library bcrypt on the controller") from error
    # bcrypt uses the first 72 bytes of a password, and bcrypt 5 rejects longer input.
    return bcrypt.hashpw(password.encode()[:72], f"$2b$10${salt}".encode()).decode()


def seconds(base: float | str, pace: float | str, least: int = 1) -> str:
    """Format `base` seconds as a Prometheus duration, such as "15s".

    The duration is multiplied by `pace`, which tests set below 1 to run faster.
    """
    return f"{max(least, round(float(base) * float(pace)))}s"


def join(address: str, port: int | str) -> str:
    return f"{bracketed(address)}:{port}"


def _scrape_file(inputs: Data) -> dict[str, Any]:
    """Build a file for scrape_config_files, beside which token and CA are."""
    ours = config(
        {
            **inputs,
            "monitors": [],
            "listen_address": "",
            "extra_scrape_configs": [],
            # A single load balancer could be down.
            "cluster_hosts": inputs["servers"],
            "ports": {**inputs["ports"], "cluster": inputs["ports"]["minio"]},
            "ca_file": "ca.crt",
            "token_file": "token",
        }
    )
    for job in ours["scrape_configs"]:
        for key in ("scrape_interval", "scrape_timeout"):
            job.setdefault(key, ours["global"][key])
        # Job names must be unique there, and rules and dashboards select by the label.
        job["relabel_configs"] = [{"target_label": "job", "replacement": job["job_name"]}]
        job["job_name"] = f"{inputs['cluster']}-{job['job_name']}"
    return {"scrape_configs": ours["scrape_configs"]}


def config(inputs: Data, external: bool = False) -> dict[str, Any]:
    """Build the content of prometheus.yml as a dict.

    `inputs`: cluster (name), pace, interval (s), servers, monitors (names), addresses (by name),
    cluster_hosts (names, for cluster-wide metrics), ports (minio, cluster, node, prometheus,
    alertmanager), tls, ca_file, server_name, token_file, web_tls, web_user, web_password_file,
    buckets (names), remote_write (passed on unchanged), rule_files, extra_scrape_configs,
    host (its own name), listen_address, external_urls (prometheus, alertmanager).
    `external`: return only the scrape jobs, for a Prometheus that the user runs.
    """
    if external:
        return _scrape_file(inputs)
    cluster, ports = inputs["cluster"], inputs["ports"]
    interval = seconds(inputs["interval"], inputs["pace"], 2)
    minio: dict[str, Any] = {
        "authorization": {"credentials_file": inputs["token_file"]},
        "scheme": "https" if inputs["tls"] else "http",
    }
    node = (
        {
            **minio,
            "tls_config": {"ca_file": inputs["ca_file"], "server_name": inputs["server_name"]},
        }
        if inputs["tls"]
        else minio
    )
    once = {**minio, "tls_config": {"ca_file": inputs["ca_file"]}} if inputs["tls"] else minio
    web: dict[str, Any] = {
        "basic_auth": {"username": inputs["web_user"], "password_file": inputs["web_password_file"]}
    }
    if inputs["web_tls"]:
        web |= {"scheme": "https", "tls_config": {"ca_file": inputs["ca_file"]}}

    def each(names: Iterable[str], port: str, **labels: str) -> list[dict[str, Any]]:
        return [
            {
                "targets": [join(inputs["addresses"][name], ports[port])],
                "labels": {"cluster": cluster, "node": name, **labels},
            }
            for name in names
        ]

    prefixes = {name: route_prefix(url) for name, url in inputs.get("external_urls", {}).items()}
    listen = str(inputs.get("listen_address") or "").strip("[]")

    def monitoring(service: str) -> dict[str, Any]:
        """Build the scrape job of Prometheus or Alertmanager."""
        groups = each(inputs["monitors"], service)
        if is_loopback(listen):
            # The other monitoring hosts are unreachable.
            (own,) = each([inputs["host"]], service)
            groups = [{**own, "targets": [join(listen, ports[service])]}]
        path = {"metrics_path": f"{prefixes[service]}/metrics"} if prefixes.get(service) else {}
        return {**web, **path, "static_configs": groups}

    def through(path: str, dropped: str = "") -> dict[str, Any]:
        addresses = [
            join(inputs["addresses"][name], ports["cluster"]) for name in inputs["cluster_hosts"]
        ]
        targets = [{"targets": addresses, "labels": {"cluster": cluster}}]
        return {
            "metrics_path": path,
            **once,
            "static_configs": targets,
            "metric_relabel_configs": relabelled(dropped),
        }

    def relabelled(dropped: str) -> list[dict[str, Any]]:
        """Build rules that give a cluster-wide metric the same labels, whichever node sent it."""
        name, servers = ["__name__"], inputs["servers"]
        rules: list[dict[str, Any]] = [
            {"source_labels": name, "regex": WHOLE, "target_label": "server", "replacement": ""}
        ]
        if dropped:
            rules.insert(0, {"source_labels": name, "regex": dropped, "action": "drop"})
        if len(inputs["cluster_hosts"]) > 1:
            rules.append({"target_label": "instance", "replacement": cluster})
        if len(servers) == 1:
            # In a single-node cluster, MinIO labels itself 127.0.0.1. Replace that with the node's
            # name.
            rules.append(
                {
                    "source_labels": ["server"],
                    "regex": "127\\.0\\.0\\.1(:[0-9]+)",
                    "target_label": "server",
                    "replacement": f"{servers[0]}$1",
                }
            )
        return rules

    resource = through("/minio/v2/metrics/resource")
    resource["metric_relabel_configs"].append(
        {"source_labels": ["server"], "regex": "(.+):[0-9]+", "target_label": "node"}
    )

    jobs: dict[str, dict[str, Any]] = {
        "minio-cluster": through("/minio/v2/metrics/cluster", NODE_SCOPE),
        "minio-bucket": through("/minio/v2/metrics/bucket", DISTRIBUTIONS),
        "minio-usage": through("/minio/metrics/v3/cluster/usage/buckets", DISTRIBUTIONS),
        "minio-node": {
            "metrics_path": "/minio/v2/metrics/node",
            **node,
            "static_configs": each(inputs["servers"], "minio"),
        },
        # Only these drive metrics name the erasure set.
        "minio-drive-latency": {
            "metrics_path": "/minio/metrics/v3/system/drive",
            **node,
            "static_configs": each(inputs["servers"], "minio"),
            "metric_relabel_configs": [
                {"source_labels": ["__name__", "api"], "regex": DRIVE_SPEED, "action": "keep"}
            ],
        },
        # This scrape job reads MinIO's resource metrics (CPU, memory, drives). Any one node reports
        # them for the whole cluster.
        "minio-resource": resource,
        "node": {"static_configs": each(inputs["addresses"], "node")},
        "prometheus": monitoring("prometheus"),
        "alertmanager": monitoring("alertmanager"),
    }
    if inputs["buckets"]:
        jobs["minio-bucket-requests"] = {
            **node,
            "static_configs": [
                group
                for bucket in inputs["buckets"]
                for group in each(
                    inputs["servers"],
                    "minio",
                    bucket=bucket,
                    __metrics_path__=f"/minio/metrics/v3/bucket/api/{bucket}",
                )
            ],
        }
    for name in ("minio-bucket", "minio-usage"):
        # Scrape the bucket and usage metrics less often: MinIO refreshes them only once a minute.
        jobs[name]["scrape_interval"] = seconds(4 * float(inputs["interval"]), inputs["pace"], 5)
    notified = {
        group["labels"]["node"]: group["targets"][0]
        for group in jobs["alertmanager"]["static_configs"]
    }
    prefix = {"path_prefix": prefixes["alertmanager"]} if prefixes.get("alertmanager") else {}
    alertmanagers = []
    if inputs["web_tls"] and notified.pop(inputs.get("host"), None):
        # This connection stays on the host. Unverified, it works with an expired certificate, too.
        local = join(
            "127.0.0.1" if listen in ("", "0.0.0.0", "::") else listen, ports["alertmanager"]
        )
        unverified = {
            "tls_config": {"insecure_skip_verify": True},
            "static_configs": [{"targets": [local]}],
        }
        alertmanagers.append({**web, **prefix, **unverified})
    if notified:
        alertmanagers.append(
            {**web, **prefix, "static_configs": [{"targets": list(notified.values())}]}
        )
    return {
        "global": {
            "scrape_interval": interval,
            "scrape_timeout": seconds(min(10, float(inputs["interval"])), inputs["pace"], 2),
            "evaluation_interval": interval,
            "external_labels": {"cluster": cluster},
        },
        "rule_files": list(inputs["rule_files"]),
        "alerting": {"alertmanagers": alertmanagers},
        "scrape_configs": [
            {"job_name": name, **job} for name, job in jobs.items() if job["static_configs"]
        ]
        + list(inputs["extra_scrape_configs"]),
        **({"remote_write": list(inputs["remote_write"])} if inputs["remote_write"] else {}),
    }


def gossip(inputs: Data) -> list[str]:
    """The arguments that join the Alertmanagers, so that they send each message once.

    `inputs`: those of `config`, the port `gossip`, and monitor_ips as from `targets`.
    """
    addresses, port = inputs.get("monitor_ips") or inputs["addresses"], inputs["ports"]["gossip"]
    own = addresses[inputs["host"]]
    peers = [addresses[name] for name in inputs["monitors"] if name != inputs["host"]]
    peers = list(filter(None, peers))
    # An Alertmanager can only advertise an IP address.
    if not peers or not is_ip(own) or is_loopback(str(inputs["listen_address"]).strip("[]")):
        return ["--cluster.listen-address="]
    return [
        f"--cluster.listen-address=0.0.0.0:{port}",
        f"--cluster.advertise-address={join(own, port)}",
        f"--cluster.peer-timeout={seconds(15, inputs['pace'], 3)}",
        *(f"--cluster.peer={join(peer, port)}" for peer in peers),
    ]


def receiver_problems(
    receivers: Sequence[Data], routes: Sequence[Data], heartbeat: str | None = ""
) -> list[str]:
    """Error messages for minio_prometheus_receivers and minio_prometheus_routes."""
    found, names = [], [str(receiver.get("name")) for receiver in receivers]
    for name in sorted({name for name in names if names.count(name) > 1}):
        found.append(
            f"minio_prometheus_receivers: the name {name} is used more than once; give each "
            "receiver its own name"
        )
    for receiver in receivers:
        place = f"minio_prometheus_receivers, {receiver.get('name')}"
        kinds = [kind for kind in KINDS if receiver.get(kind)]
        if not kinds:
            found.append(
                f"{place}: the receiver has no channel for notifications; add one of "
                f"{', '.join(KINDS)}"
            )
        for kind in kinds:
            found += [
                f"{place}: {kind} lacks {key}"
                for key in REQUIRED[kind]
                if not receiver[kind].get(key)
            ]
    named = [("routes", route.get("receiver")) for route in routes]
    for variable, chosen in named + [("heartbeat", heartbeat)] * bool(heartbeat):
        if chosen not in names:
            found.append(
                f"minio_prometheus_{variable}: there is no receiver {chosen!r}; name "
                f"one of {', '.join(names) or 'none'}"
            )
    return found


def alertmanager(inputs: Data) -> dict[str, Any]:
    """Build the content of alertmanager.yml (`config`) and of its secret files (`secrets`).

    `secrets` is keyed by file name in `secrets_dir`. The first receiver gets the alerts that match
    no route. Without receivers, alerts are still shown but no notification is sent.

    `inputs`: receivers, routes, pace, secrets_dir, secrets_inside (for Alertmanager before 0.25),
    heartbeat (a receiver), group_wait, group_interval, repeat_interval (s).
    """
    problems = receiver_problems(inputs["receivers"], inputs["routes"], inputs.get("heartbeat"))
    if problems:
        raise PrometheusError("; ".join(problems))
    secrets: dict[str, str] = {}
    receivers = [
        _receiver(receiver, inputs["secrets_dir"], secrets, bool(inputs.get("secrets_inside")))
        for receiver in inputs["receivers"]
    ]
    pace = inputs["pace"]
    heartbeat = inputs.get("heartbeat")
    routes = [_given(route) for route in inputs["routes"]]
    if heartbeat:
        minute = seconds(60, pace, 2)
        # A repeat is sent at the first group interval after it is due.
        timing = {"group_wait": "0s", "group_interval": minute, "repeat_interval": "1s"}
        routes.insert(
            0, {"receiver": heartbeat, "matchers": ['alertname="MinioHeartbeat"'], **timing}
        )
    if all(receiver["name"] == heartbeat for receiver in receivers):
        receivers.append({"name": "nobody"})
    return {
        "secrets": secrets,
        "config": {
            "route": {
                "receiver": next(one["name"] for one in receivers if one["name"] != heartbeat),
                "group_by": ["alertname", "cluster"],
                "group_wait": seconds(inputs["group_wait"], pace),
                "group_interval": seconds(inputs["group_interval"], pace),
                "repeat_interval": seconds(inputs["repeat_interval"], pace, 60),
                "routes": routes,
            },
            "receivers": receivers,
            "inhibit_rules": [
                {
                    "source_matchers": [f'alertname="{source}"'],
                    "target_matchers": [f'alertname=~"{"|".join(targets)}"'],
                    "equal": ["cluster", *equal],
                }
                for source, targets, equal in INHIBITS
            ],
        },
    }


def _given(options: Data) -> dict[str, Any]:
    """Drop the null options of an alert receiver or route, and convert its boolean options."""
    return {
        key: boolean(value) if key in SWITCHES else value
        for key, value in options.items()
        if value is not None
    }


def _receiver(receiver: Data, folder: str, secrets: dict[str, str], inside: bool) -> dict[str, Any]:
    made: dict[str, Any] = {"name": receiver["name"]}
    for kind in KINDS:
        wanted = _given(receiver.get(kind) or {})
        if not wanted:
            continue
        files = {}
        for key, names_file in SECRETS[kind].items():
            if inside and wanted.get(key) and names_file in SINCE_0_25:
                files[names_file.removesuffix("_file")] = str(wanted.pop(key))
            elif wanted.get(key):
                name = str(receiver["name"]).replace("%", "%25").replace("/", "%2F")
                file = f"alertmanager-{name}-{kind}-{key}"
                secrets[file] = str(wanted.pop(key))
                files[names_file] = f"{folder}/{file}"
        made[f"{kind}_configs"] = [_BUILD[kind](wanted, files)]
    return made


def _email(wanted: Data, files: Data) -> dict[str, Any]:
    user = {"auth_username": wanted["username"]} if wanted.get("username") else {}
    plain = {key: value for key, value in wanted.items() if key not in ("username",)}
    return {"send_resolved": True, **plain, **user, **files}


def _webhook(wanted: Data, files: Data) -> dict[str, Any]:
    http: dict[str, Any] = {}
    if "credentials_file" in files:
        http["authorization"] = {"credentials_file": files["credentials_file"]}
    elif "password_file" in files:
        http["basic_auth"] = {
            "username": wanted.get("username", ""),
            "password_file": files["password_file"],
        }
    if wanted.get("ca_file"):
        http["tls_config"] = {"ca_file": wanted["ca_file"]}
    return {"send_resolved": True, "url": wanted["url"], **({"http_config": http} if http else {})}


def _plain(wanted: Data, files: Data) -> dict[str, Any]:
    return {"send_resolved": True, **wanted, **files}


_BUILD: dict[str, Callable[[Data, Data], dict[str, Any]]] = {
    "email": _email,
    "webhook": _webhook,
    "slack": _plain,
    "pagerduty": _plain,
}
