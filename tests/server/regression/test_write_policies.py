# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every way to write obeys every policy, and stores what it was asked for. The tests look at the stored object."""

from __future__ import annotations

import itertools
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from urllib.parse import urlencode

import pytest

from tests.server.regression import ways
from tests.server.regression.test_integrity_accounts import SECRET, add_user, attach
from tests.server.regression.test_policies import add_policy, document
from tests.server.regression.test_write_rules import KMS
from tests.server.regression.ways import CLASS, ENCRYPTION, TAGGING, UNPACK, Write, packed
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, OPTIONAL_APIS, Nodes
from tests.support.replicas import other_site, replicate
from tests.support.s3 import Texts, must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
SERVER = {
    "count": 1,
    "drives": 2,
    "standalone": ["drive"],
    "environment": NO_SCANNER | KMS | OPTIONAL_APIS,
}
ONE = SERVER | {"fails_on": "2.0.0"}
# A job in parts replaces its source, which a lock forbids.
WAYS = {
    name: way
    for name, way in (ways.ALL_WAYS | ways.VARIANTS).items()
    if name != "batch_job_in_parts"
}
FORMS = {"post_form", "fan_out", "fan_out_form"}
MODE, HOLD = "x-amz-object-lock-mode", "x-amz-object-lock-legal-hold"
UNTIL = {"x-amz-object-lock-retain-until-date": "2090-01-01T00:00:00.000Z"}
LOCK = {MODE: "GOVERNANCE", HOLD: "ON", **UNTIL}
METADATA = {
    "content-type": "text/csv",
    "cache-control": "max-age=5",
    "content-disposition": "attachment",
    "content-encoding": "identity",
    "content-language": "de",
    "expires": "Sun, 01 Jan 2090 00:00:00 GMT",
    "x-amz-meta-colour": "blue",
    TAGGING: "level=public",
    CLASS: "REDUCED_REDUNDANCY",
}


@dataclass(frozen=True)
class Rule:
    """A policy forbids `bad` below kept/: by a condition key and its two values, or else by an action."""

    bad: Texts
    good: Texts = field(default_factory=dict)
    key: str = ""
    values: tuple[str, str] = ("", "")
    action: str = "s3:PutObject"


RULES = {
    "prefix": Rule({}),
    "tag": Rule(
        {TAGGING: "level=secret"},
        {TAGGING: "level=public"},
        "s3:RequestObjectTag/level",
        ("secret", "public"),
    ),
    "class": Rule(
        {CLASS: "REDUCED_REDUNDANCY"},
        {CLASS: "STANDARD"},
        f"s3:{CLASS}",
        ("REDUCED_REDUNDANCY", "STANDARD"),
    ),
    "encryption": Rule({}, {ENCRYPTION: "AES256"}, f"s3:{ENCRYPTION}", ("", "AES256")),
    "mode": Rule(
        {MODE: "COMPLIANCE", **UNTIL},
        {MODE: "GOVERNANCE", **UNTIL},
        "s3:object-lock-mode",
        ("COMPLIANCE", "GOVERNANCE"),
    ),
    "retention": Rule({MODE: "GOVERNANCE", **UNTIL}, action="s3:PutObjectRetention"),
    "hold": Rule({HOLD: "ON"}, action="s3:PutObjectLegalHold"),
    "tagging": Rule({TAGGING: "level=public"}, action="s3:PutObjectTagging"),
}


def statement(effect, action, path, **condition):
    conditions = {"Condition": condition} if condition else {}
    return {"Effect": effect, "Action": action, "Resource": f"arn:aws:s3:::{path[1:]}"} | conditions


def account(nodes, bucket, of_user, of_bucket=()):
    """Return the keys of a new user with these statements, who may also start batch jobs."""
    name = f"user-of-{bucket[1:]}"
    add_user(nodes, name)
    jobs = {"Effect": "Allow", "Action": "admin:StartBatchJob"}
    must(add_policy(nodes, name, document(jobs, *of_user)))
    attach(nodes, name, name)
    if of_bucket:
        text = document(*({"Principal": "*"} | one for one in of_bucket))
        must(nodes.set(1, bucket, "policy", text))
    return name, SECRET


