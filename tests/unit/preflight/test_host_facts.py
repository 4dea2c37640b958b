# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the functions of the host_facts module, on real sockets, file system signatures and MinIO's format.json."""

from __future__ import annotations

import json
import os
import platform
import shutil
import socket
import subprocess
import sys
import threading
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._facts import drives, system

SBIN = os.pathsep.join((os.environ["PATH"], "/usr/sbin", "/sbin"))
FORMAT_JSON = """{"version":"1","format":"xl","id":"7f46b2fc-e4f2-45e2-8da4-f5a933cebd1b","xl":{"version":"3",\
"this":"99731c6c-9b17-42b6-b5ce-92d7bef0ea94","sets":[["99731c6c-9b17-42b6-b5ce-92d7bef0ea94",\
"0d8c7d4b-1ea7-4f95-9b03-be10906dfb5b","b80119f8-96ab-484d-b660-305a854ad6e3"]],"distributionAlgo":"SIPMOD+PARITY"}}"""
MOUNTINFO = """\
25 1 254:0 / / rw,relatime shared:1 - ext4 /dev/vda rw
90 25 7:3 / /mnt/minio/drive1 rw,noatime shared:5 - xfs /dev/vdb rw,attr2
91 25 0:44 / /mnt/with\\040blank ro - tmpfs tmpfs rw
92 90 7:4 / /mnt/minio/drive1/below rw - xfs /dev/vdc rw
93 25 7:5 /part /mnt/bound rw - xfs /dev/vdd rw
94 25 7:6 / /mnt/bound rw - xfs /dev/vde rw
"""


def loopback_addresses() -> list[str]:
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        return ["127.0.0.1"]
    return ["127.0.0.1", "::1"]


def test_ipv6_listener_is_read_from_the_kernels_table(monkeypatch):
    """Covers IPv6 on machines that have none."""
    row = f"0: {'0' * 24}01000000:2328 {'0' * 32}:0000 0A 0:0 0:0 0 0 0 0"
    tables = {"/proc/net/tcp6": f"header\n{row}\n"}
    monkeypatch.setattr(system, "read_text", lambda path: tables.get(path, ""))
    (found,) = system.listening([9000])
    assert (found["address"], found["port"]) == ("::1", 9000)


@pytest.fixture(name="listener", params=loopback_addresses())
def fixture_listener(request):
    family = socket.AF_INET6 if ":" in request.param else socket.AF_INET
    with socket.socket(family, socket.SOCK_STREAM) as server:
        server.bind((request.param, 0))
        server.listen()
        yield request.param, server.getsockname()[1]


def test_listening_port_is_reported_with_its_process(listener):
    address, port = listener
    (found,) = system.listening([port])
    assert found == {
        "port": port,
        "address": address,
        "pid": os.getpid(),
        "process": Path("/proc/self/comm").read_text().strip(),
        "unit": system.unit_of(Path("/proc/self/cgroup").read_text()),
    }


@pytest.mark.parametrize(
    ("groups", "unit"),
    [
        ("0::/system.slice/minio.service\n", "minio.service"),
        # The content of /proc/PID/cgroup for a service inside a container that runs systemd with cgroup v1.
        ("5:cpu:/\n1:name=systemd:/docker/4f1e/system.slice/minio.service\n", "minio.service"),
        ("0::/system.slice/docker-4f1e.scope\n", "docker-4f1e.scope"),
        (
            "0::/user.slice/user-1000.slice/user@1000.service/app.slice/podman.service\n",
            "podman.service",
        ),
        ("0::/\n", None),
    ],
)
def test_process_is_attributed_to_its_innermost_systemd_unit(groups, unit):
    assert system.unit_of(groups) == unit


@pytest.mark.parametrize(("holders", "owner"), [(["1", "7"], 7), (["1"], 1)])
def test_socket_activated_port_is_attributed_to_its_service_instead_of_systemd(
    monkeypatch, holders, owner
):
    monkeypatch.setattr(
        os, "listdir", lambda path: ["self", *holders] if path == "/proc" else ["3"]
    )
    monkeypatch.setattr(os, "readlink", lambda _path: "socket:[5]")
    assert system._owners({"5"}) == {"5": owner}


