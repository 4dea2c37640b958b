# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for preflight's checks of host facts: each misconfiguration is reported with the host, the value and the fix."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import (
    hosts as preflight_hosts,
)
from tests.unit.preflight.cluster import NODES, Cluster, check_hosts, mentions, spec, unmount

GIB = 1024**3


def host(name, **values):
    return lambda cluster: cluster.facts[name].update(values)


def drive(name="minio1", number=1, **values):
    return lambda cluster: cluster.drive(name, number).update(values)


def mount(**values):
    return lambda cluster: cluster.drive("minio1")["mount"].update(values)


def device(**values):
    return lambda cluster: cluster.drive("minio1")["device"].update(values)


def unmounted(name="minio1", **values):
    return lambda cluster: unmount(cluster.drive(name), **values)


def clock(name, ahead, seconds=0.2):
    """Make a host's clock `ahead` seconds fast. The host reads its clock in the middle of a module call that takes `seconds`."""
    return host(
        name,
        time={
            "start": 1000 + ahead + seconds / 2,
            "end": 1000 + ahead + seconds / 2,
            "synchronized": True,
            "controller": {"sent": 1000.0, "received": 1000.0 + seconds},
        },
    )


def peer(name, other, **values):
    def change(cluster):
        next(entry for entry in cluster.facts[name]["peers"] if entry["name"] == other).update(
            values
        )

    return change


def both(*changes):
    return lambda cluster: [change(cluster) for change in changes]


def option(**values):
    return lambda cluster: cluster.options.update(values)


def releases(wanted, **others):
    """Set minio_release to `wanted`, and define the known releases, each given as name=(distribution, version)."""
    entries = [
        {"component": "server", "release": name, "distribution": distribution, "version": version}
        for name, (distribution, version) in others.items()
    ]
    return option(release=wanted, releases=entries)


OLD, NEW = ("minio", "2025-09-07T16:13:09Z"), ("minio", "2026-02-12T20:18:48Z")


def listener(name, port, process, unit="session-3.scope"):
    return host(
        name,
        ports=[{"port": port, "address": "0.0.0.0", "pid": 1, "process": process, "unit": unit}],
    )


def used(name, program, *by):
    """Simulate that a service such as nginx on the host `name` was not set up by this collection. `by` lists the files or units that reveal this."""
    return lambda cluster: cluster.facts[name]["programs"][program].update(used=list(by))


def monitored(cluster):
    cluster.groups["minio_monitoring"] = ["minio3"]


