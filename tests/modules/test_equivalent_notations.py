# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""However a policy, lifecycle rule or tag is written, the modules are idempotent for it and check mode predicts the result."""

from __future__ import annotations

import datetime

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as some

LETTERS = some.characters(codec="utf-8", exclude_categories=("Cs", "Cc"))
WORDS = some.text(LETTERS, min_size=1, max_size=8)
DAYS = some.dates(datetime.date(1970, 1, 2), datetime.date(2200, 1, 1))
ZONES = some.sampled_from((datetime.timezone.utc, datetime.timezone(datetime.timedelta(hours=-5))))
MOMENTS = some.datetimes(datetime.datetime(1970, 1, 2), timezones=ZONES)


def one_or_more(values, most=3):
    """Generate a single value, or a list of values that may contain duplicates."""
    return some.one_of(values, some.lists(values, min_size=1, max_size=most))


def spelled(values):
    """Return a Hypothesis strategy that writes a value in several notations: as its native type, as a string, or in a list."""
    return some.one_of(values, values.map(str), values.map(lambda value: [value]))


def comparing(operators, key, values):
    return some.sampled_from(operators).flatmap(
        lambda operator: some.fixed_dictionaries({operator: some.fixed_dictionaries({key: values})})
    )


NETWORKS = some.one_of(
    some.ip_addresses(v=4).map(str),
    some.tuples(some.ip_addresses(v=4), some.integers(0, 32)).map(
        lambda pair: "{}/{}".format(*pair)
    ),
    some.ip_addresses(v=6).map(lambda address: address.exploded.upper()),
    some.tuples(some.ip_addresses(v=6), some.integers(0, 128)).map(
        lambda pair: "{}/{}".format(*pair)
    ),
)
NUMBERS = some.integers(0, 10**6)
COUNTS = some.integers(1, 999)
# Generators for each kind of policy condition. Every generated policy gets all of them, because a random choice would miss most
# kinds.
CONDITIONS = (
    comparing(("StringEquals", "StringNotLike"), "s3:prefix", one_or_more(WORDS | NUMBERS)),
    comparing(("ForAnyValue:StringLike",), "aws:username", one_or_more(WORDS)),
    comparing(("DateLessThan", "DateNotEquals"), "aws:CurrentTime", spelled(MOMENTS)),
    comparing(("DateEquals",), "aws:CurrentTime", spelled(DAYS)),
    comparing(
        ("DateGreaterThan",),
        "aws:CurrentTime",
        MOMENTS.map(lambda at: at.isoformat("T", "milliseconds")),
    ),
    comparing(("NumericLessThanEquals",), "s3:max-keys", spelled(NUMBERS)),
    comparing(("NumericEquals",), "s3:max-keys", NUMBERS.map("{:09}".format)),
    comparing(("Bool",), "aws:SecureTransport", spelled(some.booleans())),
    comparing(("Null",), "s3:prefix", spelled(some.booleans())),
    comparing(("IpAddress", "NotIpAddress"), "aws:SourceIp", one_or_more(NETWORKS)),
)


def statement(condition):
    return some.fixed_dictionaries(
        {
            "Effect": some.sampled_from(("Allow", "Deny")),
            "Action": one_or_more(some.sampled_from(("s3:ListBucket", "s3:ListBucketVersions"))),
            "Resource": one_or_more(
                some.sampled_from(("arn:aws:s3:::BUCKET", "arn:aws:s3:::BUCKET*"))
            ),
            "Condition": condition,
        },
        optional={"Sid": some.sampled_from(("", "a", "b"))},
    )


