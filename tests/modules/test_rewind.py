# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The point-in-time restore: the module bucket_rewind and rewind.yml."""

from __future__ import annotations

import base64
import hashlib
import io
import json
import os
import re
import subprocess
import sys
import time
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._operations import (
    version_copy,
    versions,
)
from tests.modules.test_compare import ODD_KEYS, account, api, client, replicated
from tests.modules.test_redundancy import play
from tests.support import ROOT
from tests.support.collection.modules import Run, execute
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.network import self_signed
from tests.support.server import Server, running
from tests.support.waiting import eventually

DESCRIBED = {"ContentType": "text/html", "Metadata": {"by": "two  spaces"}, "Tagging": "a=b%20c%2B"}
KEPT = (
    "Expires",
    "ContentType",
    "ContentDisposition",
    "Metadata",
    "ServerSideEncryption",
    "SSEKMSKeyId",
)


def moment() -> str:
    """The current time, in a millisecond without a write, and not in UTC."""
    time.sleep(0.002)
    now = datetime.now(timezone(timedelta(hours=2))).isoformat()
    time.sleep(0.002)
    return now


class Versioned:
    def __init__(self, server: Server, name: str = "") -> None:
        self.s3, self.name = server.boto3(), name or server.new()
        if not name:
            self.s3.create_bucket(Bucket=self.name)
            self.versioning("Enabled")

    def versioning(self, status: str) -> None:
        self.s3.put_bucket_versioning(Bucket=self.name, VersioningConfiguration={"Status": status})

    def put(self, key: str, body: bytes = b"good", **more: Any) -> None:
        self.s3.upload_fileobj(io.BytesIO(body), self.name, key, more)

    def delete(self, key: str, **more: str) -> None:
        self.s3.delete_object(Bucket=self.name, Key=key, **more)

    def now(self) -> dict[str, str]:
        return {"bucket": self.name, "time": moment()}

    def ids(self) -> set[tuple[str, str]]:
        listed = self.s3.list_object_versions(Bucket=self.name)
        return {
            (item["Key"], item["VersionId"])
            for kind in ("Versions", "DeleteMarkers")
            for item in listed.get(kind, [])
        }

    def state(self) -> dict[str, Any]:
        found = {}
        for item in self.s3.list_objects_v2(Bucket=self.name).get("Contents", []):
            where = {"Bucket": self.name, "Key": item["Key"]}
            got, tags = self.s3.get_object(**where), self.s3.get_object_tagging(**where)["TagSet"]
            found[item["Key"]] = [
                hashlib.sha256(got["Body"].read()).hexdigest(),
                tags,
                *map(got.get, KEPT),
            ]
        return found