def test_source_port_of_an_outgoing_connection_is_not_reported_as_listening(listener):
    _address, port = listener
    with socket.create_connection(listener) as client:
        assert system.listening([client.getsockname()[1]]) == []
    assert system.listening([port])


def test_only_a_connection_timeout_counts_as_a_blocked_port(listener, monkeypatch):
    address, port = listener
    ask = socket.create_connection

    def connect(place, timeout):
        if place[0] == "198.18.0.1":
            raise TimeoutError("timed out")
        return ask(place, timeout)

    monkeypatch.setattr(socket, "create_connection", connect)
    # Three targets that must not count as blocked by a firewall: an open port, a closed port, and a name that does not resolve.
    places = [f"{address} {port}", "127.0.0.1 1", "no-such-host.invalid 9001"]
    assert system.silent([*places, "198.18.0.1 9001"], 5) == ["198.18.0.1 9001"]


def test_dns_lookup_returns_an_error_only_for_an_unknown_host_name():
    known, unknown = system.resolve(["localhost", "no-such-host.invalid", "localhost"], 5)
    assert known["error"] is None
    assert set(known["addresses"]) & {"127.0.0.1", "::1"}
    assert (unknown["name"], unknown["addresses"]) == ("no-such-host.invalid", [])
    assert unknown["error"]


def test_hanging_dns_lookup_times_out(monkeypatch):
    release = threading.Event()
    monkeypatch.setattr(socket, "getaddrinfo", lambda *_args, **_keywords: release.wait(60) and [])
    (answer,) = system.resolve(["slow"], 0.1)
    release.set()
    assert "0.1 s" in answer["error"]


def test_host_facts_include_cpu_architecture_memory_cores_and_distribution():
    facts = system.system()
    assert facts["architecture"] == {"x86_64": "amd64", "aarch64": "arm64"}.get(
        platform.machine(), platform.machine()
    )
    assert facts["memory"] == os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES")
    assert facts["cores"] == len(os.sched_getaffinity(0))
    assert facts["distribution"]["id"]


def test_non_system_python_without_cryptography_is_reported(monkeypatch):
    monkeypatch.setattr(system.importlib.util, "find_spec", lambda name: None)
    monkeypatch.setattr(system.sys, "prefix", "/usr")
    assert system.other_python(system.sys.executable) == ""
    assert system.other_python("/usr/bin/python2") == system.sys.executable
    monkeypatch.setattr(system.importlib.util, "find_spec", lambda name: name)
    assert system.other_python("/usr/bin/python2") == ""


@pytest.mark.parametrize(
    ("environment", "found"),
    [
        ("LANG=C\nhttps_proxy=http://proxy:3128\nNO_PROXY=localhost,minio1", ["minio2"]),
        ("HTTP_PROXY=http://proxy:3128", ["minio1", "minio2"]),
        ("no_proxy=a", []),
        ("https_proxy=http://proxy:3128\nno_proxy=*", []),
    ],
)
def test_nodes_that_minio_would_reach_through_an_http_proxy_are_reported(environment, found):
    assert system.proxied(["minio1", "minio2"], environment) == found


def test_host_addresses_exclude_loopback():
    assert not any(address.startswith("127.") or address == "::1" for address in system.addresses())


def test_installed_cluster_name_is_read_from_minios_systemd_unit():
    template = (
        Path(__file__).parents[3] / "roles/minio_server/templates/minio.service.j2"
    ).read_text()
    assert system.cluster(template.replace("{{ minio_cluster_name }}", "berlin")) == "berlin"
    assert system.cluster("[Unit]\nDescription=MinIO\n") == system.cluster("") == ""


def test_ntp_synchronization_is_reported_as_true_false_or_unknown():
    assert system.synchronized() in (True, False, None)


def test_proc_mountinfo_is_parsed_into_a_dict_keyed_by_mount_point():
    found = drives.mounts(MOUNTINFO)
    assert found["/mnt/minio/drive1"] == {
        "fs_options": ["rw", "attr2"],
        "point": "/mnt/minio/drive1",
        "source": "/dev/vdb",
        "fstype": "xfs",
        "options": ["rw", "noatime"],
        "number": "7:3",
        "subtree": "/",
    }
    assert found["/mnt/with blank"]["options"] == ["ro"]
    assert found["/mnt/bound"]["source"] == "/dev/vde"


