# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unfit hosts and the message that each must give."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import (
    hosts as preflight_hosts,
)

from .cluster import NODES, Cluster, judge_hosts, spec, unmount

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
    """The host's clock is `ahead`; the call took `seconds`, half of them before the host read its clock."""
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
    """minio_release, and the catalogue: the distribution and the version of each."""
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
    """Somebody else has the program there."""
    return lambda cluster: cluster.facts[name]["programs"][program].update(used=list(by))


def monitored(cluster):
    cluster.groups["minio_monitoring"] = ["minio3"]


BAD = {
    # machines
    "another name of the cluster": (
        host("minio2", cluster="berlin"),
        "minio2: the cluster's name is berlin, and minio_cluster_name is oracle1. All credentials and "
        "certificates are made from the name, so they would change; set minio_cluster_name: berlin",
    ),
    "another distribution": (
        both(
            host("minio2", release="SILO.oracle1.33e620cb"),
            releases("MINIO", MINIO=NEW, SILO=("silo", NEW[1])),
        ),
        "the nodes have SILO, which is silo, and minio_release is MINIO, which is minio; set minio_release: SILO, "
        "or change all nodes together with playbooks/migrate_to_silo.yml",
    ),
    "an older release than the one that runs": (
        both(
            *(host(name, release="NEW.oracle1.33e620cb") for name in NODES),
            releases("OLD", OLD=OLD, NEW=NEW),
        ),
        "the nodes run NEW, and minio_release is the older OLD, which may not be able to read what they have written; "
        "set minio_release: NEW in the inventory. To go back all the same, run playbooks/upgrade.yml",
    ),
    "one machine twice": (
        host("minio2", addresses=["192.0.2.11", "fe80::11"]),
        "minio1 and minio2 are one machine (192.0.2.11); correct ansible_host",
    ),
    "mixed architectures": (
        host("minio3", architecture="arm64"),
        "the nodes mix architectures (amd64 on minio1, minio2; arm64 on minio3)",
    ),
    "unknown architecture": (
        host("minio1", architecture="riscv64"),
        "minio1: no release is built for riscv64; use hosts with amd64 or arm64",
    ),
    "few cores": (
        host("minio2", cores=1),
        "minio2 has 1 of 2 cores, less than the minimum for production; give it more, or accept it with minio_preflight_resources: warn",
    ),
    "little memory": (host("minio2", memory=2 * GIB), "minio2 has 2.0 of 4 GiB of memory"),
    "small drives": (
        lambda c: [c.drive(name).update(size=50_000_000_000) for name in NODES],
        "minio1 has 50.0 GB of 100 GB of drives",
    ),
    "another Python": (
        host("minio1", other_python="/opt/python/bin/python3"),
        "minio1 cannot make its certificate with /opt/python/bin/python3, which lacks",
    ),
    "a proxy between the nodes": (
        host("minio1", proxied=["minio2"]),
        "minio1: MinIO would ask minio2 through a proxy, which systemd gives to all services",
    ),
    "a cluster that somebody has stopped": (
        host("minio2", stopped=True),
        "minio2: stopped on purpose, by playbooks/stop.yml; run playbooks/start.yml when",
    ),
    # clocks
    "clock ahead": (
        clock("minio2", 10),
        "the clock of minio2 is at least 9.4 s ahead of minio3, more than 2 s",
    ),
    "clock behind": (
        clock("minio3", -5),
        "the clock of minio2 is at least 4.8 s ahead of minio3, more than 2 s",
    ),
    # ports
    "port taken": (
        listener("minio1", 9001, "java"),
        "minio1: port 9001 is taken by java; stop it or choose another port (minio_server_api_port)",
    ),
    "port of the balancer taken": (
        listener("lb1", 9000, "haproxy", "haproxy.service"),
        "lb1: port 9000 is taken by haproxy; stop it or choose another port (minio_lb_port)",
    ),
    "port of monitoring taken": (
        both(monitored, listener("minio3", 9090, "systemd", "cockpit.socket")),
        "minio3: port 9090 is taken by cockpit.socket; stop it or choose another port (minio_prometheus_port)",
    ),
    "the company's exporter": (
        both(monitored, listener("lb1", 9100, "node_exporter", "node_exporter.service")),
        "lb1: port 9100 is taken by node_exporter; stop it or choose another port (minio_prometheus_node_port)",
    ),
    "MinIO in a container": (
        listener("minio1", 9001, "docker-proxy", "docker.service"),
        "minio1: port 9001 is taken by a container (docker ps --filter publish=9001)",
    ),
    "MinIO in a shell": (listener("minio1", 9001, "minio"), "minio1: port 9001 is taken by minio"),
    "nginx on a node": (
        listener("minio1", 9001, "nginx", "nginx.service"),
        "minio1: port 9001 is taken by nginx",
    ),
    "systemd on a node": (
        listener("minio1", 9001, "systemd", "minio-lb.socket"),
        "minio1: port 9001 is taken by minio-lb.socket",
    ),
    # what others have
    "a MinIO that somebody installed": (
        both(
            used("minio1", "minio", "/etc/systemd/system/minio.service"),
            listener("minio1", 9001, "minio", "minio.service"),
        ),
        "minio1 has a MinIO that others installed (/etc/systemd/system/minio.service); docs/migrate.md shows how",
    ),
    "an nginx with sites": (
        used("lb1", "nginx", "/etc/nginx/sites-enabled/intranet"),
        "lb1 has an nginx with other sites (/etc/nginx/sites-enabled/intranet); take the host out of the group minio_lb",
    ),
    "a Prometheus with samples": (
        both(monitored, used("minio3", "prometheus", "/var/lib/prometheus/metrics2/01/meta.json")),
        "minio3 has another Prometheus (/var/lib/prometheus/metrics2/01/meta.json); name another host",
    ),
    "a packaged exporter": (
        both(
            monitored,
            used("minio1", "prometheus-node-exporter", "prometheus-node-exporter.service"),
        ),
        "minio1 has another node exporter (",
    ),
    "a Grafana": (
        both(monitored, used("minio3", "grafana-server", "/usr/sbin/grafana")),
        "minio3 has another Grafana",
    ),
    "owner unseen": (
        listener("minio1", 9000, None),
        "minio1: port 9000 is taken by a process that cannot be seen (run as root)",
    ),
    # names
    "name unknown": (
        peer("minio1", "minio2", addresses=[], error="Name or service not known"),
        "minio1 cannot resolve minio2 (Name or service not known); add it to DNS, or set minio_server_manage_hosts_file: true",
    ),
    "name is elsewhere": (
        peer("minio1", "minio1", addresses=["192.0.2.99"]),
        "minio1 resolves its own name to 192.0.2.99, none of its addresses (192.0.2.11)",
    ),
    "peer is loopback": (
        peer("minio1", "minio2", addresses=["127.0.1.1"]),
        "minio1 resolves minio2 to 127.0.1.1, which is minio1 itself",
    ),
    "peer is itself": (
        peer("minio1", "minio2", addresses=["192.0.2.11"]),
        "minio1 resolves minio2 to 192.0.2.11, which is minio1 itself",
    ),
    "two peers at one address": (
        peer("minio1", "minio3", addresses=["192.0.2.12"]),
        "minio1 resolves minio2, minio3 to the same address 192.0.2.12",
    ),
    "a controller in another network": (
        host("minio1", refused_client="203.0.113.5"),
        "minio1 would refuse playbooks from this computer (203.0.113.5); add its network to minio_admin_networks",
    ),
    "name until the next boot": (
        host("minio1", lost_at_boot=["minio2"]),
        "minio1 has minio2 in /etc/hosts, which cloud-init writes again at each boot",
    ),
    # mounted drives
    "root file system": (
        drive(on_root=True),
        "minio1:/mnt/minio/drive1 lies on the root file system, which the server refuses",
    ),
    "network file system": (
        mount(fstype="nfs4"),
        "minio1:/mnt/minio/drive1 is nfs4; use a local XFS file system",
    ),
    "read-only": (mount(options=["ro"]), "minio1:/mnt/minio/drive1 is mounted read-only"),
    "mounts below": (
        drive(submounts=["/mnt/minio/drive1/a"]),
        "has other mounts below it (/mnt/minio/drive1/a), which the server refuses; unmount them",
    ),
    "other device mounted": (
        device(number="8:99", path="/dev/sdz"),
        "is mounted from /dev/sdb, but minio_server_drives names /dev/sdz",
    ),
    "label on no device": (
        device(exists=False, block=False, path=""),
        "is mounted from /dev/sdb, but the label in minio_server_drives is on no device",
    ),
    "symbolic link": (
        drive(symlink=True),
        "minio1:/mnt/minio/drive1 is a symbolic link, which is no mount point; give the real path",
    ),
    "format.json unreadable": (
        drive(format_error="/mnt/minio/drive1/.minio.sys/format.json: Input/output error"),
        "Input/output error; repair or replace the drive",
    ),
    # drives not mounted yet
    "no mount, no device": (
        unmounted(named_by="", path="", exists=False, block=False),
        "is no mount point and names no device; mount it, or give device, uuid or label",
    ),
    "label missing": (
        unmounted(path="", exists=False, block=False),
        "a file system with the label MINIO1 does not exist; attach the drive or correct minio_server_drives",
    ),
    "device missing": (
        unmounted(named_by="device", path="/dev/sdx", exists=False, block=False),
        "minio1:/mnt/minio/drive1: /dev/sdx does not exist",
    ),
    "device is a file": (
        unmounted(named_by="device", path="/dev/null", block=False),
        "/dev/null is no block device; name the drive's device",
    ),
    "mounted elsewhere": (
        unmounted(mounted_at=["/srv"]),
        "/dev/sdb is mounted at /srv; name another device or unmount it",
    ),
    "device busy": (unmounted(busy=True), "/dev/sdb is in use by something else"),
    "signature unread": (
        unmounted(signature=None),
        "the signature of /dev/sdb could not be read; run as root and install blkid",
    ),
    "bare and not to be formatted": (
        unmounted(signature="", fstype=""),
        "/dev/sdb carries no file system and format is false; make one (mkfs.xfs /dev/sdb), or set format: true",
    ),
    "partition table": (
        unmounted(signature="gpt", fstype=""),
        "/dev/sdb has a partition table (gpt) and is never formatted; name one of its partitions",
    ),
    "LVM": (
        unmounted(signature="LVM2_member", fstype="LVM2_member"),
        "/dev/sdb carries LVM2_member, which is no file system for MinIO, and is never formatted",
    ),
    "written under the mount point": (
        both(unmounted(), drive(format_json={"this": "x", "sets": [["x"]], "deployment_id": "d"})),
        "is not mounted, yet MinIO has written below it on /",
    ),
}


