# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for merging and validating manifest parts."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import (
    MANIFEST,
    arguments,
    merge,
    problems_of,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.manifest_file import parse
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.parts import problems

SECRET = "a-secret-nobody-may-see"
GUIDES = Path(__file__).resolve().parents[3] / "docs"


def test_entries_for_the_same_bucket_in_several_manifests_are_merged():
    parts = {
        "base": {"buckets": [{"name": "a", "versioning": "enabled"}], "users": []},
        "ocr": {
            "buckets": [{"name": "b"}, {"name": "a", "quota": "1GiB", "versioning": "enabled"}],
            "users": [{"name": "ocr"}],
        },
    }
    assert merge(parts) == {
        "buckets": [{"name": "a", "versioning": "enabled", "quota": "1GiB"}, {"name": "b"}],
        "users": [{"name": "ocr"}],
    }
    assert parts["base"]["buckets"] == [{"name": "a", "versioning": "enabled"}]


def test_conflict_between_manifests_is_reported_without_the_secret_values():
    with pytest.raises(NotPossible) as refused:
        merge(
            {
                "base": {"users": [{"name": "ocr", "secret_key": SECRET}]},
                "ocr": {"users": [{"name": "ocr", "secret_key": "another-secret"}]},
            }
        )
    assert ("user ocr: base and ocr set different values for secret_key") in str(refused.value)
    assert SECRET not in str(refused.value) and "another-secret" not in str(refused.value)


BAD = [
    (
        {"a": {"users": [{"name": "ocr"}]}, "b": {"users": [{"name": "ocr", "state": "absent"}]}},
        "user ocr: a and b contradict each other",
    ),
    (
        {
            "a": {"buckets": [{"name": "abc", "state": "absent", "force": True}]},
            "b": {"buckets": [{"name": "abc", "versioning": "enabled"}]},
        },
        "bucket abc: a and b contradict each other",
    ),
    (
        {
            "a": {"buckets": [{"name": "abc", "state": "absent", "force": True}]},
            "b": {"users": [{"name": "ocr", "buckets": {"abc/in": "read-only"}}]},
        },
        "users: ocr: buckets grants abc, which the manifest removes",
    ),
    ({"base": {"bucket": []}}, "base: unknown manifest key bucket; valid keys are config, ldap"),
    ({"base": []}, "base: a manifest must be a dictionary"),
    ({"base": {"buckets": {"name": "a"}}}, "base: buckets must be a list of dictionaries"),
    ({"base": {"buckets": ["a"]}}, "base: buckets must be a list of dictionaries"),
    (
        {"base": {"buckets": [{"versioning": "enabled"}]}},
        "bucket number 1: name is missing: add it",
    ),
    (
        {"base": {"buckets": [{"name": "a", "versionning": "enabled"}]}},
        "bucket a: unknown key versionning: did you mean versioning?",
    ),
    (
        {"base": {"buckets": [{"name": "a", "versioning": "on"}]}},
        "bucket a: versioning: 'on' is not valid: use one of enabled, suspended",
    ),
    (
        {"base": {"buckets": [{"name": "a", "lifecycle": [{"id": "x", "expire_dais": 3}]}]}},
        "bucket a: lifecycle: entry 1: unknown key expire_dais: did you mean expire_days?",
    ),
    (
        {"base": {"buckets": [{"name": "abc", "quota": "much"}]}},
        "bucket abc: cannot parse quota: 'much' is not a size",
    ),
    (
        {"base": {"buckets": [{"name": "abc"}, {"name": "abc"}]}},
        "bucket abc: listed 2 times",
    ),
    ({"base": {"buckets": [{"name": ["a"]}]}}, "base: buckets: name must be a string"),
    ({"base": {"users": [{"name": {"a": 1}}]}}, "base: users: name must be a string"),
    (
        {
            "base": {
                "policies": [{"name": "p", "state": "absent"}],
                "users": [{"name": "ocr", "policies": ["p", "q"]}],
            }
        },
        "user ocr: it refers to policy p, which the manifest removes (state: absent): remove the "
        "reference",
    ),
    (
        {
            "base": {
                "users": [{"name": "ocr", "state": "absent"}],
                "service_accounts": [{"access_key": "edge", "user": "ocr"}],
            }
        },
        "service_account edge: it refers to user ocr, which the manifest removes",
    ),
    (
        {
            "base": {
                "users": [{"name": "ocr", "state": "absent"}],
                "policy_attachments": [{"entity": "user:ocr", "policies": ["p"]}],
            }
        },
        "policy_attachment user:ocr: it refers to user ocr, which the manifest removes",
    ),
    (
        {
            "base": {
                "users": [{"name": "ocr", "state": "absent"}],
                "groups": [{"name": "g", "members": ["ocr"]}],
            }
        },
        "group g: it refers to user ocr, which",
    ),
    (
        {
            "base": {
                "tiers": [{"name": "COLD", "state": "absent"}],
                "buckets": [
                    {
                        "name": "abc",
                        "lifecycle": [{"id": "x", "transition_days": 3, "transition_tier": "COLD"}],
                    }
                ],
            }
        },
        "bucket abc: it refers to tier COLD, which the manifest removes",
    ),
    *(
        ({"base": {key: [{"name": "a", **entry}]}}, words)
        for key, entry, words in (
            (
                "tiers",
                {"endpoint": f"https://user:{SECRET}@s3.example.com"},
                "tier a: cannot parse endpoint: the URL must not contain a password",
            ),
            (
                "config",
                {"settings": {"url": f"amqp://user:{SECRET}@mq"}},
                "config a: cannot parse settings: url contains a credential",
            ),
            (
                "openid",
                {"config_url": f"https://user:{SECRET}@login"},
                "openid a: cannot parse config_url: the URL must not contain a password",
            ),
            (
                "site_replication",
                {"sites": [{"name": "b", "endpoint": f"https://{SECRET}@b"}]},
                "site b must not contain a user or password",
            ),
        )
    ),
    (
        {"base": {"policies": [{"name": "p", "policy": {"Statement": [{"Effect": "Allow"}]}}]}},
        "policy p: cannot parse policy",
    ),
]


