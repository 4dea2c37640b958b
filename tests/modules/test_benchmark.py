# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules behind benchmark.yml. The scenario `topology` runs the playbook."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._operations import benchmark
from tests.support.collection.modules import execute


@pytest.mark.parametrize(
    ("drive", "network", "words"),
    [(90, 900, "the drive"), (900, 60, "the network"), (900, 900, "CPU")],
)
def test_bottleneck_is_the_part_whose_limit_s3_reaches(drive, network, words):
    parts = [
        benchmark.Part("drive", drive << 20, 1, 2),
        benchmark.Part("network", network << 20, 1, 3),
    ]
    assert benchmark.table(parts, [10, 1, 1, 1])[-1].startswith(f"Bottleneck of uploads: {words}")


@pytest.mark.nightly
def test_benchmark_removes_its_own_data_and_no_other(run, server, tmp_path):
    drives = execute("drive_speed", {"paths": [str(tmp_path)]}, False)["drives"]
    assert drives[0]["write"] > 0 and not any(tmp_path.iterdir())
    s3, given = server.boto3(), {"drives": {"node": drives}, "usable": 0.5, "confirmed": True}
    s3.create_bucket(Bucket=benchmark.NAME)
    for key in ("0", "mine"):
        s3.put_object(Bucket=benchmark.NAME, Key=key, Body=b"x")
    assert "has other objects" in run("benchmark", given)["msg"]
    s3.delete_object(Bucket=benchmark.NAME, Key="mine")
    s3.create_bucket(Bucket="in-use")
    s3.put_object(Bucket="in-use", Key="key", Body=b"x")
    assert "the cluster is in use" in run("benchmark", given | {"confirmed": False})["msg"]
    assert len(run("benchmark", given)["benchmark"]["table"]) == 5
    assert benchmark.NAME not in str(s3.list_buckets())
