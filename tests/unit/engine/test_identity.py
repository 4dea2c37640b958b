# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for user, group and LDAP names, service account updates, and MinIO's key=value configuration syntax."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._engine import canonical, dn
from ansible_collections.oracle1.minio.plugins.module_utils._engine.model import (
    Observed,
    Outcome,
    Plan,
)
from ansible_collections.oracle1.minio.plugins.module_utils._engine.plan import plan, want
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.directory import translate
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import desired_state
from ansible_collections.oracle1.minio.plugins.module_utils._resources.config.notation import (
    understood,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources.identity import LDAP, encode
from ansible_collections.oracle1.minio.plugins.module_utils._resources.policy_attachment import (
    entity,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources.service_account import (
    SERVICE_ACCOUNT,
)

READ = canonical.policy(
    {"Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::a/*"}]},
    principals=False,
)


@pytest.mark.parametrize(
    ("written", "name"),
    [
        ("user:edge", "user:edge"),
        ("group:with: colon", "group:with: colon"),
        ("ldap_user:UID=edge, OU=People,dc=example", "ldap_user:uid=edge,ou=People,dc=example"),
        ("ldap_user: uid = edge , dc=example ", "ldap_user:uid=edge,dc=example"),
        (r"ldap_group:cn=a\, b,dc=example", r"ldap_group:cn=a\, b,dc=example"),
        (r"ldap_group:cn=a\\, DC=example", r"ldap_group:cn=a\\,dc=example"),
        (r"ldap_group:cn=a\ , dc=example", r"ldap_group:cn=a\ ,dc=example"),
        ("ldap_group:cn=a=b,dc=example", "ldap_group:cn=a=b,dc=example"),
        (r"ldap_group:CN=a\2C b\3dc;dc=example", r"ldap_group:cn=a\, b=c,dc=example"),
        (r"ldap_group:cn=B\C3\BCro,dc=example", "ldap_group:cn=Büro,dc=example"),
        ("ldap_user:UID=a + CN=b,dc=example", "ldap_user:cn=b+uid=a,dc=example"),
    ],
)
def test_user_group_and_ldap_names_in_policy_attachments_are_normalized(written, name):
    assert entity(written) == name == entity(name)


@pytest.mark.parametrize(
    "written",
    ["edge", "user:", "role:edge", "ldap_user:edge", "ldap_group:cn=a,b", "ldap_user: ", ":x"]
    + ["ldap_group:cn=R&D + QA,dc=example", r"ldap_user:cn=EXAMPLE\jane,dc=example"],
)
def test_malformed_user_or_group_name_in_a_policy_attachment_is_rejected(written):
    with pytest.raises(NotPossible):
        entity(written)


@given(st.text(' ,+;=#\\"<aü/', min_size=1, max_size=8))
def test_ldap_dn_is_recovered_when_minio_lists_it_without_escape_characters(value):
    escaped = "".join(f"\\{byte:02x}" for byte in value.encode())
    name = dn.normal(f"CN={escaped},OU=People,DC=example")
    assert name in dn.readings(f"cn={value},ou=People,dc=example")
    assert dn.normal(dn.stored(name)) == name and dn.stored(name).isascii()


@pytest.mark.parametrize(
    ("one", "other", "same"),
    [
        ("ldap_group:CN=Team  A, OU=Groups", "ldap_group:cn=team a,ou=groups", True),
        ("ldap_group:cn=BÜRO", "ldap_group:cn=bu\u0308ro", True),
        (r"ldap_group:cn=a\,ou=b", "ldap_group:cn=a,ou=b", False),
        ("ldap_group:cn=a", "ldap_user:cn=a", False),
        ("user:Edge", "user:edge", False),
    ],
)
def test_ldap_dns_are_compared_ignoring_case_and_unicode_form(one, other, same):
    assert (dn.comparable(one) == dn.comparable(other)) is same


@pytest.mark.parametrize(
    ("there", "desired", "sent"),
    [
        (READ, {"policy": {}}, {"newPolicy": {"Statement": []}}),
        (READ, {"status": "disabled"}, {"newStatus": "off", "newPolicy": READ}),
        ({}, {"status": "disabled"}, {"newStatus": "off", "newPolicy": {"Statement": []}}),
    ],
)
def test_service_account_update_always_sends_the_embedded_policy(there, desired, sent):
    """A service account update without a policy would make upstream MinIO remove the account's policy. (The fork Silo keeps it.)"""
    bodies = []
    client = SimpleNamespace(admin=lambda method, command, query, body, **more: bodies.append(body))
    observed = Observed({"status": "enabled", "policy": there})
    wanted = want(SERVICE_ACCOUNT, {"access_key": "device", **desired})
    SERVICE_ACCOUNT.write(client, wanted, observed, plan(wanted, observed), None)
    assert bodies == [sent]


@pytest.mark.parametrize(
    ("plan", "differs", "needed"),
    [
        (Plan({"name": "_"}, {"name": "_"}), False, False),
        (Plan({"name": "_"}, {"name": "_"}), True, True),
        (Plan({}, {"name": "_"}), False, True),
    ],
)
def test_ldap_module_reports_restart_needed_for_new_or_not_yet_active_settings(
    plan, differs, needed
):
    observed = Observed({}, {"differs": differs})
    assert LDAP.notes(None, None, observed, plan) == {"restart_needed": needed}


KEYS = list(LDAP.defaults)
VALUES = st.text(st.characters(exclude_categories=("C", "Z")) | st.just(" ")).filter(
    lambda text: text[:1] != "'" != text[-1:]
)


@given(st.dictionaries(st.sampled_from(KEYS), VALUES))
def test_server_settings_are_unchanged_after_key_value_encoding_and_parsing(values):
    assume(not any(f"{key}=" in value for key in KEYS for value in values.values()))
    assert understood(encode(values), KEYS) == values


@pytest.mark.parametrize(
    ("line", "values"),
    [
        (
            "server_addr=a:1 lookup_bind_dn=cn=x,dc=y enable=off",
            {"server_addr": "a:1", "lookup_bind_dn": "cn=x,dc=y", "enable": "off"},
        ),
        (
            'lookup_bind_dn="a b"  server_addr="\'c\'"',
            {"lookup_bind_dn": "a b", "server_addr": "c"},
        ),
        ("user_dn_search_filter=(uid=%s)", {"user_dn_search_filter": "(uid=%s)"}),
        ("", {}),
    ],
)
def test_key_value_server_settings_written_by_other_clients_are_parsed(line, values):
    assert understood(line, KEYS) == values


def test_with_ldap_a_manifest_user_becomes_a_service_account_with_its_policies():
    """The service account must get an embedded policy. Without one, it would have all permissions of the root user."""
    manifest = {
        "policies": [{"name": "read", "policy": READ}],
        "users": [{"name": "reader", "policies": ["read"]}, {"name": "nobody"}],
    }
    outcomes = [Outcome(wanted, Plan({}, {})) for wanted in desired_state(manifest)]
    answer = SimpleNamespace(json=lambda: {"AccountName": "root"})
    translate(SimpleNamespace(admin=lambda *_question, **_more: answer), outcomes)
    policy, reader, nobody = (outcome.wanted for outcome in outcomes)
    assert [wanted.resource.kind for wanted in (policy, reader, nobody)] == [
        "policy",
        "service_account",
        "service_account",
    ]
    assert reader.values == {"user": "root", "policy": READ, "guard": True}
    (statement,) = nobody.values["policy"]["Statement"]
    assert statement["Effect"] == "Deny"
