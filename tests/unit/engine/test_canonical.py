# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that policies, sizes, timestamps and tags are normalized, so that equivalent values compare as equal."""

from __future__ import annotations

import datetime
import json

import pytest
from hypothesis import given
from hypothesis import strategies as some

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._engine import canonical
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket.resource import (
    CANNED,
    access_of,
    canned,
)

R = "arn:aws:s3:::b/*"


def statement(**fields):
    return {"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": [R], **fields}


def policy(*statements, **more):
    return {"Version": "2012-10-17", "Statement": list(statements), **more}


# Test cases for comparing IAM policies. Columns: test ID, two policy documents, and whether they are equivalent.
TABLE = [
    (
        "string and list",
        policy(statement(Action="s3:GetObject", Resource=R)),
        policy(statement()),
        True,
    ),
    (
        "order of actions",
        policy(statement(Action=["s3:PutObject", "s3:GetObject"])),
        policy(statement(Action=["s3:GetObject", "s3:PutObject"])),
        True,
    ),
    (
        "order of resources",
        policy(statement(Resource=[R, "arn:aws:s3:::a"])),
        policy(statement(Resource=["arn:aws:s3:::a", R])),
        True,
    ),
    (
        "order of statements",
        policy(statement(), statement(Effect="Deny")),
        policy(statement(Effect="Deny"), statement()),
        True,
    ),
    ("one statement without a list", {"Statement": statement()}, policy(statement()), True),
    ("a missing Version", {"Statement": [statement()]}, policy(statement()), True),
    ("an empty Version", {"Version": "", "Statement": [statement()]}, policy(statement()), True),
    ("an empty Sid", policy(statement(Sid="")), policy(statement()), True),
    (
        "repeated actions",
        policy(statement(Action=["s3:GetObject", "s3:GetObject"])),
        policy(statement()),
        True,
    ),
    ("repeated statements", policy(statement(), statement()), policy(statement()), True),
    ("an empty Condition", policy(statement(Condition={})), policy(statement()), True),
    (
        "* and ** as Resource",
        policy(statement(Resource="*")),
        policy(statement(Resource=["**"])),
        True,
    ),
    ("the spelling of ID", policy(statement(), Id="x"), policy(statement(), ID="x"), True),
    (
        "numbers as text",
        policy(statement(Condition={"NumericLessThan": {"s3:max-keys": 10}})),
        policy(statement(Condition={"NumericLessThan": {"s3:max-keys": ["10"]}})),
        True,
    ),
    (
        "boolean as a string",
        policy(statement(Condition={"Bool": {"aws:SecureTransport": True}})),
        policy(statement(Condition={"Bool": {"aws:SecureTransport": ["true"]}})),
        True,
    ),
    (
        "capitalized boolean",
        policy(statement(Condition={"Null": {"s3:prefix": "True"}})),
        policy(statement(Condition={"Null": {"s3:prefix": [True]}})),
        True,
    ),
    (
        "YAML timestamp and another time zone",
        policy(
            statement(
                Condition={
                    "DateLessThan": {
                        "aws:CurrentTime": datetime.datetime(
                            2030, 1, 1, tzinfo=datetime.timezone.utc
                        )
                    }
                }
            )
        ),
        policy(
            statement(Condition={"DateLessThan": {"aws:CurrentTime": "2030-01-01T01:00:00+01:00"}})
        ),
        True,
    ),
    (
        "fractions of a second",
        policy(
            statement(Condition={"DateEquals": {"aws:CurrentTime": "2030-01-01T00:00:00.000Z"}})
        ),
        policy(statement(Condition={"DateEquals": {"aws:CurrentTime": ["2030-01-01T00:00:00Z"]}})),
        True,
    ),
    (
        "number with leading zeros",
        policy(statement(Condition={"NumericEquals": {"s3:max-keys": "010"}})),
        policy(statement(Condition={"NumericEquals": {"s3:max-keys": 10}})),
        True,
    ),
    (
        "statements that differ in their Sid only",
        policy(statement(Sid="first"), statement(Sid="second")),
        policy(statement(Sid="first")),
        True,
    ),
    (
        "IP address and its /32 network",
        policy(statement(Condition={"IpAddress": {"aws:SourceIp": "192.0.2.9"}})),
        policy(statement(Condition={"IpAddress": {"aws:SourceIp": ["192.0.2.9/32"]}})),
        True,
    ),
    (
        "IPv4 network in IPv6 notation",
        policy(statement(Condition={"IpAddress": {"aws:SourceIp": "::ffff:192.0.2.0/120"}})),
        policy(statement(Condition={"IpAddress": {"aws:SourceIp": ["192.0.2.0/24"]}})),
        True,
    ),
    (
        "CIDR with host bits set",
        policy(statement(Condition={"NotIpAddress": {"aws:SourceIp": "192.0.2.9/24"}})),
        policy(statement(Condition={"NotIpAddress": {"aws:SourceIp": ["192.0.2.0/24"]}})),
        True,
    ),
    (
        "order in conditions",
        policy(statement(Condition={"StringLike": {"s3:prefix": ["b", "a"]}})),
        policy(statement(Condition={"StringLike": {"s3:prefix": ["a", "b"]}})),
        True,
    ),
    ("an empty NotResource", policy(statement(NotResource=[])), policy(statement()), True),
    ("another action", policy(statement(Action="s3:PutObject")), policy(statement()), False),
    ("a wider action", policy(statement(Action="s3:*")), policy(statement()), False),
    ("another effect", policy(statement(Effect="Deny")), policy(statement()), False),
    ("a Sid", policy(statement(Sid="x")), policy(statement()), False),
    (
        "another Version",
        {"Version": "2008-10-17", "Statement": [statement()]},
        policy(statement()),
        False,
    ),
    (
        "a condition",
        policy(statement(Condition={"Bool": {"aws:SecureTransport": "true"}})),
        policy(statement()),
        False,
    ),
    (
        "case in a value",
        policy(statement(Condition={"StringEquals": {"s3:prefix": "A"}})),
        policy(statement(Condition={"StringEquals": {"s3:prefix": "a"}})),
        False,
    ),
    (
        "bucket ARN and object ARN",
        policy(statement(Resource="arn:aws:s3:::b")),
        policy(statement(Resource=R)),
        False,
    ),
    (
        "an extra statement",
        policy(statement(), statement(Effect="Deny")),
        policy(statement()),
        False,
    ),
]