BAD = {
    # Test cases about the machines themselves, such as the installed cluster's name or the CPU architecture.
    "changed cluster name": (
        host("minio2", cluster="berlin"),
        ["minio2", "minio_cluster_name is oracle1", "set minio_cluster_name: berlin"],
    ),
    "changed distribution": (
        both(
            host("minio2", release="SILO.oracle1.33e620cb"),
            releases("MINIO", MINIO=NEW, SILO=("silo", NEW[1])),
        ),
        ["minio_release is MINIO", "set minio_release: SILO", "migrate_to_silo.yml"],
    ),
    "downgrade": (
        both(
            *(host(name, release="NEW.oracle1.33e620cb") for name in NODES),
            releases("OLD", OLD=OLD, NEW=NEW),
        ),
        ["OLD", "set minio_release: NEW", "minio_upgrade_allow_downgrade"],
    ),
    "one machine twice": (
        host("minio2", addresses=["192.0.2.11", "fe80::11"]),
        ["minio1 and minio2", "192.0.2.11", "ansible_host"],
    ),
    "mixed architectures": (
        host("minio3", architecture="arm64"),
        ["amd64 on minio1, minio2", "arm64 on minio3"],
    ),
    "unknown architecture": (
        host("minio1", architecture="riscv64"),
        ["minio1", "riscv64", "amd64 or arm64"],
    ),
    "few cores": (
        host("minio2", cores=1),
        ["minio2", "1 cores (needs 2)", "minio_preflight_resources: warn"],
    ),
    "little memory": (host("minio2", memory=2 * GIB), ["minio2", "2.0 GiB of memory (needs 4)"]),
    "small drives": (
        lambda c: [c.drive(name).update(size=50_000_000_000) for name in NODES],
        ["minio1", "50.0 GB of storage (needs 100 GB)"],
    ),
    "Python without cryptography": (
        host("minio1", other_python="/opt/python/bin/python3"),
        ["minio1", "/opt/python/bin/python3", "ansible_python_interpreter"],
    ),
    "HTTP proxy between the nodes": (
        host("minio1", proxied=["minio2"]),
        ["minio1", "minio2", "no_proxy"],
    ),
    "stopped with stop.yml": (
        host("minio2", stopped=True),
        ["minio2", "stop.yml", "start.yml"],
    ),
    # Test cases in which a host's clock is wrong.
    "clock ahead": (
        clock("minio2", 10),
        ["minio2", "9.4 s ahead of minio3", "minio_preflight_clock_skew", "2 s", "chrony"],
    ),
    "clock behind": (
        clock("minio3", -5),
        ["minio2", "4.8 s ahead of minio3"],
    ),
    # Test cases in which another program already uses a port.
    "port taken": (
        listener("minio1", 9001, "java"),
        ["minio1", "port 9001", "java", "minio_server_api_port"],
    ),
    "load balancer port taken": (
        listener("lb1", 9000, "haproxy", "haproxy.service"),
        ["lb1", "port 9000", "haproxy;", "minio_lb_port"],
    ),
    "Prometheus port taken": (
        both(monitored, listener("minio3", 9090, "systemd", "cockpit.socket")),
        ["minio3", "port 9090", "cockpit.socket", "minio_prometheus_port"],
    ),
    "exporter port taken": (
        both(monitored, listener("lb1", 9100, "node_exporter", "node_exporter.service")),
        ["lb1", "port 9100", "node_exporter;", "minio_prometheus_node_port"],
    ),
    "MinIO in a container": (
        listener("minio1", 9001, "docker-proxy", "docker.service"),
        ["minio1", "docker ps --filter publish=9001"],
    ),
    "MinIO in a shell": (listener("minio1", 9001, "minio"), ["minio1", "port 9001", "by minio;"]),
    "nginx on a node": (
        listener("minio1", 9001, "nginx", "nginx.service"),
        ["minio1", "port 9001", "nginx"],
    ),
    "socket unit on a node": (
        listener("minio1", 9001, "systemd", "minio-lb.socket"),
        ["minio1", "port 9001", "minio-lb.socket"],
    ),
    # Test cases in which conflicting software is already installed on a host.
    "existing MinIO": (
        both(
            used("minio1", "minio", "/etc/systemd/system/minio.service"),
            listener("minio1", 9001, "minio", "minio.service"),
        ),
        ["minio1", "/etc/systemd/system/minio.service", "docs/migrate.md"],
    ),
    "existing nginx with sites": (
        used("lb1", "nginx", "/etc/nginx/sites-enabled/intranet"),
        ["lb1", "/etc/nginx/sites-enabled/intranet", "minio_lb"],
    ),
    "existing Prometheus with data": (
        both(monitored, used("minio3", "prometheus", "/var/lib/prometheus/metrics2/01/meta.json")),
        ["minio3", "/var/lib/prometheus/metrics2/01/meta.json", "minio_monitoring"],
    ),
    "existing node exporter": (
        both(
            monitored,
            used("minio1", "prometheus-node-exporter", "prometheus-node-exporter.service"),
        ),
        ["minio1", "prometheus-node-exporter.service", "package"],
    ),
    "existing Grafana": (
        both(monitored, used("minio3", "grafana-server", "/usr/sbin/grafana")),
        ["minio3", "/usr/sbin/grafana", "minio_grafana_install: false"],
    ),
    "port taken by an unknown process": (
        listener("minio1", 9000, None),
        ["minio1", "port 9000", "run as root"],
    ),
    # Test cases in which a node's name resolves wrongly or not at all.
    "unresolvable peer": (
        peer("minio1", "minio2", addresses=[], error="Name or service not known"),
        ["minio1", "minio2", "Name or service not known", "minio_server_manage_hosts_file: true"],
    ),
    "own name resolves to another address": (
        peer("minio1", "minio1", addresses=["192.0.2.99"]),
        ["minio1", "192.0.2.99", "192.0.2.11", "DNS"],
    ),
    "peer is loopback": (
        peer("minio1", "minio2", addresses=["127.0.1.1"]),
        ["minio1", "minio2 to 127.0.1.1", "DNS"],
    ),
    "peer resolves to the node itself": (
        peer("minio1", "minio2", addresses=["192.0.2.11"]),
        ["minio1", "minio2 to 192.0.2.11", "DNS"],
    ),
    "two peers at one address": (
        peer("minio1", "minio3", addresses=["192.0.2.12"]),
        ["minio1", "minio2, minio3", "192.0.2.12"],
    ),
    "controller outside the admin networks": (
        host("lb1", refused_client="203.0.113.5"),
        ["lb1", "203.0.113.5", "minio_admin_networks"],
    ),
    "VIP without load balancers": (
        both(
            option(shared_address="192.0.2.10"),
            lambda c: c.groups.update({"minio-lb": c.groups.pop("minio_lb")}),
        ),
        ["minio_lb_address is 192.0.2.10", "rename the group minio-lb to minio_lb"],
    ),
    "certbot without EPEL": (
        host("lb1", unavailable=["certbot"]),
        ["lb1", "certbot", "minio_lb_acme_names", "EPEL"],
    ),
    "load balancer cannot resolve a node": (
        host("lb1", peers=[{"name": "minio2", "addresses": [], "error": "unknown"}]),
        ["lb1 cannot resolve minio2", "minio_address"],
    ),
    "hosts file overwritten by cloud-init": (
        host("minio1", lost_at_boot=["minio2"]),
        ["minio1", "minio2", "cloud-init", "minio_server_manage_hosts_file: true"],
    ),
    # Test cases in which a mounted drive is unsuitable for MinIO.
    "root file system": (
        drive(on_root=True),
        ["minio1:/mnt/minio/drive1", "root file system"],
    ),
    "network file system": (
        mount(fstype="nfs4"),
        ["minio1:/mnt/minio/drive1", "nfs4", "XFS"],
    ),
    "read-only": (mount(options=["ro"]), ["minio1:/mnt/minio/drive1", "read-only"]),
    "mounts below": (
        drive(submounts=["/mnt/minio/drive1/a"]),
        ["minio1:/mnt/minio/drive1", "/mnt/minio/drive1/a", "unmount"],
    ),
    "other device mounted": (
        device(number="8:99", path="/dev/sdz"),
        ["/dev/sdb", "minio_server_drives", "/dev/sdz"],
    ),
    "label on no device": (
        device(exists=False, block=False, path=""),
        ["/dev/sdb", "label", "minio_server_drives"],
    ),
    "symbolic link": (
        drive(symlink=True),
        ["minio1:/mnt/minio/drive1", "symbolic link"],
    ),
    "format.json unreadable": (
        drive(format_error="/mnt/minio/drive1/.minio.sys/format.json: Input/output error"),
        ["Input/output error", "replace_drive.yml"],
    ),
    # Test cases in which a drive is not mounted yet and cannot be prepared.
    "no mount, no device": (
        unmounted(named_by="", path="", exists=False, block=False),
        ["minio1:/mnt/minio/drive1", "device, uuid or label", "minio_server_drives"],
    ),
    "label missing": (
        unmounted(path="", exists=False, block=False),
        ["label MINIO1", "does not exist", "minio_server_drives"],
    ),
    "device missing": (
        unmounted(named_by="device", path="/dev/sdx", exists=False, block=False),
        ["minio1:/mnt/minio/drive1", "/dev/sdx", "does not exist"],
    ),
    "device is a file": (
        unmounted(named_by="device", path="/dev/null", block=False),
        ["/dev/null", "block device"],
    ),
    "mounted elsewhere": (
        unmounted(mounted_at=["/srv"]),
        ["/dev/sdb", "/srv", "unmount"],
    ),
    "device busy": (unmounted(busy=True), ["/dev/sdb", "in use"]),
    "unreadable signature": (
        unmounted(signature=None),
        ["/dev/sdb", "blkid"],
    ),
    "blank device without format": (
        unmounted(signature="", fstype=""),
        ["mkfs.xfs /dev/sdb", "format: true"],
    ),
    "partition table": (
        unmounted(signature="gpt", fstype=""),
        ["gpt", "partitions", "wipefs -a /dev/sdb"],
    ),
    "LVM": (
        unmounted(signature="LVM2_member", fstype="LVM2_member"),
        ["LVM2_member", "wipefs -a /dev/sdb"],
    ),
    "MinIO data in the unmounted directory": (
        both(unmounted(), drive(format_json={"this": "x", "sets": [["x"]], "deployment_id": "d"})),
        ["minio1:/mnt/minio/drive1", "not mounted", "on /;"],
    ),
}