def test_fit_hosts_have_no_problems():
    got = judge_hosts()
    assert (got["problems"], got["warnings"]) == ([], [])


# What one mistake makes true beside its own message.
ALSO = {
    "one machine twice": ["which is minio2 itself", "minio2 resolves its own name to 192.0.2.12"],
    "unknown architecture": ["the nodes mix architectures"],
    "small drives": ["has 50.0 GB of 100 GB of drives"],
}


@pytest.mark.parametrize("name", BAD)
def test_unfit_hosts_are_named_with_their_fix(name):
    change, message = BAD[name]
    problems = judge_hosts(change)["problems"]
    assert any(message in problem for problem in problems), problems
    assert [
        problem
        for problem in problems
        if not any(words in problem for words in (message, *ALSO.get(name, [])))
    ] == []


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
def test_bare_hosts_pass_when_their_drives_will_be_made(change, count):
    assert len(judge_hosts(change)["problems"]) == count


@pytest.mark.parametrize(
    ("process", "unit"), [("nginx", "nginx.service"), ("systemd", "minio-lb.socket")]
)
def test_a_running_cluster_passes(process, unit):
    def running(cluster):
        for name in NODES:
            listener(name, 9001, "minio", "minio.service")(cluster)
        listener("lb1", 9000, process, unit)(cluster)

    got = judge_hosts(running, drives=4, used=True)
    assert (got["problems"], got["warnings"]) == ([], [])


