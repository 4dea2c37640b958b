"""Discovering MinIO servers that this collection did not install."""

from __future__ import annotations

import json

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._facts import running_servers
from ansible_collections.oracle1.minio.plugins.module_utils._facts.drives import mounts

CONTAINER = "b" * 64


@pytest.mark.parametrize(
    "words, flags, volumes",
    [
        (["http://minio{1...3}/data"], {}, ["http://minio{1...3}/data"]),
        (
            ["--address", ":9100", "--console-address=:9001", "--json", "/d1", "/d2"],
            {"address": ":9100", "console-address": ":9001", "json": ""},
            ["/d1", "/d2"],
        ),
        (["-S", "/certs", "/data"], {"S": "/certs"}, ["/data"]),
    ],
)
def test_minio_command_line_is_split_into_flags_and_volumes(words, flags, volumes):
    assert running_servers.parse_arguments(words) == (flags, volumes)


@pytest.mark.parametrize(
    "volumes, port, paths",
    [
        (["http://minio{1...3}:9000/data"], 9000, ["/data"]),
        (
            ["https://minio{1...2}/mnt/disk{01...03}/minio/"],
            9000,
            ["/mnt/disk01/minio", "/mnt/disk02/minio", "/mnt/disk03/minio"],
        ),
        # Three servers on one machine, each with a port of its own.
        (["http://127.0.0.1:9001/d1", "http://127.0.0.1:9002/d2"], 9002, ["/d2"]),
        (["http://[2001:db8::1]:9000/data", "/local"], 9000, ["/data", "/local"]),
        (["/data{a...c}"], 9000, ["/dataa", "/datab", "/datac"]),
    ],
)
def test_drives_of_a_running_server_are_picked_from_its_volume_urls_by_port(volumes, port, paths):
    assert running_servers.own_paths(volumes, port) == paths


IMAGE = "40 1 0:50 / / rw - overlay overlay rw\n"
HOST = mounts("""\
22 1 254:0 / / rw - ext4 /dev/vda1 rw
30 22 254:16 / /srv rw - xfs /dev/vdb rw
31 22 254:32 / /mnt/disk1 rw - xfs /dev/vdc rw
""")


@pytest.mark.parametrize(
    "inside, path, outside",
    [
        # A container volume on a dedicated drive, and one on the root file system.
        (
            IMAGE + "41 40 254:16 /data/minio1 /data rw - xfs /dev/vdb rw",
            "/data",
            "/srv/data/minio1",
        ),
        (
            IMAGE + "41 40 254:0 /var/lib/volumes/m/_data /data rw - ext4 /dev/vda1 rw",
            "/data/x",
            "/var/lib/volumes/m/_data/x",
        ),
        # A systemd service sees the same mounts as the host.
        (
            "40 1 254:0 / / rw - ext4 /dev/vda1 rw\n41 40 254:32 / /mnt/disk1 rw - xfs /dev/vdc rw",
            "/mnt/disk1/minio",
            "/mnt/disk1/minio",
        ),
        # Without a volume, the data exists only inside the container.
        (IMAGE, "/data", ""),
    ],
)
def test_container_path_is_translated_to_the_host_path(inside, path, outside):
    assert running_servers.outer_path(path, mounts(inside), HOST) == outside


@pytest.mark.parametrize(
    "cgroup, found",
    [
        ("0::/system.slice/minio.service", {"kind": "systemd", "name": "minio.service"}),
        (
            f"1:cpu:/\n0::/system.slice/docker-{CONTAINER}.scope",
            {"kind": "docker", "name": CONTAINER},
        ),
        (
            f"0::/docker/{CONTAINER}/machine.slice/libpod-{'c' * 64}.scope",
            {"kind": "podman", "name": "c" * 64},
        ),
        (
            f"0::/docker/{CONTAINER}/system.slice/minio.service",
            {"kind": "systemd", "name": "minio.service"},
        ),
        (
            "0::/kubepods.slice/kubepods-pod1.slice/cri-containerd-1.scope",
            {"kind": "kubernetes", "name": "kubepods"},
        ),
        ("0::/user.slice/user-0.slice/session-1.scope", {"kind": "", "name": ""}),
    ],
)
def test_systemd_unit_or_container_running_minio_is_detected_from_its_cgroup(
    cgroup, found, monkeypatch
):
    monkeypatch.setattr(running_servers, "_container", lambda _kind, name: name)
    assert running_servers.supervisor(cgroup) == found


def test_running_minio_is_discovered_in_proc_with_its_credentials_and_drives(tmp_path):
    process = tmp_path / "proc/77"
    drive = process / "root/data/.minio.sys"
    drive.mkdir(parents=True)
    (drive / "format.json").write_text(
        json.dumps({"id": "d", "format": "xl", "xl": {"this": "a", "sets": [["a", "b"]]}})
    )
    secrets = process / "root/run/secrets"
    secrets.mkdir(parents=True)
    (secrets / "secret_key").write_text("of-a-file\n")
    (secrets / "kms_key").write_text("old:KEY=\n")
    program = "/opt/minio.RELEASE.2024-01-01T00-00-00Z"
    (process / "cmdline").write_text(
        f"{program}\0--quiet\0server\0--sftp\0address=:8022\0http://m{{1...2}}:9000/data\0"
    )
    (process / "environ").write_text(
        "PATH=/bin\0MINIO_ROOT_USER=admin\0MINIO_ROOT_PASSWORD_FILE=secret_key\0MINIO_SITE_REGION=eu\0"
        "MINIO_KMS_SECRET_KEY_FILE=kms_key\0"
    )
    (process / "mountinfo").write_text("40 1 0:50 / / rw - overlay overlay rw\n")
    (process / "cgroup").write_text("0::/\n")
    other = tmp_path / "proc/78"
    other.mkdir()
    (other / "cmdline").write_text("minio\0--version\0")
    [server] = running_servers.find(str(tmp_path / "proc"))
    assert (server["root_user"], server["root_password"]) == ("admin", "of-a-file")
    assert server["environment"] == {
        "MINIO_ROOT_USER": "admin",
        "MINIO_ROOT_PASSWORD_FILE": "secret_key",
        "MINIO_SITE_REGION": "eu",
        # The result has the KMS key itself instead of its file's path. The new hosts need the key
        # to read the data, and a migration does not copy the file.
        "MINIO_KMS_SECRET_KEY": "old:KEY=",
    }
    assert [drive["format_json"]["this"] for drive in server["drives"]] == ["a"]
    assert server["flags"] == ["quiet", "sftp"]