def test_correctly_prepared_hosts_cause_no_errors_or_warnings():
    got = check_hosts()
    assert (got["problems"], got["warnings"]) == ([], [])


# Extra error messages that are tolerated, by test case name. Some misconfigurations fail a second check as well.
ALSO = {
    "one machine twice": ["which is minio2 itself", "minio2 resolves its own name to 192.0.2.12"],
    "unknown architecture": ["mix CPU architectures"],
    "small drives": ["50.0 GB of storage (needs 100 GB)"],
}


@pytest.mark.parametrize("name", BAD)
def test_each_host_misconfiguration_is_reported_with_a_suggested_fix(name):
    change, parts = BAD[name]
    problems = check_hosts(change)["problems"]
    others = [problem for problem in problems if not mentions(problem, *parts)]
    assert others != problems, problems
    assert [text for text in others if not any(one in text for one in ALSO.get(name, []))] == []


@pytest.mark.parametrize(
    "change, count",
    [
        (both(unmounted(), unmounted("minio2"), unmounted("minio3")), 0),
        (
            both(
                *[unmounted(name, signature="", fstype="") for name in NODES],
                lambda c: [
                    entry.update(drives=[spec(device="/dev/sdb", format=True)])
                    for entry in c.hosts.values()
                ],
            ),
            0,
        ),
        (both(*[unmounted(name, signature="", fstype="") for name in NODES]), 3),
    ],
)
def test_unmounted_drives_pass_if_they_have_a_file_system_or_may_be_formatted(change, count):
    assert len(check_hosts(change)["problems"]) == count


