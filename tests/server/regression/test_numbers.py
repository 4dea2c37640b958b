# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A number or date means what it says, or is rejected. It never wraps around, and is never taken for none."""

from __future__ import annotations

import contextlib
import io
import json
import re
import socket
import tarfile
import threading
import time
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import product
from typing import Any
from urllib.parse import urlencode

import pytest
import requests

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Rejected
from tests.server.regression.test_integrity_filters import finish, start
from tests.server.regression.test_integrity_lifecycle import add_cold_tier, put_tiered
from tests.server.regression.ways import ADMIN
from tests.support.builds import released
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import replicate
from tests.support.s3 import DEFAULT_RETENTION, Response, must
from tests.support.server import Server
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
ONE = {"count": 1, "standalone": ["drive"], "fails_on": "2.0.0"}
DAY = 86400
# Around the limits of integers, and the counts of days, months and seconds at which nanoseconds overflow.
EDGES = (
    2**15,
    2**31,
    2**32,
    2**63,
    2**64,
    *(n // (unit * 10**9) for n in (2**63, 2**64) for unit in (1, DAY, 30 * DAY)),
)
LARGE = sorted({999999, *(edge + step for edge in EDGES for step in (-1, 0, 1))})
NUMBERS = [*(-number for number in LARGE), -1, 0, 1, *LARGE]
LAST = datetime(9999, 12, 31, tzinfo=UTC)
DATES = [
    f"{day}{offset}"
    for day in (
        "0000-01-01T00:00:00",
        "0001-01-01T00:00:00",
        "1677-01-01T00:00:00",
        "2099-06-01T00:00:00",
        "2262-04-13T00:00:00",
        "2600-01-01T00:00:00",
        "9999-12-31T00:00:00",
        "9999-12-31T23:59:59",
        "9999-12-31T23:59:59.999999999",
        "10000-01-01T00:00:00",
    )
    for offset in ("Z", "-00:01", "-05:00", "+14:00")
]
NEW_YORK = "9999-12-31T23:59:59-05:00"
MODE, UNTIL = "x-amz-object-lock-mode", "x-amz-object-lock-retain-until-date"


def utc(text: str) -> datetime | None:
    """Return a date in UTC, or None if it lies outside the years 1 to 9999."""
    with contextlib.suppress(ValueError, OverflowError):
        return datetime.fromisoformat(text).astimezone(UTC)
    return None


def is_rejected(response: Response) -> bool:
    return 400 <= response.status < 500


def nested(path: str, value: object) -> str:
    for name in reversed(path.split("/")):
        value = f"<{name}>{value}</{name}>"
    return str(value)


def set_lifecycle(nodes: Nodes, bucket: str, *rules: str) -> Response:
    listed = "".join(f"<Rule><Status>Enabled</Status>{rule}</Rule>" for rule in rules)
    return nodes.set(1, bucket, "lifecycle", nested("LifecycleConfiguration", listed).encode())


def ends_after(header: str, days: int) -> bool:
    """Whether the date in a header is the midnight after these days, or the last one that it can name."""
    end = parsedate_to_datetime(re.findall('-date="([^"]+)"', header)[0])
    now = datetime.now(UTC)
    due = now + timedelta(min(days, (LAST - now).days))
    return due - timedelta(minutes=10) <= end <= due + timedelta(1)


def set_retention(nodes: Nodes, key: str, mode: str, date: str) -> Response:
    body = nested("Retention", nested("Mode", mode) + nested("RetainUntilDate", date))
    return nodes.set(1, key, "retention", body.encode())


def admin(nodes: Nodes, method: str, path: str, query: Any, body: Any) -> int:
    """Send an encrypted request, and return its status."""
    try:
        Client(Connection([nodes.url(1)], *ROOT_USER)).admin(
            method, path, query, body, encrypted=True
        )
    except Rejected as error:
        return error.status
    return 200


@fixed_by("checked-numbers", gate=True, **ONE)
def test_lifecycle_days_end_on_their_day(nodes: Nodes, second: Server) -> None:
    bucket, wrong = nodes.bucket(True), []
    add_cold_tier(nodes, bucket, second)
    tier = nested("StorageClass", nodes.get(1, bucket, lifecycle="").one("StorageClass"))
    must(nodes.delete(1, bucket, lifecycle=""))
    for (action, field), days in product(
        [
            ("Expiration", "Days"),
            ("Transition", "Days"),
            ("NoncurrentVersionExpiration", "NoncurrentDays"),
            ("NoncurrentVersionTransition", "NoncurrentDays"),
        ],
        filter(None, NUMBERS),
    ):
        key = f"{action}{days}."
        versions = [must(nodes.put(1, f"{bucket}/{key}", b"x")).version for _ in range(2)]
        content = nested(field, days) + tier * action.endswith("Transition")
        saved = set_lifecycle(nodes, bucket, nested("Filter/Prefix", key) + nested(action, content))
        if 0 < days < 2**63:
            version = versions[0 if action.startswith("Noncurrent") else 1]
            headers = nodes.get(1, f"{bucket}/{key}", versionId=version).headers
            told = headers.get("x-amz-expiration") or headers.get("x-minio-transition", "")
            if not re.search(r" \d{4} ", told) or not ends_after(told, days):
                wrong.append((action, days, saved, told))
        elif not is_rejected(saved):
            wrong.append((action, days, saved))
    assert not wrong


@fixed_by("checked-numbers", **ONE)
def test_lifecycle_rule_removes_only_what_its_numbers_select(nodes: Nodes) -> None:
    bucket, rules = nodes.bucket(True), {}
    old = {"x-minio-source-mtime": "2020-01-01T00:00:00Z"}
    expire = nested(
        "Expiration", "<Days>1</Days><ExpiredObjectAllVersions>true</ExpiredObjectAllVersions>"
    )
    # The objects have one byte. A rule's tag lets it pass as an And, even if its size is dropped.
    tag = nested("Tag", nested("Key", "a") + nested("Value", "b"))
    for number in NUMBERS:
        size = "ObjectSizeLessThan" if number <= 1 else "ObjectSizeGreaterThan"
        rules[f"size{number}."] = (tag + nested(size, number), expire)
        if number > 9999:
            rules[f"marker{number}."] = ("", nested("DelMarkerExpiration/Days", number))
        for name in ("NewerNoncurrentVersions", "MaxNoncurrentVersions") if number else ():
            limits = nested("NoncurrentDays", 1) + nested(name, number)
            rules[f"{name}{number}."] = ("", nested("NoncurrentVersionExpiration", limits))
    rules["control."] = ("", expire)
    accepted = {}
    for key, (condition, action) in rules.items():
        prefix = nested("Prefix", key)
        rule = nested("Filter", nested("And", prefix + condition) if condition else prefix) + action
        if must(set_lifecycle(nodes, bucket, rule), 200, 400).status == 200:
            accepted[key] = rule
    must(nodes.delete(1, bucket, lifecycle=""))
    for key in accepted:
        must(nodes.put(1, f"{bucket}/{key}", b"x", x_amz_tagging="a=b", **old))
        later = {"x-minio-source-mtime": "2021-01-01T00:00:00Z"}
        if key.startswith("marker"):
            must(nodes.request(1, "DELETE", f"{bucket}/{key}", None, later))
        else:
            must(nodes.put(1, f"{bucket}/{key}", b"x", x_amz_tagging="a=b", **later))
    must(set_lifecycle(nodes, bucket, *accepted.values()))

    def keys() -> list[str]:
        return must(nodes.get(1, bucket, versions="")).all("Key")

    until("the control to expire", lambda: "control." not in keys())
    left = keys()
    assert [key for key in accepted if left.count(key) != 2] == ["control."]
    assert is_rejected(
        set_lifecycle(nodes, bucket, nested("Filter/ObjectSizeLessThan", 0) + expire)
    )


@fixed_by("checked-numbers", gate=True, **ONE)
def test_accepted_retain_until_date_locks_until_that_date(nodes: Nodes) -> None:
    bucket, wrong = nodes.bucket(locked=True), []
    source = f"{bucket}/source"
    must(nodes.put(1, source, b"x"))
    ways = product(("COMPLIANCE", "GOVERNANCE"), ("extension", "put", "copy", "parts"), DATES)
    for number, (mode, way, date) in enumerate(ways):
        key, lock = f"{bucket}/{number}", {MODE: mode, UNTIL: date}
        if way == "extension":
            must(nodes.put(1, key, b"x", **{MODE: mode, UNTIL: "2099-01-01T00:00:00Z"}))
            sent = set_retention(nodes, key, mode, date)
        elif way == "parts":
            sent = nodes.request(1, "POST", key, {"uploads": ""}, lock)
            if upload := sent.one("UploadId"):
                part = must(nodes.upload_part(1, key, upload, 1, b"x"))
                must(nodes.complete_upload(1, key, upload, part.etag))
        else:
            sent = nodes.put(
                1, key, b"", **lock, **({"x_amz_copy_source": source} if way == "copy" else {})
            )
        meant = utc(date)
        if meant and meant > datetime.now(UTC):
            stored = nodes.get(1, key)
            shown = utc(stored.headers.get(UNTIL, ""))
            is_right = shown and abs(meant - shown) < timedelta(seconds=1)
            is_right = is_right and is_rejected(nodes.delete(1, key, versionId=stored.version))
        else:
            is_right = is_rejected(sent)
        if not is_right:
            wrong.append((mode, way, date, sent))
    assert not wrong


@fixed_by("checked-numbers", **ONE)
def test_what_2_0_0_has_stored_holds_and_deletes_nothing(nodes: Nodes) -> None:
    tested = nodes.executable
    nodes.restart(released("2.0.0"))
    bucket, archive, versions = nodes.bucket(locked=True), nodes.bucket(), {}
    for mode in ("COMPLIANCE", "GOVERNANCE"):
        versions[mode] = must(
            nodes.put(1, f"{bucket}/{mode}", b"x", **{MODE: mode, UNTIL: NEW_YORK})
        ).version
    must(set_lifecycle(nodes, archive, nested("Expiration/Days", 999999)))
    nodes.restart(tested)
    for mode, version in versions.items():
        key = f"{bucket}/{mode}"
        assert is_rejected(nodes.delete(1, key, versionId=version))
        assert is_rejected(set_retention(nodes, key, mode, "2099-01-01T00:00:00Z"))
        assert nodes.delete_all(1, bucket, [(mode, version)]).all("Error")
        assert (
            nodes.s3().head_object(Bucket=bucket[1:], Key=mode)["ObjectLockRetainUntilDate"] > LAST
        )
    replica = nodes.bucket(locked=True)
    target = nodes.url(1).replace("://", "://{}:{}@".format(*ROOT_USER)) + replica
    nodes.mc(1, "replicate", "add", f"s3{bucket}", f"--remote-bucket={target}", "--disable-proxy")
    nodes.mc(1, "tag", "set", f"s3{bucket}/COMPLIANCE", "a=b")
    assert eventually(lambda: nodes.get(1, f"{replica}/COMPLIANCE").status == 200)
    assert is_rejected(nodes.delete(1, f"{replica}/COMPLIANCE", versionId=versions["COMPLIANCE"]))
    bypass = {"x-amz-bypass-governance-retention": "true"}
    query = {"versionId": versions["GOVERNANCE"]}
    assert nodes.request(1, "DELETE", f"{bucket}/GOVERNANCE", query, bypass).status == 204
    must(nodes.put(1, f"{archive}/key", b"x"))
    assert ends_after(nodes.get(1, f"{archive}/key").headers["x-amz-expiration"], 999999)


@fixed_by("checked-numbers", **ONE)
def test_default_retention_is_applied_or_the_request_fails(nodes: Nodes) -> None:
    bucket, wrong = nodes.bucket(locked=True), []
    for (unit, days), count in product({"Days": 1, "Years": 365}.items(), (*NUMBERS, 100, 36500)):
        document = DEFAULT_RETENTION.replace(b"<Days>1</Days>", nested(unit, count).encode())
        if not is_rejected(nodes.set(1, bucket, "object-lock", document)):
            must(nodes.put(1, f"{bucket}/key", b"x"))
            end = utc(nodes.get(1, f"{bucket}/key").headers.get(UNTIL, ""))
            if not end or not 0 < count * days <= (end - datetime.now(UTC)).days + 1:
                wrong.append((unit, count, end))
    assert not wrong
    # Nothing listens on this port of ours, so the NTP server fails at once.
    with socket.socket(type=socket.SOCK_DGRAM) as reserved:
        reserved.bind(("127.0.0.1", 0))
        reserved.connect(reserved.getsockname())
        nodes.environment["MINIO_NTP_SERVER"] = "{}:{}".format(*reserved.getsockname())
        nodes.restart()
        assert is_rejected(nodes.put(1, f"{bucket}/unlocked", b"x"))


@fixed_by("checked-numbers", **ONE)
def test_version_gets_the_time_that_was_sent_or_none(nodes: Nodes) -> None:
    bucket, wrong = nodes.bucket(), []
    for number, date in enumerate(DATES):
        sent = nodes.put(1, f"{bucket}/put{number}", b"x", x_minio_source_mtime=date)
        if sent.status != 200 and not is_rejected(sent):
            wrong.append((date, sent))
        packed = io.BytesIO()
        with tarfile.open(fileobj=packed, mode="w") as archive:
            member = tarfile.TarInfo(f"member{number}")
            member.mtime = int((utc(date) or LAST).timestamp())
            archive.addfile(member, io.BytesIO())
        if (
            sent := nodes.put(
                1, f"{bucket}/a.tar", packed.getvalue(), x_amz_meta_snowball_auto_extract="true"
            )
        ).status != 200:
            wrong.append(("archive", date, sent))
    listed = must(nodes.list(1, bucket))
    for key, shown in zip(listed.all("Key"), map(utc, listed.all("LastModified")), strict=True):
        date = DATES[int(re.sub(r"\D", "", key))]
        if shown != utc(date) and abs(shown - datetime.now(UTC)) > timedelta(hours=1):
            wrong.append((key, date, shown))
    assert not wrong


@fixed_by("checked-numbers", **ONE)
def test_restored_copy_stays_for_its_days(nodes: Nodes, second: Server) -> None:
    bucket, wrong = nodes.bucket(), []
    add_cold_tier(nodes, bucket, second)
    put_tiered(nodes, key := f"{bucket}/key")

    def status() -> str:
        return nodes.request(1, "HEAD", key).headers.get("x-amz-restore", "")

    # Negative days end a restore.
    for days in (number for number in NUMBERS if number >= 0):
        body = f'<RestoreRequest xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><Days>{days}</Days></RestoreRequest>'
        sent = nodes.request(1, "POST", key, {"restore": ""}, body=body.encode())
        until("the restore", lambda: "true" not in status())
        if 0 < days < 2**63:
            if not re.search(r" \d{4} ", told := status()) or not ends_after(told, days):
                wrong.append((days, sent, told))
        elif not is_rejected(sent):
            wrong.append((days, sent))
    assert not wrong


@fixed_by("checked-numbers", gate=True, **ONE)
def test_batch_expiry_removes_only_what_its_numbers_select(nodes: Nodes) -> None:
    bucket, rules = nodes.bucket(True), []
    # Each of these selects no version of a new key that has two versions of one byte.
    for number in NUMBERS:
        if number != 1:
            rules.append({"size": {"lessThan" if number < 1 else "greaterThan": str(number)}})
        if number:
            rules += [{"olderThan": f"{number}{unit}"} for unit in "hd"]
        if number not in (0, 1):
            rules += [{"purge": {"retainVersions": kind(number)}} for kind in (int, float)]
    rules += [{"size": {"greaterThan": size}} for size in ("7EiB", "8EiB", "15EiB", "16EiB")]
    rules += [{"size": {"lessThan": "0.5"}}, {"purge": {"retainVersions": 1.9}}]
    rules += [{"createdBefore": date} for date in DATES if date < "2"]
    accepted = []
    for number, rule in enumerate(rules):
        named = {"type": "object", "name": str(number), **rule}
        # The server rejects the retry only after it has accepted the rule, so no job runs.
        tried = start(nodes, "expire", bucket=bucket[1:], rules=[named], retry={"attempts": -1})
        if b"Invalid arguments specified" in tried.body:
            accepted.append(named)
    accepted.append({"type": "object", "name": "control", "size": {"lessThan": "2"}})
    for rule, _version in product(accepted, range(2)):
        must(nodes.put(1, f"{bucket}/{rule['name']}", b"x"))
    for first in range(0, len(accepted), 50):
        finish(nodes, "expire", bucket=bucket[1:], rules=accepted[first : first + 50])
    left = must(nodes.get(1, bucket, versions="")).all("Key")
    assert len(accepted) > 30
    assert [rule for rule in accepted if left.count(rule["name"]) != 2] == accepted[-1:]


@fixed_by("checked-numbers", **ONE)
def test_bandwidth_cannot_be_negative(nodes: Nodes) -> None:
    source, target = nodes.bucket(True), nodes.bucket(True)
    login = dict(zip(("accessKey", "secretKey"), ROOT_USER, strict=True))
    remote = {
        "endpoint": nodes.address(1),
        "credentials": login,
        "targetbucket": target[1:],
        "type": "replication",
    }
    for limit in (number for number in NUMBERS if -(2**63) <= number < 0):
        assert (
            admin(
                nodes,
                "PUT",
                "set-remote-target",
                {"bucket": source[1:]},
                remote | {"bandwidthlimit": limit},
            )
            == 400
        )
    assert (
        admin(
            nodes,
            "PUT",
            "set-remote-target",
            {"bucket": source[1:]},
            remote | {"bandwidthlimit": 2**63 - 1},
        )
        == 200
    )


@fixed_by("checked-numbers", **ONE)
def test_resync_counts_its_age_from_now(nodes: Nodes, second: Server) -> None:
    for way in ("mc", "duration"):
        bucket = replicate(nodes, second.nodes, nodes.bucket(True))
        arn = nodes.get(1, bucket, replication="").one("Bucket")
        if way == "mc":
            nodes.mc(
                1,
                "replicate",
                "resync",
                "start",
                f"s3{bucket}",
                f"--remote-bucket={arn}",
                "--older-than=60d",
            )
        else:
            assert (
                nodes.set(
                    1, bucket, "replication-reset", b"", arn=arn, **{"older-than": "1440h"}
                ).status
                == 200
            )
        (target,) = json.loads(
            must(nodes.get(1, f"{ADMIN}/list-remote-targets", bucket=bucket[1:], type="")).body
        )
        assert (datetime.now(UTC) - utc(target["resetBeforeDate"])).days == 60, way


@contextlib.contextmanager
def identity_plugin() -> Iterator[str]:
    """Serve a plugin that grants every token an hour."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            self.send_response(200)
            self.end_headers()
            self.wfile.write(b'{"user": "app", "maxValiditySeconds": 3600}')

        do_HEAD = do_POST

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as listener:
        threading.Thread(target=listener.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{listener.server_address[1]}"
        finally:
            listener.shutdown()


@fixed_by("checked-numbers", **ONE)
def test_credentials_last_no_longer_than_asked_and_allowed(nodes: Nodes) -> None:
    wrong: list[object] = []
    with identity_plugin() as url:
        settings = {"URL": url, "ROLE_POLICY": "readonly", "ROLE_ID": "test"}
        nodes.environment |= {
            f"MINIO_IDENTITY_PLUGIN_{name}": value for name, value in settings.items()
        }
        nodes.restart()
        custom = {
            "Action": "AssumeRoleWithCustomToken",
            "Token": "t",
            "RoleArn": "arn:minio:iam:::role/idmp-test",
        }
        sts = nodes.s3(service="sts", parameter_validation=False)
        for seconds in (*NUMBERS, 900):
            query = urlencode(custom | {"Version": "2011-06-15", "DurationSeconds": seconds})
            answer = requests.post(f"{nodes.url(1)}/?{query}", timeout=30)
            ends = [
                (utc(end), 3600) for end in re.findall("<Expiration>(.*)</Expiration>", answer.text)
            ]
            with contextlib.suppress(sts.exceptions.ClientError):
                ends.append(
                    (
                        sts.assume_role(DurationSeconds=seconds)["Credentials"]["Expiration"],
                        365 * DAY,
                    )
                )
            wrong += [
                (seconds, end)
                for end, most in ends
                if not seconds > 0 or end.timestamp() > time.time() + min(seconds, most)
            ]
        assert len(ends) == 2, answer.text
    for date in DATES:
        status = admin(nodes, "PUT", "add-service-account", None, {"expiration": date})
        # Go's zero time is how clients say "never".
        if status != (200 if date == "0001-01-01T00:00:00Z" else 400):
            wrong.append((date, status))
    assert not wrong


@fixed_by("checked-numbers", drives=2, **ONE)
def test_no_duration_setting_can_be_negative(nodes: Nodes) -> None:
    wrong = []
    for subsystem in ("api", "batch", "heal"):
        described = must(nodes.get(1, f"{ADMIN}/help-config-kv", subSys=subsystem, key=""))
        for key in json.loads(described.body)["keysHelp"]:
            for value, status in (("-1h", 400), ("2562048h", 400), ("2562047h", 200), ("1h", 200)):
                setting = f"{subsystem} {key['key']}={value}".encode()
                if (
                    key["type"] == "duration"
                    and admin(nodes, "PUT", "set-config-kv", None, setting) != status
                ):
                    wrong.append(setting)
    assert not wrong


@fixed_by("checked-numbers", **ONE)
def test_no_number_in_a_request_gives_a_server_error_or_lifts_a_limit(nodes: Nodes) -> None:
    bucket, wrong = nodes.bucket(), []
    must(nodes.put(1, key := f"{bucket}/key", b"x"))
    upload = nodes.begin_upload(1, key)
    fields = [
        *((bucket, kind, "max-keys") for kind in ({}, {"list-type": "2"}, {"versions": ""})),
        (bucket, {"uploads": ""}, "max-uploads"),
        ("/", {}, "max-buckets"),
        (key, {}, "partNumber"),
        *((key, {"uploadId": upload}, name) for name in ("max-parts", "part-number-marker")),
    ]
    for (path, query, name), number in product(fields, (*NUMBERS, "x")):
        answer = nodes.get(1, path, **query, **{name: str(number)})
        if answer.status not in (200, 206) and not is_rejected(answer):
            wrong.append((query, name, number, answer))
    signer = nodes.s3(signature_version="s3v4")
    for number in NUMBERS:
        link = signer.generate_presigned_url(
            "get_object", {"Bucket": bucket[1:], "Key": "key"}, number
        )
        if number not in (0, 1) and requests.get(link, timeout=30).ok != (0 < number <= 7 * DAY):
            wrong.append(("X-Amz-Expires", number))
        for least, most in ((number, 2**65), (0, number)):
            form = signer.generate_presigned_post(
                bucket[1:], "form", None, [["content-length-range", least, most]]
            )
            posted = requests.post(form["url"], form["fields"], files={"file": b"x"}, timeout=30)
            if posted.ok != (least <= 1 <= most):
                wrong.append(("content-length-range", least, most, posted.status_code))
    for number in (number for number in NUMBERS if number > 1):
        quota = json.dumps({"size": number, "quota": number, "quotatype": "hard"}).encode()
        nodes.request(1, "PUT", f"{ADMIN}/set-bucket-quota", {"bucket": bucket[1:]}, body=quota)
        if nodes.put(1, key, b"x").status != 200:
            wrong.append(("quota", number))
    assert not wrong
