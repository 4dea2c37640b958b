# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variable checks: each invalid value is reported with the variable and the fix."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import (
    credentials as preflight_credentials,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import (
    options as preflight_options,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import (
    settings as preflight_settings,
)
from tests.unit.preflight.cluster import MASTER, NODES, PASSWORD, check_variables, mentions, spec


def everywhere(**values):
    return lambda cluster: cluster.set(**values)


def on(host, **values):
    return lambda cluster: cluster.hosts[host].update(values)


def secret(**values):
    return lambda cluster: cluster.set_secret(**values)


def secret_on(host, **values):
    return lambda cluster: cluster.secrets[host].update(values)


def settings(**values):
    return secret(settings=values)


def pools(*members):
    return everywhere(
        pools=[{"hosts": hosts, "drives": ["/mnt/minio/drive1"]} for hosts in members]
    )


BAD = {
    # Invalid inventory groups and pools.
    "no nodes": (
        lambda c: c.groups.update(minio_server=[]),
        ["group minio_server", "empty"],
    ),
    "pools empty": (everywhere(pools=[]), ["minio_server_pools", "empty"]),
    "pools as a string": (
        everywhere(pools="minio1"),
        ["minio_server_pools", "empty"],
    ),
    "pool host outside the group": (
        pools([*NODES, "minio9"]),
        ["minio_server_pools", "minio9", "group minio_server"],
    ),
    "node without a pool": (
        lambda c: c.groups["minio_server"].append("minio4"),
        ["minio4", "no pool", "minio_server_pools"],
    ),
    "host in two pools": (
        pools(NODES, ["minio3", "minio4", "minio5"]),
        ["minio3", "pool 1", "pool 2"],
    ),
    "host twice": (
        pools(["minio1", "minio2", "minio2"]),
        ["minio2", "2 times"],
    ),
    "host with port": (
        pools(["minio1:9000", "minio2", "minio3"]),
        ["'minio1:9000'", "host name"],
    ),
    "misspelt key of a pool": (
        everywhere(pools=[{"hosts": NODES, "drivs": ["/d"]}]),
        ["drivs", "hosts, drives, parity and set_size"],
    ),
    "pools differ": (
        on("minio2", pools=[{"hosts": NODES[:2], "drives": ["/mnt/minio/drive1"]}]),
        ["minio_server_pools differs", "group_vars/all"],
    ),
    # Unsafe or impossible erasure coding layouts.
    "two nodes": (pools(NODES[:2]), ["loss of one node"]),
    "parity zero": (
        everywhere(parity=0),
        ["minio_server_parity: 1", "66.7%", "minio_preflight_allow_node_loss_unsafe: true"],
    ),
    "parity too high": (
        everywhere(parity=2),
        ["parity 2", "3 drives", "minio_server_parity: 1"],
    ),
    "parity as a string": (
        everywhere(parity="high"),
        ["'high'", "minio_server_parity: 1"],
    ),
    "parity differs": (
        on("minio3", parity=0),
        ["minio_server_parity", "group_vars/all", "null on minio1, minio2; 0 on minio3"],
    ),
    "set drive count": (
        settings(MINIO_ERASURE_SET_DRIVE_COUNT=4),
        ["MINIO_ERASURE_SET_DRIVE_COUNT is 4", "3 drives"],
    ),
    # Invalid names, TLS settings and ports.
    "cluster name": (
        everywhere(cluster_name="my cluster"),
        ["minio_cluster_name is 'my cluster'", "letters, digits"],
    ),
    "TLS source": (
        everywhere(tls_source="letsencrypt"),
        ["minio_tls_source is 'letsencrypt'", "private_ca, files, none"],
    ),
    "TLS source differs": (
        on("minio1", tls_source="none"),
        [
            "minio_tls_source",
            "group_vars/all",
            '"none" on minio1; "private_ca" on minio2, minio3, lb1',
        ],
    ),
    "port as a string": (
        everywhere(api_port="s3"),
        ["minio_server_api_port is 's3'", "1 to 65535"],
    ),
    "port too high": (
        everywhere(console_port=90001),
        ["minio_server_console_port is 90001", "1 to 65535"],
    ),
    "ports equal": (
        everywhere(console_port=9001),
        ["minio_server_console_port", "minio_server_api_port", "9001 on minio1"],
    ),
    "port differs": (
        on("minio2", api_port=9100),
        ["minio_server_api_port", "group_vars/all", "9001 on minio1, minio3, lb1; 9100 on minio2"],
    ),
    "balancer port": (everywhere(lb_port=0), ["minio_lb_port is 0", "1 to 65535"]),
    "balancer ports equal": (
        everywhere(lb_port=9010),
        ["minio_lb_console_port", "minio_lb_port", "9010 on lb1"],
    ),
    "balancer on a node": (
        lambda c: (c.groups.update(minio_lb=["minio1"]), c.set(lb_port=9001)),
        ["minio_lb_port", "minio_server_api_port", "9001 on minio1", "another port"],
    ),
    "release differs": (
        on("minio1", release="RELEASE.2025-09-07T16-13-09Z"),
        ["minio_release differs", "group_vars/all"],
    ),
    # Invalid drive lists.
    "no drives": (
        everywhere(drives=[]),
        ["minio1: minio_server_drives", "not set", "device, uuid or label"],
    ),
    "drives unset": (everywhere(drives=None), ["minio_server_drives", "not set"]),
    "drives as a string": (
        everywhere(drives="/mnt/minio/drive1"),
        ["minio_server_drives", "not a list"],
    ),
    "drive as a string": (
        everywhere(drives=["/mnt/minio/drive1"]),
        ["minio_server_drives[1]", "path: /mnt/minio/drive1"],
    ),
    "misspelt key of a drive": (
        everywhere(drives=[spec(fromat=True)]),
        ["minio_server_drives[1]", "fromat", "label and format"],
    ),
    "drive without path": (
        everywhere(drives=[{"label": "MINIO1"}]),
        ["minio_server_drives[1]", "path None", "absolute path"],
    ),
    "path relative": (
        everywhere(drives=[spec(path="mnt/minio")]),
        ["minio_server_drives[1]", "'mnt/minio'"],
    ),
    "path is root": (
        everywhere(drives=[spec(path="/")]),
        ["minio_server_drives[1]", "'/'"],
    ),
    "label as a number": (
        everywhere(drives=[spec(label=1)]),
        ["minio_server_drives[1]", "label 1", "string"],
    ),
    "device without /dev": (
        everywhere(drives=[spec(device="sdb")]),
        ["minio_server_drives[1]", "'sdb'", "/dev"],
    ),
    "format is not a boolean": (
        everywhere(drives=[spec(format="xfs", device="/dev/sdb")]),
        ["minio_server_drives[1]", "'xfs'", "true or false"],
    ),
    "format without device": (
        everywhere(drives=[spec(format=True)]),
        ["minio_server_drives[1]", "format: true", "no device"],
    ),
    "path twice": (
        everywhere(drives=[spec(), spec(label="MINIO2")]),
        ["minio_server_drives", "path /mnt/minio/drive1", "more than once"],
    ),
    "device twice": (
        everywhere(drives=[spec(1, device="/dev/sdb"), spec(2, device="/dev/sdb")]),
        ["minio1: minio_server_drives", "device /dev/sdb", "more than once"],
    ),
    "label twice": (
        everywhere(drives=[spec(1), spec(2, label="MINIO1")]),
        ["minio_server_drives", "label MINIO1", "more than once"],
    ),
    "uuid twice": (
        everywhere(drives=[spec(1, uuid="a-b"), spec(2, uuid="a-b")]),
        ["minio_server_drives", "uuid a-b", "more than once"],
    ),
    "drive missing on a node": (
        on("minio2", drives=[spec(2)]),
        ["minio2: minio_server_drives", "lacks /mnt/minio/drive1"],
    ),
    "extra drive on a node": (
        on("minio2", drives=[spec(1), spec(2)]),
        ["minio2: minio_server_drives", "has /mnt/minio/drive2"],
    ),
    # Invalid server settings.
    "settings empty": (
        secret(settings=None),
        ["minio_server_settings is empty", "MINIO_NAME: value"],
    ),
    "settings as a string": (
        secret(settings="MINIO_DOMAIN=x"),
        ["minio_server_settings", "dictionary", "MINIO_NAME: value"],
    ),
    "cache": (
        settings(MINIO_CACHE_DRIVES="/cache"),
        ["MINIO_CACHE_DRIVES", "disk cache was removed"],
    ),
    "distributed mode": (
        settings(MINIO_DISTRIBUTED_MODE_ENABLED="yes"),
        ["MINIO_DISTRIBUTED_MODE_ENABLED", "minio_server_pools"],
    ),
    "TLS enabled": (
        settings(MINIO_TLS_ENABLED="true"),
        ["MINIO_TLS_ENABLED", "minio_tls_source"],
    ),
    "API secure": (settings(MINIO_API_SECURE="true"), ["MINIO_API_SECURE", "minio_tls_source"]),
    "region": (
        settings(MINIO_REGION="eu"),
        ["MINIO_REGION", "MINIO_SITE_REGION"],
    ),
    "request limit below the node count": (
        settings(MINIO_API_REQUESTS_MAX=2),
        ["MINIO_API_REQUESTS_MAX is 2", "3 nodes"],
    ),
    "volumes as setting": (
        settings(MINIO_VOLUMES="/data"),
        ["MINIO_VOLUMES", "minio_server_pools"],
    ),
    "storage class as setting": (
        settings(MINIO_STORAGE_CLASS_STANDARD="EC:1"),
        ["MINIO_STORAGE_CLASS_STANDARD", "minio_server_parity"],
    ),
    "root user as setting": (
        settings(MINIO_ROOT_USER="x"),
        ["MINIO_ROOT_USER", "minio_server_root_user"],
    ),
    "name without MINIO_": (
        settings(AWS_REGION="eu"),
        ["AWS_REGION", "MINIO_"],
    ),
    "list as setting": (
        settings(MINIO_DOMAIN=["a", "b"]),
        ["MINIO_DOMAIN", "commas"],
    ),
    "two lines": (
        settings(MINIO_DOMAIN="a\nb"),
        ["minio_server_settings", "MINIO_DOMAIN", "line break"],
    ),
    "name that systemd drops": (
        settings(**{"MINIO_NOTIFY_WEBHOOK_ENABLE_my-hook": "on"}),
        ["'MINIO_NOTIFY_WEBHOOK_ENABLE_my-hook'", "environment variable"],
    ),
    "two kinds of quotes": (
        settings(MINIO_CERT_PASSWD="'a\"b"),
        ["MINIO_CERT_PASSWD", "systemd"],
    ),
    "two KMS": (
        settings(MINIO_KMS_SECRET_KEY="k:v", MINIO_KMS_KES_ENDPOINT="https://kes"),
        ["minio_server_settings", "a static key and KES"],
    ),
    "reduced redundancy above standard": (
        settings(MINIO_STORAGE_CLASS_RRS="EC:2"),
        ["MINIO_STORAGE_CLASS_RRS is EC:2", "EC:1 or less"],
    ),
    "setting differs": (
        secret_on("minio2", settings={"MINIO_DOMAIN": "b"}),
        ["minio_server_settings: MINIO_DOMAIN", "group_vars/all", "(minio1, minio3, lb1 | minio2)"],
    ),
    # Missing or invalid credentials.
    "no master secret": (
        secret(master=""),
        ["minio_master_secret is not set", "openssl rand"],
    ),
    "master secret placeholder": (
        secret(master="CHANGE_ME_master_secret"),
        ["minio_master_secret", "placeholder"],
    ),
    "master secret as a number": (
        secret(master=12),
        ["minio_master_secret", "quotes"],
    ),
    "master secret short": (
        secret(master="kX9#qL2vkX9#qL2v"),
        ["minio_master_secret", "16 characters"],
    ),
    "master secret repeats": (
        secret(master="ab" * 20),
        ["minio_master_secret", "40 characters", "bits"],
    ),
    "master secret differs": (
        secret_on("minio2", master=MASTER + "x"),
        ["minio_master_secret", "group_vars/all", "(minio1, minio3, lb1 | minio2)"],
    ),
    "no user": (secret(user=""), ["minio_server_root_user is not set", "vault"]),
    "user placeholder": (
        secret(user="CHANGE_ME_root_user"),
        ["minio_server_root_user", "placeholder", "'CHANGE_ME_root_user'"],
    ),
    "user minioadmin": (
        secret(user="minioadmin"),
        ["minio_server_root_user", "default", "'minioadmin'"],
    ),
    "user admin": (secret(user="Admin"), ["minio_server_root_user", "default", "'Admin'"]),
    "user short": (secret(user="ab"), ["minio_server_root_user is 'ab'", "3 characters"]),
    "user with =": (secret(user="a=bcd"), ["minio_server_root_user is 'a=bcd'", "'='"]),
    "user as a number": (secret(user=12345), ["minio_server_root_user", "quotes"]),
    "no password": (secret(password=""), ["minio_server_root_password is not set", "openssl rand"]),
    "password as a number": (
        secret(password=1234567890123456),
        ["minio_server_root_password", "not a string"],
    ),
    "password minioadmin": (
        secret(password="minioadmin"),
        ["minio_server_root_password", "default", "openssl rand"],
    ),
    "default password with digits": (
        secret(password="admin123456"),
        ["minio_server_root_password", "default"],
    ),
    "password placeholder": (
        secret(password="CHANGE_ME_root_password"),
        ["minio_server_root_password", "placeholder"],
    ),
    "password short": (
        secret(password="kX9#qL2v"),
        ["minio_server_root_password", "8 characters", "16"],
    ),
    "password is user": (
        secret(user="oracle1-root-user-x", password="oracle1-root-user-x"),
        ["minio_server_root_password", "same as minio_server_root_user"],
    ),
    "password contains user": (
        secret(password="oracle1-root-k3X9vB"),
        ["minio_server_root_password", "contains minio_server_root_user"],
    ),
    "password repeats": (
        secret(password="abababababababababab"),
        ["minio_server_root_password", "entropy"],
    ),
    "password is a sequence": (
        secret(password="1234567890123456789"),
        ["minio_server_root_password", "entropy"],
    ),
    "password with two kinds of quotes": (
        secret(password="'kX9#qL2v\"kX9#qL2v"),
        ["minio_server_root_password", "environment file"],
    ),
    "password with a newline": (
        secret(password=PASSWORD + "\n"),
        ["minio_server_root_password", "environment file"],
    ),
    "password differs": (
        secret_on("minio3", password=PASSWORD + "x"),
        ["minio_server_root_password", "group_vars/all", "(minio1, minio2 | minio3)"],
    ),
}


def test_valid_inventory_variables_cause_no_errors_or_warnings():
    got = check_variables()
    assert (got["problems"], got["warnings"]) == ([], [])
    assert got["plan"]["volumes"] == ["https://minio{1...3}:9001/mnt/minio/drive1"]


def test_api_port_443_is_accepted():
    """Port 443 is valid, because MinIO's systemd unit grants the capability to bind ports below 1024."""
    assert check_variables(everywhere(api_port=443))["problems"] == []


# Parts of the two extra error messages that any wrong drive path causes.
OTHER_PATHS = ["which its pool lists", "which its pool does not list"]
# Extra error messages that are tolerated, by test case name.
ALSO = {
    "no drives": ["minio_server_drives is not set"],
    "host in two pools": ["names minio4, minio5, which is not in the group"],
    "host twice": ["minio3 is in the group minio_server but in no pool"],
    "host with port": [
        "minio1 is in the group minio_server but in no pool",
        "names minio1:9000, which is not in the group",
    ],
    "misspelt key of a pool": ["drives is missing"],
    "two nodes": ["minio3 is in the group minio_server but in no pool"],
    "ports equal": ["are both 9001 on minio"],
    "path relative": OTHER_PATHS,
    "path is root": OTHER_PATHS,
    "device twice": ["device /dev/sdb more than once", *OTHER_PATHS],
    "label twice": OTHER_PATHS,
    "uuid twice": OTHER_PATHS,
    "drive missing on a node": OTHER_PATHS,
}


@pytest.mark.parametrize("name", BAD)
def test_invalid_variable_is_reported_with_its_fix(name):
    change, parts = BAD[name]
    problems = check_variables(change)["problems"]
    others = [problem for problem in problems if not mentions(problem, *parts)]
    assert others != problems, problems
    assert [text for text in others if not any(one in text for one in ALSO.get(name, []))] == []


def test_all_invalid_variables_are_reported_in_one_run():
    def change(cluster):
        cluster.set(api_port=0, parity=7, tls_source="x")
        cluster.set_secret(user="admin", password="admin", settings={"MINIO_CACHE_QUOTA": 80})
        cluster.hosts["minio2"]["drives"] = []

    problems = "\n".join(check_variables(change)["problems"])
    for word in (
        "minio_server_api_port",
        "parity 7",
        "minio_tls_source",
        "root_user",
        "root_password",
        "MINIO_CACHE_QUOTA",
        "minio2",
    ):
        assert word in problems


def test_preflight_errors_never_contain_a_password_or_client_secret():
    def change(cluster):
        cluster.set_secret(
            password="kX9#qL2v",
            settings={
                "MINIO_IDENTITY_OPENID_CLIENT_SECRET": "s3cr3t-a\n",
                "MINIO_CACHE_X": "s3cr3t-b",
            },
        )
        cluster.secrets["minio2"].update(
            password="zY8#qL2v", settings={"MINIO_IDENTITY_OPENID_CLIENT_SECRET": "s3cr3t-c"}
        )

    got = check_variables(change)
    text = str(got)
    assert got["problems"]
    assert not any(value in text for value in ("kX9#qL2v", "zY8#qL2v", "s3cr3t"))


def test_zero_parity_is_only_a_warning_if_the_user_accepts_the_risk_of_node_loss():
    got = check_variables(lambda cluster: cluster.set(parity=0), allow_node_loss=True)
    assert got["problems"] == []
    assert "minio_preflight_allow_node_loss_unsafe" in got["warnings"][0]


def test_minio_volume_urls_use_http_if_tls_is_disabled():
    got = check_variables(lambda cluster: cluster.set(tls_source="none"))
    assert got["plan"]["volumes"] == ["http://minio{1...3}:9001/mnt/minio/drive1"]


def test_run_limited_to_some_hosts_warns_about_the_unchecked_nodes():
    got = check_variables(lambda cluster: cluster.hosts.pop("minio3"))
    assert got["problems"] == []
    (warning,) = got["warnings"]
    assert mentions(warning, "minio3", "not checked")


@pytest.mark.parametrize(
    "name, hint",
    [
        ("MINIO_SCANER_SPEED", "did you mean MINIO_SCANNER_SPEED?"),
        ("MINIO_COMPLETELY_NEW", "check its spelling"),
    ],
)
def test_unknown_minio_environment_variable_causes_a_warning(name, hint):
    problems, warnings = preflight_settings.check({name: "x"})
    assert problems == []
    (warning,) = warnings
    assert mentions(warning, "minio_server_settings", name, hint)


@pytest.mark.parametrize(
    "name",
    (
        "MINIO_DOMAIN MINIO_SITE_REGION MINIO_AUDIT_WEBHOOK_ENDPOINT_splunk "
        "MINIO_IDENTITY_OPENID_CONFIG_URL MINIO_API_REQUESTS_MAX MINIO_KMS_SECRET_KEY "
        "MINIO_PROMETHEUS_AUTH_TYPE _MINIO_DRIVE_ACTIVE_MONITORING"
    ).split(),
)
def test_known_minio_environment_variables_are_accepted(name):
    assert preflight_settings.check({name: "x"}) == ([], [])


@pytest.mark.parametrize(
    "password",
    [
        PASSWORD,
        "correct horse battery staple",
        "b1946ac92492d2347c6235b4d2611184",
        "MHgk3+eD2fVPzoQ1n7Jx/s9LrUeTbKwA",
    ],
)
def test_strong_root_passwords_are_accepted(password):
    assert preflight_credentials.check("oracle1-root", password) == []


@pytest.mark.parametrize(
    ("server", "prometheus", "conflict"),
    [(9000, 9090, False), (9500, 9500, True), (9500, 9000, False)],
)
def test_minio_and_prometheus_on_one_host_need_different_ports(server, prometheus, conflict):
    """minio1 is both a MinIO node and the monitoring host."""

    def change(cluster):
        cluster.groups["minio_monitoring"] = ["minio1"]
        cluster.set(api_port=server)
        cluster.set_secret(options=preflight_options.collect({"minio_prometheus_port": prometheus}))

    problems = check_variables(change)["problems"]
    parts = "minio_prometheus_port", "minio_server_api_port", f"{server} on minio1"
    assert [mentions(problem, *parts) for problem in problems] == [True] * conflict