def test_restore_changes_only_keys_that_differ_and_can_be_undone(
    converge: Run, server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(versions, "PAGE", 4)
    bucket, overwritten = Versioned(server), [key for key in ODD_KEYS if key != "dir/"]
    for key in (
        *overwritten,
        "untouched",
        "same",
        "retyped",
        "retagged",
        "deleted",
        "gone",
        "back",
    ):
        bucket.put(key, **DESCRIBED)
    bucket.delete("gone")
    bucket.delete("back")
    then, good = bucket.now(), bucket.state()
    for key in (*overwritten, "new", "back", "passing"):
        bucket.put(key, b"evil", **DESCRIBED)
    bucket.put("same", **DESCRIBED)
    bucket.put("retyped", **{**DESCRIBED, "ContentType": "text/plain"})
    bucket.put("retagged", **{**DESCRIBED, "Tagging": "a=c"})
    bucket.delete("deleted")
    bucket.delete("passing")
    bad, ids = bucket.state(), bucket.ids()

    result = converge("bucket_rewind", then)["bucket_rewind"]
    assert result["restored"] == sorted([*overwritten, "retyped", "retagged", "deleted"])
    assert result["deleted"] == ["back", "new"] and result["counts"]["unchanged"] == 4
    assert bucket.state() == good
    assert ids < bucket.ids() and len(bucket.ids() - ids) == len(overwritten) + 5
    converge("bucket_rewind", {**then, "time": result["undo_time"]})
    assert bucket.state() == bad
    converge("bucket_rewind", {**then, "prefix": "d"})
    assert bucket.state() == {**bad, "deleted": good["deleted"], "dir/x": good["dir/x"]}
    converge("bucket_rewind", {**then, "delete_new": False})
    assert bucket.state() == {**bad, **good}


def test_restore_rejects_bad_input_before_it_writes(run: Run, server: Server) -> None:
    bucket, suspended, plain = Versioned(server), Versioned(server), server.new()
    suspended.versioning("Suspended")
    bucket.s3.create_bucket(Bucket=plain)
    writes = len(server.wire.writes)
    for options, words in (
        ({"bucket": plain}, "versioning is not enabled"),
        ({"bucket": suspended.name}, "versioning is not enabled"),
        ({"bucket": "nowhere"}, "NoSuchBucket"),
        ({"bucket": "a/b"}, "put any path in prefix"),
        ({"time": "2026-01-31T13:55"}, "and a time zone"),
        ({"time": "2026-02-31T13:55Z"}, "and a time zone"),
        ({"time": "2999-01-31 13:55 +0100"}, "is in the future"),
    ):
        assert words in run("bucket_rewind", {**bucket.now(), **options})["msg"]
    assert len(server.wire.writes) == writes


@pytest.mark.nightly
@pytest.mark.parametrize("tiered", [False, True], ids=["local", "tiered"])
def test_restored_object_outlives_its_old_version(
    converge: Run, server: Server, tier: str, tiered: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(version_copy, "PART", 5 << 20)
    bucket = Versioned(server)
    rule = {"id": "cold", "transition_days": 0, "transition_tier": tier}
    converge("bucket", {"name": bucket.name, "lifecycle": [{**rule, "enabled": tiered}]})
    for size in (9, 6 << 20, 9 << 20):
        bucket.put(f"plain-{size}", os.urandom(size), **DESCRIBED)
        for kind in ("AES256", "aws:kms"):
            bucket.put(f"{kind}-{size}", os.urandom(size), ServerSideEncryption=kind, **DESCRIBED)
    named = {"content-disposition": "attachment; filename=ü.txt", "x-amz-meta-by": "Jürgen"}
    client(server).object("PUT", bucket.name, "named", None, named, b"x")

    def listed(name: str) -> dict[str, str]:
        return {
            item["Key"]: item[name]
            for item in bucket.s3.list_objects_v2(Bucket=bucket.name)["Contents"]
        }

    assert eventually(
        lambda: set(listed("StorageClass").values()) == {tier if tiered else "STANDARD"}, 120
    )
    bucket.s3.delete_bucket_lifecycle(Bucket=bucket.name)
    then, good, ids, etags = bucket.now(), bucket.state(), bucket.ids(), listed("ETag")
    for key in good:
        bucket.put(key, b"evil")
    converge("bucket_rewind", then)
    for key, version in ids:
        bucket.delete(key, VersionId=version)
    assert bucket.state() == good and set(listed("StorageClass").values()) == {"STANDARD"}
    assert listed("ETag")[f"plain-{9 << 20}"] == etags[f"plain-{9 << 20}"]


@pytest.mark.nightly
def test_object_above_the_limit_of_copy_object_is_restored(tmp_path: Path) -> None:
    """One PUT has no parts to follow. Compression keeps the 5 GiB off the drive."""
    size, block = (5 << 30) + (1 << 20), 1 << 20
    with running(
        tmp_path, 1, MINIO_COMPRESSION_ENABLE="on", MINIO_COMPRESSION_EXTENSIONS=".txt"
    ) as server:
        bucket, sample = Versioned(server), tmp_path / "sample"
        marks = {offset: os.urandom(16) for offset in range(0, size, 257 * block)} | {
            size - 16: b"the last bytes.."
        }
        with sample.open("wb") as file:
            for offset, mark in marks.items():
                file.seek(offset)
                file.write(mark)
        with sample.open("rb") as file:
            bucket.s3.put_object(Bucket=bucket.name, Key="large.txt", Body=file)
        then = bucket.now()
        bucket.put("large.txt", b"evil")
        assert execute("bucket_rewind", {**account(server), **then}, False)["changed"]
        body = bucket.s3.get_object(Bucket=bucket.name, Key="large.txt")["Body"]
        with sample.open("rb") as file:
            while expected := file.read(block):
                assert body.read(block) == expected
        assert body.read() == b""


@pytest.mark.nightly
def test_keys_without_history_are_named_and_kept(run: Run, server: Server) -> None:
    bucket = Versioned(server)
    run("bucket", {"name": bucket.name, "lifecycle": [{"id": "old", "noncurrent_expire_days": 1}]})
    bucket.put("tmp/excluded")
    bucket.versioning("Suspended")
    bucket.put("null")
    then, good = bucket.now(), bucket.state()
    bucket.put("suspended")
    server.mc("version", "enable", f"s3/{bucket.name}", "--excluded-prefixes", "t*p/")
    for key in ("tmp/excluded", "dir/", "null", "new"):
        bucket.put(key, b"")
    ids = bucket.ids()
    for check in (True, False):
        result = run("bucket_rewind", then, check=check)
        assert result["failed"] and result["changed"] and "2 keys" in result["msg"]
        assert "suspended: it was written without" in result["msg"]
        assert "tmp/excluded: its prefix is excluded" in result["msg"]
        assert "expires noncurrent versions" in str(result["warnings"])
    assert ids < bucket.ids() and bucket.state()["null"] == good["null"]


@pytest.mark.nightly
def test_wrong_date_for_a_deleted_key_gets_a_warning(run: Run, server: Server) -> None:
    bucket = Versioned(server)
    bucket.put("key")
    bucket.delete("key")
    asked = {"bucket": bucket.name, "key": "key", "time": "2001-01-31T13:55:02Z"}
    result = run("bucket_rewind", asked)
    assert not result["changed"] and "did not exist at 2001-01-31" in str(result["warnings"])


@pytest.mark.nightly
def test_overwrite_with_a_customer_key_is_undone(tmp_path: Path) -> None:
    prefix, key = f"{version_copy.ENCRYPTION}-customer", os.urandom(32)
    sealed = {
        f"{prefix}-algorithm": "AES256",
        f"{prefix}-key": base64.b64encode(key).decode(),
        f"{prefix}-key-md5": base64.b64encode(hashlib.md5(key).digest()).decode(),
    }
    with running(tmp_path, 1, self_signed(tmp_path / "certs")) as server:
        given = {
            "endpoint": [server.url],
            "access_key": ACCESS_KEY,
            "secret_key": SECRET_KEY,
            "validate_certs": False,
        }
        s3 = Client(Connection(**given))
        execute("bucket", {**given, "name": "data", "versioning": "enabled"}, False)
        s3.object("PUT", "data", "victim", body=b"good")
        s3.object("PUT", "data", "sealed", None, sealed, b"good")
        then = moment()
        for name in ("victim", "sealed"):
            s3.object("PUT", "data", name, None, sealed, b"evil")
        result = execute("bucket_rewind", {**given, "bucket": "data", "time": then}, False)
        assert "1 keys cannot be restored: sealed: not readable; with SSE-C" in result["msg"]
        assert s3.object("GET", "data", "victim").body == b"good"


@pytest.mark.nightly
def test_commands_of_the_guide_restore_a_bucket_and_its_replica(
    run: Run, server: Server, second: Server, tmp_path: Path
) -> None:
    bucket = Versioned(server, replicated(run, server, second)["name"])
    bucket.put("report", **DESCRIBED)
    then, good = moment(), bucket.state()
    for key in ("report", "{{ new }}"):
        bucket.put(key, b"evil")
    inventory = tmp_path / "hosts.json"
    inventory.write_text(
        json.dumps(
            {"minio_server": {"hosts": {"node": {**api(server), "ansible_connection": "local"}}}}
        )
    )
    guide = (ROOT / "docs/restore.md").read_text()
    commands = re.findall(r"^ +ansible-playbook (playbooks/rewind.yml .*)", guide, re.MULTILINE)
    for command, expected in zip(commands, (bucket.state(), good), strict=True):
        filled = command.replace("inventories/prod", str(inventory)).replace(
            "oracle1-backups", bucket.name
        )
        words = re.sub(r"(?<=time=)\S+", then, filled).split()
        done = subprocess.run(
            [Path(sys.executable).with_name("ansible-playbook"), *words],
            cwd=ROOT,
            capture_output=True,
            text=True,
            check=False,
        )
        print(done.stdout, done.stderr)
        assert done.returncode == 0 and "{{ new }}" in done.stdout and "undo_time" in done.stdout
        assert bucket.state() == expected
    given = {"buckets": [bucket.name], "target": account(second), "include": ["content", "tags"]}
    assert run("bucket_compare", {**given, "wait_timeout": 60}).get("msg") is None


@pytest.mark.parametrize(
    "prefix",
    [
        "0042",
        *(
            pytest.param(text, marks=pytest.mark.nightly)
            for text in ("null", "2026_01", "no", "2026-01-31", "")
        ),
    ],
)
def test_answers_of_an_awx_survey_stay_text(server: Server, tmp_path: Path, prefix: str) -> None:
    s3, name, keys = (
        server.boto3(),
        f"00{len(prefix):o}{sum(prefix.encode()):o}",
        [f"{prefix}x", "34", "202601", "False"],
    )
    s3.create_bucket(Bucket=name)
    s3.put_bucket_versioning(Bucket=name, VersioningConfiguration={"Status": "Enabled"})
    for body in (b"good", b"evil"):
        then = moment()
        for key in keys:
            s3.put_object(Bucket=name, Key=key, Body=body)
    answers = {"bucket": name, "time": then, "prefix": prefix, "delete_new": "true"}
    (file := tmp_path / "extravars").write_text(
        "".join(
            f"!unsafe 'minio_rewind_{key}': !unsafe '{text}'\n" for key, text in answers.items()
        )
    )
    done = play(server, "rewind", "-e", f"@{file}", "-e", "awx_job_id=7")
    assert done.returncode == 0, done.stdout + done.stderr
    restored = [
        key for key in keys if s3.get_object(Bucket=name, Key=key)["Body"].read() == b"good"
    ]
    assert restored == [key for key in keys if key.startswith(prefix)]


@pytest.mark.parametrize("name", ["key", pytest.param("prefix", marks=pytest.mark.nightly)])
def test_unset_shell_variable_does_not_rewind_the_bucket(server: Server, name: str) -> None:
    bucket = Versioned(server)
    bucket.put("report")
    then = moment()
    bucket.put("report", b"newer")
    before = bucket.state()
    given = f"minio_rewind_bucket={bucket.name} minio_rewind_time={then} minio_rewind_{name}="
    done = play(server, "rewind", "-e", given)
    assert done.returncode != 0 and f"minio_rewind_{name} is empty" in done.stdout
    assert bucket.state() == before


@pytest.mark.nightly
def test_playbooks_refuse_each_others_variables_and_mask_no_value(server: Server) -> None:
    bucket = Versioned(server)
    bucket.put("report")
    rewind = f"minio_rewind_bucket={bucket.name} minio_rewind_time={moment()}"
    bucket.put("report", b"newer")
    before = bucket.state()
    for playbook, foreign in (
        ("rewind", "minio_retrieve_path"),
        ("retrieve", "minio_rewind_bucket"),
    ):
        done = play(server, playbook, "-e", f"{rewind} minio_retrieve_path={bucket.name}/a/")
        assert done.returncode and f"does not take {foreign}" in " ".join(done.stdout.split())
    assert bucket.state() == before
    entry = {"name": bucket.name, "lifecycle": [{"id": "old", "noncurrent_expire_days": 2}]}
    manifest = json.dumps({"minio_configure_manifest": {"buckets": [entry]}})
    done = play(server, "rewind", "-e", rewind, "-e", manifest)
    assert f"Plan for {bucket.name}: 1 keys" in done.stdout and "REDACTED" not in done.stdout


def test_wrong_year_is_refused_and_one_key_keeps_its_headers(
    run: Run, converge: Run, server: Server
) -> None:
    bucket = Versioned(server)
    bucket.put("foo2")
    bucket.put("foo", Expires=datetime.now(timezone.utc), **DESCRIBED)
    (shown,) = re.findall(r"(\[.*\]).* foo\n", server.text("ls", f"s3/{bucket.name}"))
    good = bucket.state()
    time.sleep(1)
    for key in ("foo", "foo2", "new/key"):
        bucket.put(key, b"evil")
    bad, wrong = bucket.state(), {"bucket": bucket.name, "time": "2020-01-01T00:00Z"}
    for part in ({}, {"prefix": "new/"}, {"key": "foo"}):
        assert "Check the date" in run("bucket_rewind", wrong | part)["msg"]
    converge("bucket_rewind", {**wrong, "time": shown, "key": "foo"})
    assert bucket.state() == {**bad, "foo": good["foo"]}
    assert converge("bucket_rewind", {**wrong, "time": shown, "prefix": "new/"})["changed"]
    converge("bucket_rewind", {**wrong, "allow_empty": True})
    undo = converge("bucket_rewind", {**wrong, "time": shown})["bucket_rewind"]["undo_time"]
    converge("bucket_rewind", {**wrong, "time": undo})
    assert bucket.state() == {}


@pytest.mark.parametrize(
    ("written", "utc"),
    [
        ("06:55 UTC", "06:55:00.000"),
        ("T06:55Z", "06:55:00.000"),
        ("06:55+01", "05:55:00.000"),
        ("06:55:01 CET", "05:55:01.999"),
        ("06:55:01 -03", "09:55:01.999"),
        ("06:55:01+01:00", "05:55:01.000"),
        ("06:55:01 CST", ""),
        ("06:55:01 CEST", ""),
    ],
)
def test_time_zone_needs_one_meaning(run: Run, server: Server, written: str, utc: str) -> None:
    result = run(
        "bucket_rewind", {"bucket": Versioned(server).name, "time": f"2026-01-31 {written}"}
    )
    assert (
        result["bucket_rewind"]["time"] == f"2026-01-31T{utc}Z"
        if utc
        else "one meaning" in result["msg"]
    )