@pytest.mark.parametrize(("parts", "words"), BAD, ids=[words for _parts, words in BAD])
def test_invalid_manifest_is_rejected_without_contacting_a_server(parts, words):
    assert any(words in problem for problem in problems_of(parts)), problems_of(parts)
    assert SECRET not in str(problems_of(parts))


def test_valid_manifest_passes_validation():
    assert problems_of({}) == []
    assert (
        problems_of(
            {
                "base": {
                    "policies": [{"name": "p", "state": "absent"}],
                    "users": [{"name": "ocr", "state": "absent", "policies": ["p"]}],
                    "buckets": [{"name": "abc", "lifecycle": [{"id": "x", "state": "absent"}]}],
                }
            }
        )
        == []
    )
    assert (
        problems_of(
            {
                "base": {
                    "buckets": [{"name": "abc", "quota": "1GiB", "tags": {"a": 5}}],
                    "users": [{"name": "ocr", "policies": "readonly"}],
                }
            }
        )
        == []
    )


FILES = [
    ("# nothing", ["f.yml: the file is empty"]),
    ("{}", []),
    ("users:", ["f.yml: users is null"]),
    ("buckets: [{name: abc, versioning: enabled}]", []),
    ("# {{ a comment }}\npolicies: [{name: p, state: absent}]", []),
    ("buckets: [{name: abc, lifecycle: [{id: x, expire_date: 2035-01-31}]}]", []),
    ("buckets: [{name: abc, versioning: on}]", []),
    (
        "buckets: [{name: abc, versioning: off}]",
        ["bucket abc: versioning: False is not valid: use one of enabled, suspended"],
    ),
    (
        # Overriding a key that was inherited through a YAML merge (<<) is not a duplicate key.
        "policies:\n"
        "- {name: a, policy: &a {Statement: &s {Effect: Allow, Action: s3:*, Resource: a}}}\n"
        "- {name: b, policy: {Statement: &t {<<: *s, Action: s3:GetObject}}}\n"
        "- {name: c, policy: {Statement: {<<: *t, Resource: b}}}",
        [],
    ),
    ("buckets:\r\n- name: abc\r\n  quota: 1GiB\r\n", []),
    ("buckets:\r- name: abc\r  quota: 1GiB\r", []),
    ("buckets: [{name: abc, tags: {at: 2030-01-31T12:00:00Z, no: 2030-02-30}}]", []),
    (
        "buckets: [{name: abc, quota: !!int x}]",
        ["f.yml: the file has a recursive alias, or a number"],
    ),
    ("buckets: &a [*a]", ["f.yml: the file has a recursive alias"]),
    ("buckets: []\n---\nusers: []", ["f.yml, line 2: found another document"]),
    (
        "buckets:\n\t- name: a",
        ["f.yml, line 2: found character that cannot start any token (found a tab"],
    ),
    ("buckets:\n\xa0\xa0- name: a", ["f.yml, line 2: the line is indented with no-break spaces"]),
    ("buckets: [{name: 'a\x07'}]", ["f.yml, line 1: found a control character"]),
    (
        "buckets: [{name: a}]\nusers: []\nbuckets: [{name: b}]",
        ["f.yml, line 1: duplicate key buckets"],
    ),
    (
        f"users:\n- {{name: a, secret_key: '{{{{{SECRET}'}}\n- {{name: b, secret_key: {SECRET}}}",
        ["f.yml, line 2: the value contains {{, but the file is not templated"],
    ),
    (
        f"users:\n  - name: a\n   secret_key: {SECRET}",
        ["f.yml, line 3: did not find expected '-' indicator"],
    ),
    (
        f"users: [{{name: a, secret_key: !{SECRET} }}]",
        ["f.yml, line 1: the only tags are !unsafe and !vault"],
    ),
    (
        f"users: [{{name: ocr, secret_key: first,{SECRET}}}]",
        ["user ocr: secret_key: a key without a value follows it"],
    ),
    (f"users: [{{name: {'x' * 5000}}}]", [f"user {'x' * 40}...: name has 5,000 characters"]),
    ("just words", ["f.yml: a manifest must be a dictionary"]),
]