@pytest.mark.parametrize(
    ("process", "unit"), [("nginx", "nginx.service"), ("systemd", "minio-lb.socket")]
)
def test_ports_and_drives_used_by_the_running_cluster_itself_cause_no_errors(process, unit):
    def running(cluster):
        for name in NODES:
            listener(name, 9001, "minio", "minio.service")(cluster)
        listener("lb1", 9000, process, unit)(cluster)

    got = check_hosts(running, drives=4, used=True)
    assert (got["problems"], got["warnings"]) == ([], [])


@pytest.mark.parametrize(
    "change",
    [
        # Accepted: minio2 runs the unpatched release NEW, and minio_release asks for a patched build of that release.
        both(host("minio2", release="NEW"), releases("NEW.oracle1.33e620cb", NEW=NEW)),
        # Accepted: an upgrade was interrupted, and minio_release goes back to the old release, which minio2 still runs.
        both(
            host("minio1", release="NEW"),
            host("minio2", release="OLD"),
            releases("OLD", OLD=OLD, NEW=NEW),
        ),
        both(
            *(host(name, release="NEW") for name in NODES),
            releases("OLD", OLD=OLD, NEW=NEW),
            option(allow_downgrade=True),
        ),
    ],
)
def test_version_check_accepts_a_patched_build_a_rollback_or_an_allowed_downgrade(change):
    assert check_hosts(change)["problems"] == []


@pytest.mark.parametrize(
    "change",
    [
        # Somebody else's Prometheus and nginx are no conflict on a host where the collection installs neither.
        both(
            monitored,
            used("minio1", "prometheus", "prometheus.service"),
            used("minio1", "nginx", "/etc/nginx/conf.d/a.conf"),
        ),
        # An existing node exporter is accepted, because the collection does not install its own in
        # a cluster without a monitoring host.
        used("minio1", "prometheus-node-exporter", "prometheus-node-exporter.service"),
        both(used("minio1", "minio", "/etc/systemd/system/minio.service"), option(adopted=True)),
        both(
            monitored,
            used("minio3", "grafana-server", "/usr/sbin/grafana"),
            option(grafana_install=["false"]),
        ),
    ],
)
def test_existing_nginx_or_prometheus_is_accepted_if_the_roles_do_not_manage_it(change):
    assert check_hosts(change)["problems"] == []