def test_root_file_system_is_found_in_the_real_mount_table():
    assert drives.mounts()["/"]["number"]


def test_facts_of_a_mounted_drive_include_device_number_size_and_submounts(tmp_path):
    path = str(tmp_path)
    number = f"{os.major(tmp_path.stat().st_dev)}:{os.minor(tmp_path.stat().st_dev)}"
    mounted = drives.mounts(
        f"90 25 {number} / {path} rw - xfs /dev/vdb rw\n91 90 7:4 / {path}/below rw - xfs /dev/vdc rw\n"
    )
    drive = drives.drive({"path": path + "/"}, mounted)
    assert (drive["path"], drive["mounted"], drive["number"], drive["submounts"]) == (
        path,
        True,
        number,
        [f"{path}/below"],
    )
    assert drive["size"] == shutil.disk_usage(path).total


def test_facts_of_a_nonexistent_drive_path_use_the_parent_file_system(tmp_path):
    drive = drives.drive({"path": f"{tmp_path}/a/b"}, drives.mounts())
    assert (drive["exists"], drive["mounted"], drive["size"], drive["device"]["named_by"]) == (
        False,
        False,
        0,
        "",
    )
    assert (
        drive["number"] == f"{os.major(tmp_path.stat().st_dev)}:{os.minor(tmp_path.stat().st_dev)}"
    )
    assert drive["on_root"] is (tmp_path.stat().st_dev == os.stat("/").st_dev)


def test_deployment_id_is_read_from_minios_format_json_on_a_drive(tmp_path):
    (tmp_path / ".minio.sys").mkdir()
    (tmp_path / ".minio.sys" / "format.json").write_text(FORMAT_JSON)
    (tmp_path / "bucket").mkdir()
    (tmp_path / "lost+found").mkdir()
    drive = drives.drive({"path": str(tmp_path)}, {})
    assert drive["format_json"]["deployment_id"] == "7f46b2fc-e4f2-45e2-8da4-f5a933cebd1b"
    assert drive["format_json"]["this"] == drive["format_json"]["sets"][0][0]
    assert (drive["content"], drive["format_error"]) == (["bucket"], "")


@pytest.mark.parametrize(
    "text, error",
    [
        ("", "(JSONDecodeError)"),
        ("{}", "(KeyError)"),
        ("[1]", "(TypeError)"),
    ],
)
def test_corrupt_format_json_is_an_error_and_not_an_empty_drive(tmp_path, text, error):
    (tmp_path / ".minio.sys").mkdir()
    (tmp_path / ".minio.sys" / "format.json").write_text(text)
    content, why = drives.read_format(str(tmp_path))
    assert content is None
    assert "format.json" in why and why.endswith(error)


@pytest.mark.parametrize(
    "tool, signature, label",
    [
        (None, "", ""),
        (["mke2fs", "-q", "-F", "-t", "ext4", "-L", "MINIO1"], "ext4", "MINIO1"),
        (["mkswap", "-L", "SWAP1"], "swap", "SWAP1"),
    ],
)
def test_file_system_type_and_label_are_read_from_a_device(tmp_path, tool, signature, label):
    image = tmp_path / "image"
    with image.open("wb") as handle:
        handle.truncate(16 * 1024**2)
    if tool:
        subprocess.run([*tool, str(image)], check=True, capture_output=True, env={"PATH": SBIN})
    found = drives.probe(str(image))
    assert (found["signature"], found["label"]) == (signature, label)


def test_device_is_not_reported_as_blank_if_blkid_is_not_installed(tmp_path, monkeypatch):
    monkeypatch.setattr(
        subprocess,
        "run",
        lambda *_args, **_keywords: (_ for _ in ()).throw(FileNotFoundError("blkid")),
    )
    assert drives.probe(str(tmp_path / "image"))["signature"] is None