@pytest.mark.parametrize(("text", "expected"), FILES)
def test_manifest_file_is_validated_like_a_manifest_variable(text, expected):
    found = problems({"minio_configure_manifest": {}, "f.yml": text})
    assert len(found) == len(expected), found
    assert all(one.startswith(words) for one, words in zip(found, expected)), found
    assert SECRET not in str(found)


def as_ansible_reads(content: bytes) -> str:
    """Decode the bytes as Ansible's file lookup does."""
    return content.decode("utf-8", "surrogateescape").rstrip()


@pytest.mark.parametrize(
    "encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"]
)
def test_manifest_file_can_be_utf8_utf16_or_utf32(encoding):
    text = "buckets: [{name: a, lifecycle: [{id: größer, expire_days: 3, prefix: 文}]}]\n"
    assert parse(as_ansible_reads(text.encode(encoding)), "f.yml") == yaml.safe_load(text)


@pytest.mark.parametrize("encoding", ["cp1252", "cp1251", "mac-roman", "shift-jis"])
def test_error_for_a_non_unicode_manifest_file_names_the_line_and_suggests_utf8(encoding):
    letter = {"cp1251": "я", "shift-jis": "文"}.get(encoding, "ö")
    text = f"buckets:\n- name: a\n  lifecycle: [{{id: {letter}}}]\n"
    (found,) = problems({"f.yml": as_ansible_reads(text.encode(encoding))})
    assert (
        found.startswith("f.yml, line 3: the file is not valid UTF-8")
        and "save it as UTF-8" in found
    )


def test_conflict_between_a_manifest_file_and_a_variable_is_rejected():
    variable = {"buckets": [{"name": "abc", "quota": "1GiB"}]}
    found = problems({"variable": variable, "f.yml": "buckets: [{name: abc, quota: 2GiB}]"})
    assert found == [
        "bucket abc: variable and f.yml set different values for quota; set it in only one of these two manifests"
    ]


def test_doc_fragment_documents_every_manifest_option():
    from ansible_collections.oracle1.minio.plugins.doc_fragments.manifest import ModuleDocFragment

    documented = yaml.safe_load(ModuleDocFragment.DOCUMENTATION)["options"]["manifest"][
        "suboptions"
    ]
    assert set(documented) == set(MANIFEST)
    for key, spec in arguments().items():
        assert set(documented[key]["suboptions"]) == set(spec["options"])
        assert all(option["description"] for option in documented[key]["suboptions"].values())