CLOSED = both(
    option(node_at={"192.0.2.12": "minio2", "192.0.2.13": "minio3"}),
    host("minio1", silent=["192.0.2.12 9001", "192.0.2.12 9146"]),
    host("minio3", silent=["192.0.2.12 9001"]),
)


class TestBlockedPorts:
    """Tests for preflight's check that no firewall blocks the MinIO ports between the hosts."""

    def test_blocked_ports_are_reported_once_per_node(self):
        (problem,) = check_hosts(CLOSED)["problems"]
        assert mentions(problem, "minio1, minio3 to minio2", "9001, 9146", "firewall")

    @pytest.mark.parametrize("opened", [{"firewalld": True}, {"ufw": [], "ufw_enabled": True}])
    def test_port_blocked_by_firewalld_or_ufw_is_a_warning_because_the_roles_open_it(self, opened):
        found = check_hosts(both(CLOSED, host("minio2", **opened)))
        assert found["problems"] == []
        assert mentions(found["warnings"][0], "minio1, minio3 to minio2", "9001, 9146")

    def test_disabled_ufw_does_not_excuse_a_blocked_port(self):
        assert check_hosts(both(CLOSED, host("minio2", ufw=[])))["problems"] != []


@pytest.mark.parametrize(
    ("change", "words"),
    [
        (option(os_families={"minio1": "RedHat", "minio2": "Suse"}), ["minio2", "family Suse"]),
        (host("lb1", system_python=[3, 6]), ["/usr/bin/python3 on lb1 is 3.6", "3.9"]),
        (host("lb1", system_python=[]), ["/usr/bin/python3 on lb1 is missing"]),
    ],
)
def test_unsupported_operating_system_is_rejected(change, words):
    (problem,) = check_hosts(change)["problems"]
    assert mentions(problem, *words, "docs/hosts.md")


class TestVip:
    AT = "192.0.2.100"

    def check(self, *changes):
        got = check_hosts(
            both(
                option(shared_address=self.AT),
                lambda c: c.groups.update(minio_lb=["minio1", "lb1"]),
                *changes,
            )
        )
        return got["problems"]

    def test_vip_is_accepted_if_unused_or_held_by_the_clusters_own_load_balancer(self):
        running = [
            host("minio1", shared_address="this host"),
            host("lb1", shared_address="02:42:c6:12:16:0b"),
        ]
        assert self.check() == self.check(*running) == []

    def test_vip_in_use_by_another_machine_is_rejected(self):
        (problem,) = self.check(
            host("minio1", shared_address="02:42:c6:12:16:0c"),
            host("lb1", shared_address="02:42:c6:12:16:0c"),
        )
        assert mentions(problem, "minio_lb_address 192.0.2.100", "02:42:c6:12:16:0c")

    def test_vrrp_router_id_of_another_keepalived_is_rejected(self):
        others = host("lb1", router_ids=[7, 51])
        (problem,) = self.check(others, option(router_id=51))
        assert mentions(problem, "lb1", "virtual_router_id 51", "minio_lb_router_id")
        assert self.check(others, option(router_id=52)) == []

    def test_vip_check_is_skipped_while_a_load_balancer_is_unreachable(self):
        groups = {"minio_lb": ["lb1", "lb2"]}
        assert (
            self.check(
                host("lb1", shared_address="02:42:c6:12:16:0c"), lambda c: c.groups.update(groups)
            )
            == []
        )


def test_preflight_warns_if_midnight_commander_is_also_installed_as_mc():
    (said,) = check_hosts(host("minio1", hidden_client="/usr/bin/mc"))["warnings"]
    assert mentions(said, "minio1", "Midnight Commander", "/usr/bin/mc")


def test_two_drives_on_one_device_are_rejected():
    def change(cluster):
        cluster.drive("minio1", 2).update(number="8:16")
        cluster.drive("minio1", 2)["mount"].update(number="8:16")
        cluster.drive("minio1", 2)["device"].update(number="8:16")

    (problem,) = check_hosts(change, drives=4)["problems"]
    assert mentions(problem, "minio1: /mnt/minio/drive1, /mnt/minio/drive2", "8:16")


def test_two_drives_that_are_partitions_of_one_disk_cause_a_warning():
    got = check_hosts(drive("minio1", 2, disk="sdb"), drives=4)
    assert got["problems"] == []
    (warning,) = got["warnings"]
    assert mentions(warning, "minio1: /mnt/minio/drive1, /mnt/minio/drive2", "sdb")