@pytest.mark.parametrize(
    "change",
    [
        # With corrections, where one node has none.
        both(host("minio2", release="NEW"), releases("NEW.oracle1.33e620cb", NEW=NEW)),
        # An upgrade that was interrupted may go back.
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
def test_a_release_that_the_nodes_may_go_to(change):
    assert judge_hosts(change)["problems"] == []


@pytest.mark.parametrize(
    "change",
    [
        # It is elsewhere than where the cluster has its own.
        both(
            monitored,
            used("minio1", "prometheus", "prometheus.service"),
            used("minio1", "nginx", "/etc/nginx/conf.d/a.conf"),
        ),
        # Nobody asks for an exporter.
        used("minio1", "prometheus-node-exporter", "prometheus-node-exporter.service"),
        both(used("minio1", "minio", "/etc/systemd/system/minio.service"), option(adopted=True)),
        both(
            monitored, used("minio3", "grafana-server", "/usr/sbin/grafana"), option(grafana=False)
        ),
    ],
)
def test_what_is_not_taken_may_be_there(change):
    assert judge_hosts(change)["problems"] == []


CLOSED = both(
    option(node_at={"192.0.2.12": "minio2", "192.0.2.13": "minio3"}),
    host("minio1", silent=["192.0.2.12 9001", "192.0.2.12 9146"]),
    host("minio3", silent=["192.0.2.12 9001"]),
)


class TestWays:
    """Between the hosts, before anything listens there."""

    def test_a_firewall_that_drops_requests_is_told_once_for_each_node(self):
        (problem,) = judge_hosts(CLOSED)["problems"]
        assert problem.startswith(
            "minio2 does not answer minio1, minio3 on port 9001, 9146: a firewall"
        )

    @pytest.mark.parametrize("opened", [{"firewalld": True}, {"ufw": []}])
    def test_one_that_the_roles_open_is_no_problem(self, opened):
        assert judge_hosts(both(CLOSED, host("minio2", **opened)))["problems"] == []


class TestSharedAddress:
    AT = "192.0.2.100"

    def judge(self, *changes):
        got = judge_hosts(
            both(
                option(shared_address=self.AT),
                lambda c: c.groups.update(minio_lb=["minio1", "lb1"]),
                *changes,
            )
        )
        return got["problems"]

    def test_a_free_one_and_one_that_a_balancer_holds_pass(self):
        running = [
            host("minio1", shared_address="this host"),
            host("lb1", shared_address="02:42:c6:12:16:0b"),
        ]
        assert self.judge() == self.judge(*running) == []

    def test_one_that_another_machine_has_is_refused(self):
        (problem,) = self.judge(
            host("minio1", shared_address="02:42:c6:12:16:0c"),
            host("lb1", shared_address="02:42:c6:12:16:0c"),
        )
        assert problem.startswith(
            "another machine (02:42:c6:12:16:0c) has minio_lb_address 192.0.2.100 already; give"
        )

    def test_the_number_of_another_keepalived_is_refused(self):
        others = host("lb1", router_ids=[7, 51])
        (problem,) = self.judge(others, option(router_id=51))
        assert problem.startswith(
            "lb1 has a keepalived with virtual_router_id 51; set minio_lb_router_id"
        )
        assert self.judge(others, option(router_id=52)) == []

    def test_nothing_is_said_while_a_balancer_does_not_answer(self):
        groups = {"minio_lb": ["lb1", "lb2"]}
        assert (
            self.judge(
                host("lb1", shared_address="02:42:c6:12:16:0c"), lambda c: c.groups.update(groups)
            )
            == []
        )


def test_midnight_commander_is_told_where_it_is():
    (said,) = judge_hosts(host("minio1", hidden_client="/usr/bin/mc"))["warnings"]
    assert said.startswith("minio1 has another mc, perhaps Midnight Commander") and said.endswith(
        "the other /usr/bin/mc"
    )


def test_one_device_used_twice():
    def change(cluster):
        cluster.drive("minio1", 2).update(number="8:16")
        cluster.drive("minio1", 2)["mount"].update(number="8:16")
        cluster.drive("minio1", 2)["device"].update(number="8:16")

    (problem,) = judge_hosts(change, drives=4)["problems"]
    assert "minio1: /mnt/minio/drive1, /mnt/minio/drive2 are one device (8:16)" in problem


def test_partitions_of_one_disk_are_a_warning():
    got = judge_hosts(drive("minio1", 2, disk="sdb"), drives=4)
    assert got["problems"] == []
    assert got["warnings"] == [
        "minio1: /mnt/minio/drive1, /mnt/minio/drive2 are partitions of one disk (sdb) and fail together"
    ]


@pytest.mark.parametrize(
    "change, message",
    [
        (
            drive("minio3", size=500_000_000_000),
            "the drives differ by 50 % (minio3:/mnt/minio/drive1 has 500.0 GB, minio1:/mnt/minio/drive1 1.0 TB), and of each "
            "the server uses no more than the smallest has",
        ),
        (
            unmounted("minio2", size=500_000_000_000),
            "the drives differ by 50 % (minio2:/mnt/minio/drive1 has 500.0 GB",
        ),
        # After a boot the kernel calls it otherwise; the role keeps what is mounted (test_server_drives.py).
        (
            both(
                mount(uuid="1234"),
                device(named_by="device", path="/dev/sdc", number="8:32"),
                lambda c: c.hosts["minio1"].update(
                    drives=[{"path": "/mnt/minio/drive1", "device": "/dev/sdc"}]
                ),
            ),
            "is mounted from /dev/sdb and stays so, while minio_server_drives names /dev/sdc: such names may change at each boot",
        ),
    ],
)
def test_drives_that_are_accepted_with_a_warning(change, message):
    got = judge_hosts(change)
    assert got["problems"] == []
    assert any(message in warning for warning in got["warnings"]), got["warnings"]


class TestClocks:
    @pytest.mark.parametrize(
        "ahead, seconds, refused",
        [
            (1.9, 0.0, False),
            (2.1, 0.0, True),
            # What the call took may be the whole difference: not refused before it is certain.
            (2.5, 1.5, False),
            (4.0, 1.5, True),
            (-4.0, 1.5, True),
        ],
    )
    def test_only_what_is_certain_is_refused(self, ahead, seconds, refused):
        change = both(*[clock(name, 0, 0.0) for name in NODES], clock("minio2", ahead, seconds))
        got = judge_hosts(both(change))
        assert any("the clock of" in problem for problem in got["problems"]) is refused

    def test_a_slow_connection_alone_is_no_skew(self):
        change = both(clock("minio1", 0, 30.0), clock("minio2", 0, 0.1), clock("minio3", 0, 0.1))
        assert judge_hosts(change)["problems"] == []

    def test_nodes_that_agree_but_differ_from_the_controller_are_a_warning(self):
        got = judge_hosts(both(*[clock(name, 60, 0.2) for name in NODES]))
        assert got["problems"] == []
        assert (
            "the clock of minio1 is at least 59.9 s away from the controller's"
            in got["warnings"][0]
        )

    def test_an_undisciplined_clock_is_a_warning(self):
        def change(cluster):
            cluster.facts["minio1"]["time"]["synchronized"] = False
            cluster.facts["minio2"]["time"]["synchronized"] = None

        (warning,) = judge_hosts(change)["warnings"]
        assert "no time service keeps the clock of minio1; install chrony" in warning


class TestSwitches:
    def test_few_resources_warn(self):
        got = judge_hosts(both(host("minio1", cores=1), option(resources="warn")))
        assert (got["problems"], got["warnings"]) == (
            [],
            ["minio1 has 1 of 2 cores, less than the minimum for production"],
        )

    def test_few_resources_are_ignored(self):
        got = judge_hosts(both(host("minio1", cores=1), option(resources="ignore")))
        assert (got["problems"], got["warnings"]) == ([], [])

    def test_who_would_be_refused_is_named_before_it_is(self):
        firewall = host(
            "minio1", firewall={"loaded": "rules_x", "strangers": ["203.0.113.7 to port 9001"]}
        )
        (said,) = judge_hosts(both(firewall, option(firewall="record")))["warnings"]
        assert "enforce would refuse on minio1: 203.0.113.7 to port 9001" in said
        assert judge_hosts(firewall)["warnings"] == []

    def test_a_machine_sold_with_four_gigabytes_is_enough(self):
        assert judge_hosts(host("minio1", memory=int(3.8 * GIB)))["problems"] == []

    def test_sizes_within_the_tolerance_pass(self):
        change = drive("minio3", size=960_000_000_000)
        assert judge_hosts(change)["warnings"] == []
        assert judge_hosts(both(change, option(drive_size_tolerance=1)))["warnings"]

    def test_a_file_system_is_not_compared_with_a_bare_device(self):
        change = both(
            *[drive(name, size=1_000_000_000) for name in NODES],
            *[
                (lambda c, name=name: c.drive(name)["device"].update(size=1_070_000_000))
                for name in NODES
            ],
            unmounted("minio2"),
            option(resources="ignore"),
        )
        assert judge_hosts(change)["problems"] == []

    def test_names_may_be_missing_when_the_role_writes_them(self):
        change = peer("minio1", "minio2", addresses=[], error="Name or service not known")
        assert judge_hosts(both(change, option(manage_hosts_file=True)))["problems"] == []


class TestFormat:
    """The plan against what the drives hold."""

    def test_another_number_of_nodes(self):
        def change(cluster):
            for name in NODES:
                cluster.drive(name)["format_json"]["sets"] = [["a", "b", "c", "d"]]

        problem = judge_hosts(change, used=True)["problems"][0]
        assert (
            "were made as 1 set of 4, 4 drives, the plan is 1 set of 3, 3 drives; a pool keeps its number of drives"
            in problem
        )

    def test_one_drive_from_another_layout(self):
        problem = judge_hosts(
            lambda c: c.drive("minio3")["format_json"].update(sets=[["minio3-1", "x"]]), used=True
        )["problems"][0]
        assert "the drives (minio3:/mnt/minio/drive1) were made as 1 set of 2, 2 drives" in problem

    def test_a_drive_of_another_cluster(self):
        problem = judge_hosts(
            lambda c: c.drive("minio2")["format_json"].update(deployment_id="other"), used=True
        )["problems"][0]
        assert "the drives belong to 2 deployments" in problem
        assert "other on minio2:/mnt/minio/drive1" in problem

    def test_a_copied_drive(self):
        def change(cluster):
            cluster.drive("minio2")["format_json"] = dict(cluster.drive("minio1")["format_json"])

        problem = judge_hosts(change, used=True)["problems"][0]
        assert (
            "minio1:/mnt/minio/drive1, minio2:/mnt/minio/drive1 hold the same drive id, one is a copy"
            in problem
        )

    def test_swapped_drives(self):
        def change(cluster):
            one, two = cluster.drive("minio1", 1), cluster.drive("minio1", 2)
            one["format_json"], two["format_json"] = two["format_json"], one["format_json"]

        (problem,) = judge_hosts(change, drives=4, used=True)["problems"]
        assert "hosts or drives changed their order" in problem
        assert "minio1:/mnt/minio/drive1 was drive 4 of set 1, now drive 1 of set 1" in problem

    def test_reordered_hosts(self):
        cluster = Cluster(used=True)
        cluster.set(
            pools=[{"hosts": ["minio2", "minio1", "minio3"], "drives": ["/mnt/minio/drive1"]}]
        )
        got = preflight_hosts.judge(
            [{"facts": facts} for facts in cluster.facts.values()],
            cluster.hosts.values(),
            cluster.groups,
            cluster.plan(),
        )
        assert (
            "minio1:/mnt/minio/drive1 was drive 1 of set 1, now drive 2 of set 1"
            in got["problems"][0]
        )

    def test_an_id_outside_of_its_own_sets(self):
        (problem,) = judge_hosts(
            lambda c: c.drive("minio2")["format_json"].update(this="gone"), used=True
        )["problems"]
        assert "minio2:/mnt/minio/drive1: its id is in none of its own erasure sets" in problem

    def test_one_empty_drive_among_old_ones_heals(self):
        got = judge_hosts(drive("minio2", format_json=None), used=True)
        assert got["problems"] == []
        assert (
            "minio2:/mnt/minio/drive1 is empty among drives that hold data; the server will heal as onto a replaced drive"
            in got["warnings"][0]
        )

    def test_more_empty_drives_than_the_set_can_lose(self):
        change = both(drive("minio2", format_json=None), drive("minio3", format_json=None))
        (problem,) = judge_hosts(change, used=True)["problems"]
        assert (
            "minio2:/mnt/minio/drive1, minio3:/mnt/minio/drive1 are empty among drives that hold data, more than the 1 that set 1 can lose"
            in problem
        )

    def test_a_drive_that_is_not_mounted_is_not_taken_for_empty(self):
        got = judge_hosts(
            both(
                *[unmounted(name) for name in NODES[1:]],
                drive("minio2", format_json=None),
                drive("minio3", format_json=None),
            ),
            used=True,
        )
        assert got["problems"] == []


def test_the_table_shows_capacity_and_hosts():
    table = judge_hosts(drive("minio3", size=990_000_000_000), used=True)["table"]
    text = "\n".join(table)
    assert "capacity                         3.0 TB raw, 2.0 TB usable" in text
    assert (
        "minio1  amd64, 4 cores, 8.0 GiB, Debian GNU/Linux 12 (bookworm), /mnt/minio/drive1 1.0 TB in use"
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
def test_the_table_says_what_becomes_of_a_drive(change, word):
    row = next(line for line in judge_hosts(change)["table"] if line.startswith("minio1"))
    assert row.endswith(word)


def test_a_cluster_of_release_0_1_0_keeps_what_clients_use_or_is_asked():
    def change(cluster, former=True):
        cluster.facts["minio2"]["former"] = former
        cluster.options["unset"] = [
            "minio_server_api_port",
            "minio_grafana_port",
            "minio_firewall",
        ]

    (problem,) = judge_hosts(change)["problems"]
    # There is no monitoring host.
    assert "minio_server_api_port: 9000; minio_firewall: record (docs" in problem
    assert judge_hosts(lambda cluster: change(cluster, False))["problems"] == []
    assert judge_hosts(host("minio2", former=True))["problems"] == []


@pytest.mark.parametrize(
    ("change", "words"),
    [
        (device(size=10**13), "xfs_growfs /mnt/minio/drive1"),
        (host("minio1", fapolicyd=True), "fapolicyd"),
    ],
)
def test_warning_names_the_remedy(change, words):
    got = judge_hosts(change)
    assert got["problems"] == [] and any(words in warning for warning in got["warnings"])


def test_name_that_resolves_to_another_machine_is_refused():
    def stale(cluster):
        cluster.facts["minio1"]["peers"][1]["addresses"] = ["192.0.2.99"]

    (problem,) = judge_hosts(stale)["problems"]
    assert "minio1 resolves minio2 to 192.0.2.99" in problem