def test_character_device_is_reported_as_not_a_block_device():
    drive = drives.drive({"path": "/nowhere", "device": "/dev/null"}, {})
    assert (drive["device"]["exists"], drive["device"]["block"]) == (True, False)


def test_unknown_file_system_label_matches_no_device():
    assert drives.find_device({"label": "NO-SUCH-LABEL-1"}) == ("", "label")


@pytest.mark.parametrize(
    ("header", "template", "lost"),
    [
        ("", "", []),
        (
            "# a.) make changes to the master file in /etc/cloud/templates/hosts.debian.tmpl\n",
            "",
            ["minio2"],
        ),
        (
            "# a.) make changes to the master file in /etc/cloud/templates/hosts.debian.tmpl\n",
            "192.0.2.12 minio2\n",
            [],
        ),
    ],
)
def test_etc_hosts_entries_that_cloud_init_would_remove_at_boot_are_reported(
    header, template, lost
):
    hosts = f"{header}127.0.1.1 minio1.example.com minio1\n192.0.2.12 minio2  # the second\n"
    read = {
        "/etc/cloud/templates/hosts.debian.tmpl": f"127.0.1.1 {{{{fqdn}}}} {{{{hostname}}}}\n{template}"
    }.get
    assert system.lost_at_boot(["minio1", "minio2", "minio3"], hosts, read) == lost


def test_host_facts_module_returns_facts_in_check_mode(tmp_path):
    arguments = {
        "drives": [{"path": str(tmp_path), "device": "/dev/null"}],
        "ports": [9000],
        "peers": ["localhost"],
    }
    (tmp_path / "args.json").write_text(
        json.dumps({"ANSIBLE_MODULE_ARGS": {**arguments, "_ansible_check_mode": True}})
    )
    command = [
        sys.executable,
        "-m",
        "ansible_collections.oracle1.minio.plugins.modules.host_facts",
        str(tmp_path / "args.json"),
    ]
    answer = json.loads(subprocess.run(command, check=True, capture_output=True, text=True).stdout)
    assert (
        answer["changed"],
        set(answer["facts"]) >= {"time", "drives", "ports", "peers", "addresses", "cores"},
    ) == (False, True)


def test_ssh_client_ip_of_the_controller_is_detected_even_under_sudo(monkeypatch):
    files = {
        "/proc/self/environ": "USER=root\0",
        "/proc/self/stat": "30 (python3 (x)) S 20 30",
        "/proc/20/environ": "A=b\0SSH_CONNECTION=192.0.2.5 5000 192.0.2.11 22\0",
    }
    monkeypatch.setattr(system, "read_text", lambda path: files.get(path, ""))
    assert system.ssh_client() == "192.0.2.5"
    assert system.outside("192.0.2.5", ["::1", "192.0.2.0/24"]) == ""
    assert system.outside("192.0.2.5", ["fd00::/8", "198.51.100.7"]) == "192.0.2.5"
    files["/proc/20/environ"], files["/proc/20/stat"] = "", "20 (init) S 1 1"
    assert system.ssh_client() == ""


def test_systemd_unit_written_by_collection_release_0_1_0_is_recognised():
    unit = "[Unit]\nDescription=MinIO object storage server of oracle1\n"
    assert system.is_former(f"{unit}AssertPathIsMountPoint=/mnt/minio/drive1\n")
    assert not system.is_former(f"{unit}Wants=mnt-minio-drive1.mount\n")
    assert not system.is_former("[Unit]\nAssertPathIsMountPoint=/srv\n")


@pytest.mark.parametrize(
    ("rpm", "dnf", "unavailable"),
    [
        ("exit 0", "exit 0", []),
        ("exit 1", "echo certbot-0:3.1.0-1.el9.noarch", []),
        ("exit 1", "exit 0", ["certbot"]),
        ("exit 1", "exit 1", []),
    ],
    ids=["installed", "in a repository", "in none", "dnf fails"],
)
def test_package_is_unavailable_only_if_dnf_says_so(rpm, dnf, unavailable, tmp_path, monkeypatch):
    for name, script in {"rpm": rpm, "dnf": dnf}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    assert system.unavailable(["certbot"]) == unavailable