def policies(name, bucket, sources):
    """Yield each way to write a rule down: whether it demands a value, the user's statements, and the bucket's."""
    rule, kept = RULES[name], f"{bucket}/kept/*"
    everything = statement("Allow", "s3:*", "/*")
    if bad := rule.values[0] or not rule.key:
        condition = {"StringEquals": {rule.key: bad}} if rule.key else {}
        denial = statement("Deny", rule.action, kept, **condition)
        yield "bucket denies", ([everything], [denial])
        yield "user denies", ([everything, denial], [])
    others = [statement("Allow", "s3:*", path) for path in (f"{sources}/*", f"{bucket}/")]
    if rule.key:
        good = {rule.key: rule.values[1]}
        unless = statement("Deny", rule.action, kept, StringNotEquals=good)
        yield "bucket demands", ([everything], [unless])
        yield "user demands", ([*others, statement("Allow", "s3:*", kept, StringEquals=good)], [])
    elif name == "prefix":
        yield "user allows", ([*others, statement("Allow", "s3:*", f"{bucket}/free/*")], [])


def described(nodes, path):
    """Return the headers with which a PUT would write the current version, and its ID."""
    found = must(nodes.request(1, "HEAD", path)).headers
    tags = nodes.get(1, path, tagging="")
    return {
        CLASS: "STANDARD",
        **found,
        TAGGING: urlencode(list(zip(*map(tags.all, ("Key", "Value"))))),
    }


def prepare(nodes, bucket, sources, folder, asks, decoy=None):
    def one(name):
        key = f"{folder}/{name}.bin"
        must(nodes.put(1, f"{bucket}/{key}", b"old"))
        return Write(nodes, bucket, key, b"new", sources, asks=asks, decoy=decoy or {})

    with ThreadPoolExecutor(4) as threads:
        return dict(zip(WAYS, threads.map(one, WAYS)))


def run(writes):
    """Return each way's status, and the description of what it has stored, or None."""

    def one(name):
        write = writes[name]
        before = write.nodes.request(1, "HEAD", write.path).version
        status, after = WAYS[name](write), described(write.nodes, write.path)
        return status, after if after["x-amz-version-id"] != before else None

    with ThreadPoolExecutor(4) as threads:
        return dict(zip(writes, threads.map(one, writes)))


@fixed_by("one-check-for-every-way", gate=True, **ONE)
def test_no_way_stores_what_a_policy_forbids_and_each_stores_what_it_allows(nodes: Nodes) -> None:
    wrong = []
    for name, rule in RULES.items():
        for shape, _ in policies(name, "", ""):
            bucket, sources = nodes.bucket(locked=True), nodes.bucket(locked=True)
            bad = prepare(nodes, bucket, sources, "kept/bad", rule.bad, rule.good)
            if rule.key:
                good = prepare(nodes, bucket, sources, "kept/good", rule.good)
            else:
                good = prepare(nodes, bucket, sources, "free", rule.bad)
            keys = account(nodes, bucket, *dict(policies(name, bucket, sources))[shape])
            for write in (*bad.values(), *good.values()):
                write.keys = keys
            for way, (status, stored) in run(bad).items():
                # s3:ReplicateObject grants the tags of a replica.
                if (name, shape, way) == ("tagging", "user denies", "replication"):
                    continue
                if stored or status == 200:
                    wrong.append(f"{name}, {shape}: {way} passes")
            for way, (status, stored) in run(good).items():
                locks = any(header in good[way].asks for header in LOCK)
                if way in FORMS and locks or "demands" in shape and way == "batch_job":
                    continue
                # This user may not read the key's untagged version.
                if (name, shape, way) == ("tag", "user demands", "copy_onto_itself"):
                    continue
                if status != 200 or not stored:
                    wrong.append(f"{name}, {shape}: {way} gets {status}")
    assert not wrong, "\n".join(wrong)


