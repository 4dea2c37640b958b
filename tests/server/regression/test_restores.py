# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The job of a restore, and what a replica has to learn so that a restore gives what was there."""

from __future__ import annotations

import json
from datetime import datetime, timedelta, timezone
from typing import Any

import pytest

from tests.server.regression.ways import ADMIN
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import other_site, replicate, version_ids
from tests.support.s3 import must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
ONE: dict[str, Any] = {"count": 1, "drives": 2, "fails_on": "1.5.0"}
MARKERS = (
    b"<LifecycleConfiguration><Rule><ID>m</ID><Status>Enabled</Status><Filter/><Expiration>"
    b"<ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration></Rule>"
    b"</LifecycleConfiguration>"
)


@fixed_by("delete-absent-key", **ONE)
def test_delete_of_a_key_that_only_the_replica_has_reaches_it_after_an_outage(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket, other = replicate(nodes, site), nodes.bucket(True)
        must(nodes.set(1, bucket, "lifecycle", MARKERS))
        for key in ("single", "bulk", "stays"):
            must(site.put(1, f"{bucket}/{key}", b"x"))
        must(site.put(1, f"{bucket}/online", b"x"))
        must(nodes.put(1, f"{bucket}/stays/below", b"x"))
        (below,) = version_ids(nodes, bucket)
        must(nodes.delete(1, f"{bucket}/nowhere"))
        must(nodes.delete_all(1, bucket, [("nowhere", ""), ("online", "")]))
        assert eventually(lambda: site.get(1, f"{bucket}/online").status == 404, 10)
        until("the marker's expiry", lambda: version_ids(nodes, bucket) == [below])
        assert site.get(1, bucket, versions="", prefix="nowhere").all("Key") == []
        site.stop(1)
        must(nodes.delete(1, f"{bucket}/stays"))
        for name in (bucket, other):
            must(nodes.delete(1, f"{name}/single"))
            assert must(nodes.delete_all(1, name, [("bulk", "")])).all("Error") == []
        assert version_ids(nodes, other) == []
        assert not eventually(lambda: len(version_ids(nodes, bucket)) != 3, 5)
        site.start(1)
        assert eventually(lambda: site.list(1, bucket).all("Key") == ["stays", "stays/below"], 90)
        assert eventually(lambda: version_ids(nodes, bucket) == [below], 90)


@fixed_by("stricter-lock-arrives", **ONE)
def test_backup_site_takes_compliance_and_then_governs_until_the_longer_date(nodes: Nodes) -> None:
    with other_site(nodes, MINIO_KEEP_VERSIONS="on") as site:
        s3, now = nodes.s3(), datetime.now(timezone.utc).replace(microsecond=0)
        where = {"Bucket": replicate(nodes, site, locked=True)[1:], "Key": "contract"}
        long = {"Mode": "GOVERNANCE", "RetainUntilDate": now + timedelta(3650)}
        lock = {f"ObjectLock{name}": value for name, value in long.items()}
        where["VersionId"] = s3.put_object(**where, Body=b"x", **lock)["VersionId"]
        until("the copy", lambda: version_ids(site, f"/{where['Bucket']}"))

        def theirs() -> Any:
            return site.s3().get_object_retention(**where)["Retention"]

        for seconds in (10, 12):
            end = datetime.now(timezone.utc).replace(microsecond=0) + timedelta(seconds=seconds)
            short = {"Mode": "COMPLIANCE", "RetainUntilDate": end}
            s3.put_object_retention(**where, Retention=short, BypassGovernanceRetention=True)
            assert eventually(lambda short=short: theirs() == short, 9)
        assert eventually(lambda: theirs() == long)
        with pytest.raises(s3.exceptions.ClientError, match="WORM"):
            site.s3().delete_object(**where)


@fixed_by("retrieve-job", **ONE)
def test_job_stores_a_delete_marker_together_with_the_version_below_it(nodes: Nodes) -> None:
    source, target = nodes.bucket(True), nodes.bucket(True)
    must(nodes.set(1, target, "lifecycle", MARKERS))
    version = must(nodes.put(1, f"{source}/key", b"x")).version
    marker = must(nodes.delete(1, f"{source}/key")).version
    replica = {"endpoint": nodes.url(1), "bucket": source[1:]}
    replica |= {"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY}
    versions = [
        {"id": marker, "time": "2020-01-02T00:00:00Z", "marker": True},
        {
            "id": version,
            "time": "2020-01-01T00:00:00Z",
            "from": version,
            "replicas": [0],
            "size": 1,
        },
    ]
    job = {"run": "test", "bucket": target[1:], "replicas": [replica]}

    def stored(*chosen: Any) -> list[str]:
        body = json.dumps(job | {"keys": [{"key": "key", "versions": chosen}]}).encode()
        nodes.request(1, "POST", f"{ADMIN}/retrieve", body=body)
        return version_ids(nodes, target)

    assert stored(*versions) == [], "a job needs the lease of its run"
    nodes.request(1, "POST", f"{ADMIN}/retrieve-run", {"id": "test"})
    assert stored(versions[1]) == [], "the key is to serve nothing"
    assert stored(*versions) == [marker, version]
    assert not eventually(lambda: nodes.get(1, f"{target}/key").status != 404, 3)