# Generates policies whose last statement duplicates the first, with a different Sid.
POLICIES = some.fixed_dictionaries(
    {
        "Statement": some.tuples(*map(statement, CONDITIONS)).map(
            lambda found: [*found, {**found[0], "Sid": "again"}]
        )
    },
    optional={
        "Version": some.sampled_from(("2012-10-17", datetime.date(2012, 10, 17))),
        "Id": WORDS,
    },
)
TAG_TEXTS = some.text("abcXYZ059+-._:/@ =", min_size=1, max_size=8)
TAGS = some.dictionaries(
    TAG_TEXTS, some.one_of(TAG_TEXTS, NUMBERS, DAYS, some.just("")), max_size=3
)
SCOPES = some.fixed_dictionaries(
    {},
    optional={
        "prefix": WORDS,
        "tags": TAGS.filter(bool),
        "enabled": some.sampled_from((True, "no", "on", 1)),
    },
)
DATES = DAYS | DAYS.map(str) | DAYS.map("{}T00:00:00.000Z".format)
ACTIONS = (
    {"expire_days": COUNTS | COUNTS.map(str)},
    {"expire_date": DATES},
    {"noncurrent_expire_days": COUNTS, "noncurrent_expire_newer_versions": COUNTS},
)
FILTERS = (
    {"Prefix": WORDS},
    {"Tag": some.fixed_dictionaries({"Key": TAG_TEXTS, "Value": TAG_TEXTS})},
    {
        "And": some.just(
            {"Prefix": "a/", "Tags": [{"Key": "a", "Value": "b"}, {"Key": "c", "Value": 5}]}
        )
    },
)
EXPIRATIONS = some.fixed_dictionaries({"Days": COUNTS}) | some.fixed_dictionaries(
    {"Date": DAYS.map("{}T00:00:00Z".format)}
)
# Generates lifecycle rules in both formats that the module `bucket` accepts: its own options, and AWS's JSON.
LIFECYCLE = some.tuples(
    *(
        some.tuples(SCOPES, some.fixed_dictionaries(action)).map(
            lambda parts, number=number: {"id": number, **parts[0], **parts[1]}
        )
        for number, action in enumerate(ACTIONS)
    ),
    *(
        some.fixed_dictionaries(
            {
                "ID": some.just(f"foreign {number}"),
                "Status": some.sampled_from(("Enabled", "Disabled")),
                "Filter": some.fixed_dictionaries(scope),
                "Expiration": EXPIRATIONS,
            }
        )
        for number, scope in enumerate(FILTERS)
    ),
).map(list)


def placed(document, bucket, **more):
    """Return the policy with the bucket's name filled in, and `more` added to each statement."""

    def filled(item):
        resource = item["Resource"]
        names = [
            name.replace("BUCKET", bucket)
            for name in ([resource] if isinstance(resource, str) else resource)
        ]
        return {**item, "Resource": names, **more}

    written = document["Statement"]
    return {
        **document,
        "Statement": filled(written)
        if isinstance(written, dict)
        else [filled(item) for item in written],
    }


def spelling(count):
    """Return a Hypothesis test that applies `count` random notations of policies, rules and tags."""

    @settings(
        max_examples=count,
        deadline=None,
        phases=(Phase.explicit, Phase.reuse, Phase.generate),
        suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow],
    )
    @given(POLICIES, TAGS, LIFECYCLE)
    def check(converge, server, document, tags, rules):
        name = server.new("spelled")
        converge(
            "apply",
            {
                "manifest": {
                    "policies": [{"name": name, "policy": placed(document, name)}],
                    "buckets": [
                        {
                            "name": name,
                            "tags": tags,
                            "lifecycle": rules,
                            "policy": placed(document, name, Principal="*"),
                        }
                    ],
                }
            },
        )

    return check


@pytest.mark.parametrize("count", [10, pytest.param(600, marks=pytest.mark.nightly)])
def test_every_notation_of_policies_tags_and_lifecycle_rules_is_idempotent(converge, server, count):
    spelling(count)(converge, server)


@pytest.mark.parametrize(
    "condition",
    [
        {"IpAddress": {"aws:SourceIp": "::ffff:192.0.2.9"}},
        {"IpAddress": {"aws:SourceIp": ["::ffff:c000:209/120", "192.0.2.0/24"]}},
        {"IpAddress": {"aws:SourceIp": ["::ffff:0:0/96", "::ffff:0:0/95", "::192.0.2.9"]}},
        {"DateGreaterThan": {"aws:CurrentTime": "0001-01-01T00:00:00Z"}},
    ],
    ids=str,
)
def test_conditions_that_the_random_search_rarely_finds_are_idempotent(converge, server, condition):
    allowed = {"Effect": "Allow", "Action": "s3:ListBucket", "Resource": "arn:aws:s3:::a"}
    document = {"Statement": [{**allowed, "Condition": condition}]}
    converge("policy", {"name": server.new("rare"), "policy": document})