@fixed_by("one-check-for-every-way", gate=True, **ONE)
def test_each_way_stores_the_metadata_and_the_lock(nodes: Nodes) -> None:
    lost = {}
    bucket, sources, pushed = (nodes.bucket(locked=True) for _ in range(3))
    for folder, asks in (("plain", METADATA), ("locked", METADATA | LOCK)):
        found = run(writes := prepare(nodes, bucket, sources, folder, asks))
        source = writes["put"]
        status = ways.copy_by_job(nodes, sources, pushed, source.key, "target")
        found["pushing job"] = status, described(nodes, f"{pushed}/{source.key}")
        for way, (status, stored) in found.items():
            if way in FORMS and folder == "locked":
                missing = [] if (status, stored) == (501, None) else ["the refusal"]
            else:
                # The other headers of an archive describe the archive.
                names = asks.keys() & {TAGGING, CLASS, *LOCK} if way == "archive" else asks
                missing = [name for name in names if (stored or {}).get(name) != asks[name]]
            if missing:
                lost[folder, way] = status, missing
    assert not lost, lost


@fixed_by("one-check-for-every-way", gate=True, **ONE)
def test_signed_form_binds_each_entry_of_a_fan_out(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/invoices/1", b"old"))
    write = Write(nodes, bucket, "invoices/1", b"new", nodes.bucket())
    signed = {"content-type": "image/png", TAGGING: "by=guest"}
    changes = [
        {"key": write.key},
        {"contentType": "text/html"},
        {"metadata": {"content-type": "text/html"}},
        {"metadata": {"approved": "yes"}},
        {"metadata": {"X-Minio-Internal-actual-size": "1"}},
        {"metadata": {CLASS: "REDUCED_REDUNDANCY"}},
        {"tags": {"by": "staff"}},
    ]
    # The last keys are like the placeholders of the SDKs, but do not fit the form's expiry.
    earlier = time.time_ns() - 60 * 10**9
    keys = "uploads/a", "uploads/${filename}", f"{earlier:x}", f"fan-out-1-{earlier // 10**6}"
    passed = []
    for key, change in itertools.product(keys, changes):
        form, entry = ways.signed_form(write, key, signed), {"key": key.replace("${filename}", "a")}
        if ways.send_form(write, form, entry, entry | change) != 403:
            passed.append((key, change))
    assert (passed, nodes.list(1, bucket).all("Key")) == ([], [write.key])
    assert nodes.get(1, write.path).body == b"old"
    form = ways.signed_form(write, "uploads/${filename}", signed)
    assert ways.send_form(write, form, {"key": "uploads/a"}, {"key": "uploads/b"}) == 200
    assert nodes.list(1, bucket, prefix="uploads/").all("Key") == ["uploads/a", "uploads/b"]
    of_minio_go = ways.signed_form(write, f"{time.time_ns():x}", {})
    assert ways.send_form(write, of_minio_go, {"key": "any"}) == 200


@fixed_by("one-check-for-every-way", **ONE)
def test_entry_of_a_fan_out_sets_no_internal_metadata(nodes: Nodes) -> None:
    must(nodes.put(1, f"{(bucket := nodes.bucket())}/key", b"old"))
    forged = {"X-Minio-Internal-compression": "klauspost/compress/s2", "set-cookie": "a=b"}
    write = Write(nodes, bucket, "key", b"new", nodes.bucket())
    write.asks = forged
    assert ways.fan_out(write) == 200
    got = nodes.get(1, write.path)
    assert (got.body, got.headers.get("set-cookie")) == (b"new", None)


@fixed_by("one-check-for-every-way", **ONE)
def test_form_sends_no_customer_key_without_tls(nodes: Nodes) -> None:
    must(nodes.put(1, f"{(bucket := nodes.bucket())}/key", b"old"))
    write = Write(nodes, bucket, "key", b"new", nodes.bucket())
    write.asks = ways.customer_key(b"k" * 32)
    assert (ways.put(write), ways.post_form(write)) == (400, 400)


@fixed_by("one-check-for-every-way", **ONE)
def test_time_of_a_member_does_not_choose_the_current_version(nodes: Nodes) -> None:
    past, future, found = 1_000_000_000, 4_000_000_000, {}
    for moment, versioned in itertools.product((past, future), (True, False)):
        bucket = nodes.bucket(versioned)
        must(nodes.put(1, f"{bucket}/key", b"old"))
        must(nodes.put(1, f"{bucket}/all.tar", packed("key", b"member", time=moment), **UNPACK))
        got = nodes.get(1, f"{bucket}/key")
        year = int(got.headers["last-modified"].split()[3])
        found[moment, versioned] = got.body, year if year in (2001, 2096) else "now"
    assert found == dict.fromkeys(found, (b"member", "now")) | {(past, False): (b"member", 2001)}


@fixed_by("one-check-for-every-way", **ONE)
def test_replica_is_not_unpacked_at_its_target(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        must(nodes.put(1, f"{bucket}/key", b"old"))
        write = Write(nodes, bucket, "key", packed("other", b"member"), nodes.bucket())
        write.asks = UNPACK
        assert ways.post_form(write) == 200

        def state():
            return nodes.get(1, write.path).headers["x-amz-replication-status"]

        until("the replication", lambda: state() != "PENDING", 60)
        assert site.list(1, bucket).all("Key") == ["key"]
        assert site.get(1, write.path).body == write.body


@fixed_by("one-check-for-every-way", passes_unpatched=True, **SERVER)
def test_restore_keeps_what_a_newer_policy_forbids(nodes: Nodes) -> None:
    """By a copy of an older version, and by an administrator's job."""
    bucket, backup = nodes.bucket(locked=True), nodes.bucket(locked=True)
    old = must(nodes.put(1, f"{bucket}/copied", b"old", **METADATA)).version
    must(nodes.put(1, f"{bucket}/copied", b"new"))
    must(nodes.put(1, f"{backup}/pulled", b"old", **METADATA, **LOCK))
    actions = ["s3:PutObjectTagging", "s3:PutObjectRetention", "s3:PutObjectLegalHold"]
    denials = [
        statement("Deny", actions, f"{bucket}/*"),
        statement(
            "Deny", "s3:PutObject", f"{bucket}/*", StringEquals={f"s3:{CLASS}": METADATA[CLASS]}
        ),
    ]
    keys = account(nodes, bucket, [statement("Allow", "s3:*", "/*")], denials)
    source = {"x-amz-copy-source": f"{bucket}/copied?versionId={old}"}
    assert nodes.request(1, "PUT", f"{bucket}/copied", None, source, keys=keys).status == 200
    assert ways.copy_by_job(nodes, backup, bucket, "", "source") == 200
    for key in ("copied", "pulled"):
        assert described(nodes, f"{bucket}/{key}")[TAGGING] == METADATA[TAGGING]


@fixed_by("one-check-for-every-way", passes_unpatched=True, **SERVER)
def test_member_arrives_without_a_lock_that_cannot_apply(nodes: Nodes) -> None:
    ended = {MODE: "COMPLIANCE", "x-amz-object-lock-retain-until-date": "2020-01-01T00:00:00Z"}
    for bucket, lock in ((nodes.bucket(), LOCK), (nodes.bucket(locked=True), ended)):
        assert (
            nodes.put(1, f"{bucket}/all.tar", packed("key", b"new", lock), **UNPACK).status == 200
        )
        got = nodes.get(1, f"{bucket}/key")
        assert (got.body, got.headers.get(MODE)) == (b"new", None)
