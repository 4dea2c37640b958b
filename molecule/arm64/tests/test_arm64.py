"""The hosts run arm64 binaries of nginx and the patched server, and the cluster stores and returns objects."""

from __future__ import annotations

import io
import os
import re

import pytest

from tests.releases import installed
from tests.support.scenario.hosts import BALANCER, NODES, node_url, ssh

# The bytes of e_machine in the ELF header of an arm64 binary: EM_AARCH64 (183), little-endian.
AARCH64 = ["183", "0"]


def running_binary(host: str, service: str) -> str:
    """Return the path of the binary that a service runs. Under emulation, /proc/PID/exe would name QEMU."""
    pid = ssh(host, "systemctl", "show", service, "-p", "MainPID", "--value").stdout.strip()
    maps = ssh(host, "cat", f"/proc/{pid}/maps")
    paths = set(re.findall(rf"(?m) (/\S+/{service})$", maps.stdout))
    assert len(paths) == 1, maps
    return paths.pop()


@pytest.mark.parametrize(
    ("host", "service"), [*((node, "minio") for node in NODES), (BALANCER, "nginx")]
)
def test_service_runs_an_arm64_binary(host, service):
    machine = ssh(host, "od", "-An", "-tu1", "-j18", "-N2", running_binary(host, service))
    assert machine.stdout.split() == AARCH64, machine


@pytest.mark.parametrize("node", NODES)
def test_node_runs_the_current_patched_build(node):
    version = ssh(node, running_binary(node, "minio"), "--version").stdout
    assert f"minio version {installed()} " in version


# boto3 uses a multipart upload from 8 MiB on.
@pytest.mark.parametrize("size", [100, 9 * 2**20], ids=["small", "multipart"])
def test_object_makes_a_round_trip_through_the_load_balancer_and_each_node(
    cluster, s3, bucket, size
):
    body = os.urandom(size)
    s3.upload_fileobj(io.BytesIO(body), bucket, "object")
    for client in (s3, *(cluster.boto3(node_url(node)) for node in NODES)):
        assert client.get_object(Bucket=bucket, Key="object")["Body"].read() == body
    assert [item["Size"] for item in s3.list_objects_v2(Bucket=bucket)["Contents"]] == [size]
    s3.delete_object(Bucket=bucket, Key="object")
    assert s3.list_objects_v2(Bucket=bucket)["KeyCount"] == 0