@pytest.mark.parametrize(
    "change, parts",
    [
        (
            drive("minio3", size=500_000_000_000),
            [
                "50 %",
                "minio3:/mnt/minio/drive1 has 500.0 GB",
                "minio1:/mnt/minio/drive1 has 1.0 TB",
            ],
        ),
        (
            unmounted("minio2", size=500_000_000_000),
            ["50 %", "minio2:/mnt/minio/drive1 has 500.0 GB"],
        ),
        # The drive's device name changed at a reboot. That is no error, because the role keeps using the mounted drive.
        (
            both(
                mount(uuid="1234"),
                device(named_by="device", path="/dev/sdc", number="8:32"),
                lambda c: c.hosts["minio1"].update(
                    drives=[{"path": "/mnt/minio/drive1", "device": "/dev/sdc"}]
                ),
            ),
            ["/dev/sdb", "minio_server_drives", "/dev/sdc", "/dev/disk/by-id"],
        ),
    ],
)
def test_unequal_drive_sizes_and_unstable_device_names_are_warnings(change, parts):
    got = check_hosts(change)
    assert got["problems"] == []
    assert any(mentions(warning, *parts) for warning in got["warnings"]), got["warnings"]


class TestClocks:
    @pytest.mark.parametrize(
        "ahead, seconds, refused",
        [
            (1.9, 0.0, False),
            (2.1, 0.0, True),
            # A clock 2.5 s ahead passes if the module call took 1.5 s, because that latency makes the reading uncertain.
            (2.5, 1.5, False),
            (4.0, 1.5, True),
            (-4.0, 1.5, True),
        ],
    )
    def test_clock_skew_is_rejected_only_if_latency_cannot_explain_it(
        self, ahead, seconds, refused
    ):
        change = both(*[clock(name, 0, 0.0) for name in NODES], clock("minio2", ahead, seconds))
        got = check_hosts(both(change))
        assert any("the clock of" in problem for problem in got["problems"]) is refused

    def test_slow_ssh_connection_is_not_reported_as_clock_skew(self):
        change = both(clock("minio1", 0, 30.0), clock("minio2", 0, 0.1), clock("minio3", 0, 0.1))
        assert check_hosts(change)["problems"] == []

    def test_clock_skew_between_controller_and_nodes_is_a_warning(self):
        got = check_hosts(both(*[clock(name, 60, 0.2) for name in NODES]))
        assert got["problems"] == []
        assert mentions(got["warnings"][0], "minio1", "controller", "59.9 s")

    def test_clock_without_ntp_is_a_warning(self):
        def change(cluster):
            cluster.facts["minio1"]["time"]["synchronized"] = False
            cluster.facts["minio2"]["time"]["synchronized"] = None

        (warning,) = check_hosts(change)["warnings"]
        assert mentions(warning, "clock of minio1;", "chrony")


class TestOptions:
    def test_undersized_node_is_only_a_warning_if_the_resource_check_is_set_to_warn(self):
        got = check_hosts(both(host("minio1", cores=1), option(resources="warn")))
        (warning,) = got["warnings"]
        assert got["problems"] == [] and mentions(warning, "minio1", "1 cores (needs 2)")

    def test_undersized_node_causes_no_warning_if_the_resource_check_is_disabled(self):
        got = check_hosts(both(host("minio1", cores=1), option(resources="ignore")))
        assert (got["problems"], got["warnings"]) == ([], [])

    def test_preflight_warns_about_clients_that_the_firewall_would_block_once_enforced(self):
        firewall = host(
            "minio1", firewall={"loaded": "rules_x", "strangers": ["203.0.113.7 to port 9001"]}
        )
        (said,) = check_hosts(both(firewall, option(firewall="record")))["warnings"]
        assert mentions(said, "minio1", "203.0.113.7 to port 9001", "minio_server_networks")
        assert check_hosts(firewall)["warnings"] == []

    def test_host_with_a_nominal_4_gib_meets_the_memory_minimum(self):
        assert check_hosts(host("minio1", memory=int(3.8 * GIB)))["problems"] == []

    def test_slightly_different_drive_sizes_cause_no_warning(self):
        change = drive("minio3", size=960_000_000_000)
        assert check_hosts(change)["warnings"] == []
        assert check_hosts(both(change, option(drive_size_tolerance=1)))["warnings"]

    def test_drive_size_check_does_not_compare_a_file_system_with_a_raw_device(self):
        change = both(
            *[drive(name, size=1_000_000_000) for name in NODES],
            *[
                (lambda c, name=name: c.drive(name)["device"].update(size=1_070_000_000))
                for name in NODES
            ],
            unmounted("minio2"),
            option(resources="ignore"),
        )
        assert check_hosts(change)["problems"] == []

    def test_unresolvable_node_name_is_accepted_if_the_role_manages_etc_hosts(self):
        change = peer("minio1", "minio2", addresses=[], error="Name or service not known")
        assert check_hosts(both(change, option(manage_hosts_file=True)))["problems"] == []