def test_ansible_int_subclass_is_accepted_for_an_integer_manifest_option():
    class Tagged(int):
        """Stands in for the int subclass that ansible-core uses for numbers from YAML files."""

    entry = {"name": "logs", "lifecycle": [{"id": "a", "expire_days": Tagged(90)}]}
    assert problems_of({"variables": {"buckets": [entry]}}) == []


def test_example_manifests_in_the_guides_are_valid():
    blocks = [
        yaml.safe_load(block)
        for path in GUIDES.glob("*.md")
        for block in re.findall(r"^```yaml\n(.*?)^```", path.read_text(), re.M | re.S)
        if re.search("^minio_configure_manifest", block, re.M)
    ]
    parts = [
        {name: part}
        for block in blocks
        for name, part in block.items()
        if name.startswith("minio_configure_manifest")
    ]
    assert len(parts) > 5
    assert [problem for part in parts for problem in problems(part)] == []


LDAP = {
    "server_addr": "ldap.example.com:636",
    "user_dn_search_filter": "(uid=%s)",
    "lookup_bind_password": SECRET,
}
NOT_FOR_OCR = {
    "Effect": "Deny",
    "Action": "s3:*",
    "Resource": "arn:aws:s3:::*",
    "Condition": {"StringEquals": {"aws:username": "ocr"}},
}


@pytest.mark.parametrize(
    ("manifest", "words"),
    [
        ({"ldap": [{**LDAP, "server_addr": "ldaps://ldap.example.com"}]}, "such as ldap.example"),
        (
            {"ldap": [{"server_addr": "ldap.example.com", "server_starttls": True}]},
            "requires a port",
        ),
        ({"ldap": [{**LDAP, "user_dn_search_filter": "(uid=x)"}]}, "it must contain %s"),
        ({"openid": [{"config_url": "login.example.com"}]}, "use the full URL"),
        ({"openid": [{"role_policy": "a", "claim_name": "b"}]}, "mutually exclusive"),
        ({"ldap": [LDAP], "groups": [{"name": "crew"}]}, "group crew: not supported with ldap"),
        (
            {
                "openid": [{"vendor": "keycloak"}],
                "users": [{"name": "ocr"}],
                "service_accounts": [{"access_key": "device", "user": "ocr"}],
            },
            "the server deletes user ocr, because it has the service_account device",
        ),
        ({"openid": [{"vendor": "keycloak"}, {"name": "entra"}]}, "openid entra: the server crash"),
        ({"ldap": [LDAP], "users": [{"name": "a" * 21}]}, "3 to 20 bytes, not 21"),
        ({"ldap": [LDAP], "users": [{"name": "ocr", "secret_key": SECRET * 9}]}, "8 to 40 bytes"),
        (
            {
                "ldap": [LDAP],
                "users": [
                    {"name": "ocr", "buckets": {f"bucket-{n}": "read-only" for n in range(99)}}
                ],
            },
            "user ocr: with ldap it becomes an access key, and the policy of a service account must",
        ),
        (
            {
                "ldap": [LDAP],
                "policies": [{"name": "named", "policy": {"Statement": NOT_FOR_OCR}}],
                "users": [{"name": "ocr", "policies": ["named"]}],
            },
            "policy named has a condition on aws:username",
        ),
        (
            {
                "ldap": [{**LDAP, "group_search_base_dn": ["OU=Groups,DC=example"]}],
                "policy_attachments": [
                    {"entity": f"ldap_group:cn=a,ou={unit},dc=example", "policies": ["readonly"]}
                    for unit in ("groups", "teams")
                ],
            },
            "ou=teams,dc=example: it is not below group_search_base_dn (OU=Groups,DC=example)",
        ),
        (
            {
                "policy_attachments": [
                    {"entity": f"ldap_group:cn={name}", "policies": [name], "authoritative": True}
                    for name in ("Team", "team")
                ]
            },
            "same DN as ldap_group:cn=Team, spelled differently: merge",
        ),
        (
            {
                "ldap": [LDAP],
                "users": [{"name": "ocr"}],
                "service_accounts": [{"access_key": "device", "user": "ocr"}],
            },
            "service_account device: not supported with ldap: list the service account under users",
        ),
    ],
)
def test_invalid_sso_settings_in_a_manifest_are_rejected_before_any_request(manifest, words):
    (problem,) = problems_of({"sign-on": manifest})
    assert words in problem and SECRET not in problem