@pytest.mark.parametrize(
    ("first", "second", "same"), [row[1:] for row in TABLE], ids=[row[0] for row in TABLE]
)
def test_equivalent_iam_policies_are_equal_after_normalization(first, second, same):
    assert (canonical.policy(first, False) == canonical.policy(second, False)) is same


@pytest.mark.parametrize(
    ("first", "second", "same"),
    [
        ("*", {"AWS": "*"}, True),
        ("*", {"AWS": ["*"]}, True),
        ({"AWS": ["b", "a"]}, {"AWS": ["a", "b"]}, True),
        ("*", {"AWS": "arn:aws:iam::1:user/x"}, False),
    ],
)
def test_equivalent_policy_principals_are_equal_after_normalization(first, second, same):
    one, other = (
        canonical.policy(policy(statement(Principal=item)), True) for item in (first, second)
    )
    assert (one == other) is same


@pytest.mark.parametrize("row", TABLE, ids=lambda row: row[0])
def test_policy_normalization_is_idempotent(row):
    for document in row[1:3]:
        once = canonical.policy(document, False)
        assert canonical.policy(json.loads(json.dumps(once)), False) == once


@pytest.mark.parametrize("access", CANNED)
def test_canned_bucket_access_level_is_recognised_from_the_bucket_policy(access):
    assert access_of(canned(access, "b"), "b") == access
    assert access_of(canned(access, "b"), "another") == (
        "private" if access == "private" else "custom"
    )


@pytest.mark.parametrize(
    ("written", "size"),
    [
        (0, 0),
        ("0", 0),
        (5, 5),
        ("1024", 1024),
        ("1KiB", 1024),
        ("1kib", 1024),
        ("1 Ki", 1024),
        ("1KB", 1000),
        ("1.5GiB", 3 * 2**29),
        ("10GiB", 10 * 2**30),
        ("10gb", 10**10),
        ("2TiB", 2**41),
        ("1PiB", 2**50),
        ("7B", 7),
        ("10G", 10**10),
        ("0.5 GiB", 2**29),
        ("1.1TB", 11 * 10**11),
    ],
)
def test_size_strings_are_converted_to_bytes(written, size):
    assert canonical.size(written) == size


@pytest.mark.parametrize(
    "written", ["", "much", "-1", "1 2", "1XB", "GiB", 0.5, "0.5", "1.5B", True, "10,5GB"]
)
def test_malformed_or_negative_byte_size_is_rejected(written):
    with pytest.raises(NotPossible):
        canonical.size(written)


@pytest.mark.parametrize(
    "written",
    [
        "2030-01-31T12:00:00Z",
        "2030-01-31T12:00:00",
        "2030-01-31T13:00:00+01:00",
        "2030-01-31T12:00:00.123Z",
        "2030-01-31 12:00:00",
    ],
)
def test_equivalent_timestamps_are_normalized_to_utc(written):
    assert canonical.moment(written) == "2030-01-31T12:00:00Z"


@given(
    some.dictionaries(
        some.text("abc =+", min_size=1, max_size=5),
        some.one_of(some.none(), some.dates(), some.integers()),
    )
)
def test_bucket_tag_values_other_than_null_are_converted_to_strings(tags):
    result = canonical.tags(tags)
    assert list(result) == sorted(result)
    assert {name for name, value in result.items() if value is None} == {
        name for name, value in tags.items() if value is None
    }
    assert all(value is None or isinstance(value, str) for value in result.values())


# Test cases for finding passwords in database connection strings. Columns: the string, and the passwords that it contains.
CONNECTIONS = [
    ("https://db.example.com:5432/events?user=minio", []),
    ("amqp://minio:MARK@mq.example.com", ["MARK"]),
    ("postgres://db.example.com/events?user=minio&password=MARK", ["MARK"]),
    ("host=db.example.com user=minio password=MARK dbname=events", ["MARK"]),
    (r"host=db.example.com password = 'M A\'RK' sslpassword=MARK", [r"M A\'RK", "MARK"]),
    ("host=db.example.com password='' dbname=events", []),
    ("minio:MARK@tcp(db.example.com:3306)/events", ["MARK"]),
    ("minio:M@R/K@tcp([2001:db8::1]:3306)/events", ["M@R/K"]),
    ("minio:MARK@/events", ["MARK"]),
    ("minio@tcp(db.example.com:3306)/events", []),
    ("arn:aws:s3:::mail/anna@(home)/*", []),
    ("the password of anna@example.com is in the vault: ask her", []),
]


@pytest.mark.parametrize(("written", "found"), CONNECTIONS)
def test_passwords_are_found_in_every_connection_string_format(written, found):
    assert canonical.passwords({"settings": [written]}) == found
    assert canonical.has_password(written) is bool(found)