class TestFormat:
    """Tests for comparing the inventory's pools with the layout that MinIO has recorded in format.json on each drive."""

    def test_changed_number_of_nodes_in_a_pool_is_rejected(self):
        def change(cluster):
            for name in NODES:
                cluster.drive(name)["format_json"]["sets"] = [["a", "b", "c", "d"]]

        problem = check_hosts(change, used=True)["problems"][0]
        assert mentions(problem, "1 set of 4", "1 set of 3", "minio_server_pools")

    def test_drive_formatted_for_another_erasure_set_size_is_rejected(self):
        problem = check_hosts(
            lambda c: c.drive("minio3")["format_json"].update(sets=[["minio3-1", "x"]]), used=True
        )["problems"][0]
        assert mentions(problem, "(minio3:/mnt/minio/drive1)", "1 set of 2")

    def test_drive_of_another_cluster_is_rejected(self):
        problem = check_hosts(
            lambda c: c.drive("minio2")["format_json"].update(deployment_id="other"), used=True
        )["problems"][0]
        assert "2 different deployments" in problem
        assert "other on minio2:/mnt/minio/drive1" in problem

    def test_cloned_drive_is_rejected(self):
        def change(cluster):
            cluster.drive("minio2")["format_json"] = dict(cluster.drive("minio1")["format_json"])

        problem = check_hosts(change, used=True)["problems"][0]
        assert mentions(problem, "minio1:/mnt/minio/drive1, minio2:/mnt/minio/drive1", "clone")

    def test_drives_swapped_between_positions_in_the_cluster_are_rejected(self):
        def change(cluster):
            one, two = cluster.drive("minio1", 1), cluster.drive("minio1", 2)
            one["format_json"], two["format_json"] = two["format_json"], one["format_json"]

        (problem,) = check_hosts(change, drives=4, used=True)["problems"]
        assert "restore the order" in problem
        assert (
            "minio1:/mnt/minio/drive1 was drive 4 of set 1, but is now drive 1 of set 1" in problem
        )

    def test_changed_order_of_hosts_in_an_existing_pool_is_rejected(self):
        cluster = Cluster(used=True)
        cluster.set(
            pools=[{"hosts": ["minio2", "minio1", "minio3"], "drives": ["/mnt/minio/drive1"]}]
        )
        got = preflight_hosts.check(
            [{"facts": facts} for facts in cluster.facts.values()],
            cluster.hosts.values(),
            cluster.groups,
            cluster.plan(),
        )
        assert (
            "minio1:/mnt/minio/drive1 was drive 1 of set 1, but is now drive 2 of set 1"
            in got["problems"][0]
        )

    def test_drive_whose_id_is_missing_from_its_own_format_json_is_rejected(self):
        (problem,) = check_hosts(
            lambda c: c.drive("minio2")["format_json"].update(this="gone"), used=True
        )["problems"]
        assert mentions(problem, "minio2:/mnt/minio/drive1", "drive ID", "wipe")

    def test_one_empty_drive_in_an_existing_pool_causes_a_warning_about_healing(self):
        got = check_hosts(drive("minio2", format_json=None), used=True)
        assert got["problems"] == []
        assert mentions(got["warnings"][0], "minio2:/mnt/minio/drive1 is empty", "heal")

    def test_more_empty_drives_than_the_erasure_set_can_lose_are_rejected(self):
        change = both(drive("minio2", format_json=None), drive("minio3", format_json=None))
        (problem,) = check_hosts(change, used=True)["problems"]
        assert mentions(problem, "minio2:/mnt/minio/drive1, minio3:/mnt/minio/drive1", "only 1")

    def test_unmounted_drive_of_an_existing_pool_is_not_mistaken_for_an_empty_one(self):
        got = check_hosts(
            both(
                *[unmounted(name) for name in NODES[1:]],
                drive("minio2", format_json=None),
                drive("minio3", format_json=None),
            ),
            used=True,
        )
        assert got["problems"] == []


