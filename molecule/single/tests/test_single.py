# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of docs/single_host.md, with its variables."""

from __future__ import annotations

import json
import re

import yaml

from tests.resilience.cluster import Cluster
from tests.support import ROOT
from tests.support.load import Load
from tests.support.scenario.growth import fill, versions
from tests.support.scenario.hosts import SCENARIO, STATE
from tests.support.scenario.playbooks import play, succeeds

GUIDE = (ROOT / "docs/single_host.md").read_text().replace("/dev/sd", "/dev/vd")
ALONE, GROWING = map(yaml.safe_load, re.findall(r"```yaml\n(.*?)```", GUIDE, re.S))
HOSTS, DRIVES = ("minio1", "minio2", "minio3"), "minio_server_drives"


def test_single_host_grows_to_three_while_clients_write(cluster, s3, tmp_path):
    def inventory(name, variables, first=()):
        """The scenario's vars.yml has extra variables, so only another one can change the drives."""
        hosts = {host: {**variables, "drives": variables[DRIVES]} for host in HOSTS}
        hosts["minio1"]["drives"] = [*first, *variables[DRIVES]]
        (file := tmp_path / f"{name}.json").write_text(
            json.dumps({"minio_server": {"hosts": hosts}})
        )
        return f"-i{file}", "-e", json.dumps({DRIVES: "{{ drives }}"})

    assert yaml.safe_load((ROOT / "molecule/single/vars.yml").read_text()).items() >= ALONE.items()
    both = inventory("both", GROWING, ALONE[DRIVES])
    three = inventory(
        "three", {DRIVES: GROWING[DRIVES], "minio_server_pools": GROWING["minio_server_pools"][1:]}
    )
    s3.create_bucket(Bucket="grown", ObjectLockEnabledForBucket=True)
    before, slow = fill(s3, "a"), {"Bucket": "oracle1-cache", "Key": "slow"}
    upload = {**slow, "UploadId": s3.create_multipart_upload(**slow)["UploadId"]}
    keys = cluster.access_key, cluster.secret_key
    with Load(cluster.endpoint, *keys, ca=cluster.ca, rate=3) as load:
        succeeds("expand", *both)
        waiting = play("decommission", *both, "-eminio_topology_pool=1")
        assert waiting.status and "1 multipart uploads are still open" in waiting.text, (
            waiting.text[-3000:]
        )
        part = {"PartNumber": 1, "ETag": s3.upload_part(**upload, PartNumber=1, Body=b"x")["ETag"]}
        s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": [part]})
        succeeds("decommission", *both, "-eminio_topology_pool=1")
        succeeds("remove_pool", *three)
    assert load.report().problems() == [], str(load.report())
    assert "ocr" in cluster.mc("admin", "user", "ls", "oracle1").stdout
    lab = Cluster(f"molecule-{SCENARIO}", (), (), STATE)
    for node in HOSTS:
        assert lab.wait_repaired() is not None
        with lab.without(node):
            assert versions(s3) == before and s3.get_object(**slow)["Body"].read() == b"x"