def test_preflight_output_shows_the_cluster_capacity_and_its_hosts():
    table = check_hosts(drive("minio3", size=990_000_000_000), used=True)["table"]
    text = "\n".join(table)
    assert "capacity                         3.0 TB raw, 2.0 TB usable" in text
    assert (
        "minio1  amd64, 4 cores, 8.0 GiB, Debian GNU/Linux 12 (bookworm), /mnt/minio/drive1 1.0 TB with 990.0 GB free"
        in text
    )
    assert "EC:1: 2 of 3 drives data" in text


@pytest.mark.parametrize(
    "change, word",
    [
        (lambda cluster: None, "empty"),
        (unmounted(), "will be mounted"),
        (unmounted(signature=""), "no file system"),
        (
            both(
                unmounted(signature=""),
                lambda c: c.hosts["minio1"].update(drives=[spec(format=True, device="/dev/sdb")]),
            ),
            "will be formatted",
        ),
        (unmounted(exists=False, block=False, size=0), "/mnt/minio/drive1 missing"),
    ],
)
def test_preflight_output_shows_the_state_of_each_drive(change, word):
    row = next(line for line in check_hosts(change)["table"] if line.startswith("minio1"))
    assert row.endswith(word)


def test_requests_to_an_api_that_is_off_get_a_warning_with_the_line_to_write():
    def change(cluster, enabled=("zip",)):
        cluster.facts["minio1"]["optional_apis"] = {"select": 2, "zip": 1}
        cluster.facts["minio3"]["optional_apis"] = {"select": 5}
        cluster.options["optional_apis"] = enabled

    (warning,) = check_hosts(change)["warnings"]
    assert "S3 Select" in warning and ": 7)" in warning
    assert warning.endswith("set minio_server_optional_apis: [select, zip]")
    assert check_hosts(lambda cluster: change(cluster, ["select", "zip"]))["warnings"] == []


def test_variables_whose_defaults_changed_must_be_set_to_upgrade_from_release_0_1_0():
    def change(cluster, former=True):
        cluster.facts["minio2"]["former"] = former
        cluster.options["inventory_variables"] = [
            "minio_server_console_port",
            "minio_lb_console_port",
        ]

    (problem,) = check_hosts(change)["problems"]
    # The message lists no monitoring variables, because this cluster has no monitoring host.
    assert "minio_server_api_port: 9000; minio_firewall: record (docs" in problem
    assert check_hosts(lambda cluster: change(cluster, False))["problems"] == []
    assert check_hosts(host("minio2", former=True))["problems"] == []


@pytest.mark.parametrize(
    ("change", "words"),
    [
        (device(size=10**13), "xfs_growfs /mnt/minio/drive1"),
        (host("minio1", fapolicyd=True), "fapolicyd"),
        (host("minio1", overrides={"/a.conf": "overrides Restart"}), "/a.conf on minio1 overrides"),
    ],
)
def test_file_system_smaller_than_its_device_fapolicyd_or_a_drop_in_causes_a_warning(change, words):
    got = check_hosts(change)
    assert got["problems"] == [] and any(words in warning for warning in got["warnings"])


def test_node_name_that_resolves_to_another_machine_is_rejected():
    def stale(cluster):
        cluster.facts["minio1"]["peers"][1]["addresses"] = ["192.0.2.99"]

    (problem,) = check_hosts(stale)["problems"]
    assert "minio1 resolves minio2 to 192.0.2.99" in problem


@pytest.mark.parametrize("asker", ["minio1", "lb1"])
def test_host_that_is_down_may_have_lost_its_dns_record(asker):
    gone = host(asker, peers=[{"name": "minio2", "addresses": [], "error": "unknown"}])
    result = check_hosts(both(gone, option(down_names=["minio2"])))
    assert result["problems"] == [] and "minio2, which is down" in result["warnings"][0]
