# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that text exported from a server or host is not templated when Ansible loads it again."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import jinja2
import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.filter.core import to_json, to_nice_json, to_nice_yaml
from ansible.template import Templar, trust_as_template
from hypothesis import example, given, settings
from hypothesis import strategies as some

from ansible_collections.oracle1.minio.plugins.module_utils._manifest import manifest
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.escapes import (
    escaped,
    unescaped,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._adoption.inventory import (
    adoption,
    literal,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.manifest_file import parse
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.parts import plain

TEMPLATES = Path(__file__).resolve().parents[3] / "roles/minio_operations/templates/adopt"
JINJA = jinja2.Environment(loader=jinja2.FileSystemLoader(TEMPLATES), trim_blocks=True)
JINJA.filters |= {
    "oracle1.minio.literal": literal,
    "to_json": to_json,
    "to_nice_yaml": to_nice_yaml,
}
JINJA.globals["lookup"] = lambda *_terms, **_options: "a-master-secret"
PIECES = [
    *"{}%#\\'\":,&*!|> \n\t\r\x85\u2028ü😀",
    *("{{ 6 * 7 }}", "{% if x %}", "{# c #}", "{\\{", "!unsafe ", "123", "no", "null", "---"),
    "#jinja2:variable_start_string:'<',variable_end_string:'>'\n< 6 * 7 >",
]
TEXTS = some.lists(some.sampled_from(PIECES), min_size=1, max_size=5).map("".join)


def loaded(text: str, **variables: Any) -> Any:
    """Load and template the text as a variables file, and return the values that a task sees."""
    data = DataLoader().load(trust_as_template(text))
    return plain(Templar(variables={**data, **variables}).template(data))


@settings(max_examples=150, deadline=None, derandomize=True)
@given(TEXTS)
@example("for {{ 6 * 7 }}")
def test_jinja_syntax_in_an_exported_manifest_is_read_back_as_literal_text(text):
    found = {
        "service_accounts": [{"access_key": f"{text}.", "description": text, "policy": {text: 1}}]
    }
    exported = escaped(found)
    for stored in (
        exported,
        loaded(to_nice_yaml(exported)),
        loaded(to_nice_json(exported)),
        parse(to_nice_yaml(exported), "f.yml"),
    ):
        assert manifest.read(stored) == (found, [])


@pytest.mark.parametrize(
    ("key", "options"),
    [
        ("users", {"secret_key": "a{\\{b"}),
        ("config", {"secrets": {"auth_token": "a{\\{b"}}),
        ("tiers", {"account_key": "a{\\{b"}),
        ("buckets", {"replication": [{"id": "a", "target": {"secret_key": "a{\\{b"}}]}),
    ],
)
def test_backslash_between_braces_in_a_secret_is_not_treated_as_a_jinja_escape(key, options):
    written = {key: [{"name": "a", **options}]}
    assert manifest.read(written) == (written, [])


def old_servers(text: str) -> dict[str, list[dict[str, Any]]]:
    """Build the facts of an existing MinIO cluster, with `text` as its user names, password, paths and other free-form values."""
    layout = {"deployment_id": "d", "backend": "xl", "sets": [["1", "2", "3"]]}
    drive = {"path": "/data", "directory": f"/mnt/{text}", "mounted": True, "format_error": ""}
    server = {
        **dict.fromkeys(("user", "group", "root_user", "root_password"), text),
        "port": 9000,
        "console_port": 0,
        "tls": False,
        "kept_by": {"kind": "systemd", "name": "minio.service"},
        "volumes": ["http://m{1...3}/data"],
        "environment": {f"MINIO_{name}{text}": text for name in ("A_", "PASSWORD_", "PASSWORD-")},
    }
    return {
        f"old{n}": [{**server, "drives": [{**drive, "format_json": {**layout, "this": n}}]}]
        for n in "123"
    }


@pytest.mark.parametrize("hosts", [[], ["192.0.2.11", "192.0.2.12", "192.0.2.13"]])
@settings(max_examples=25, deadline=None, derandomize=True)
@given(text=TEXTS)
@example(text="{{ 6 * 7 }}")
@example(text="123")
def test_inventory_generated_from_an_existing_cluster_keeps_jinja_syntax_literal(hosts, text):
    found = old_servers(text)
    accounts = {"service_accounts": [{"access_key": "key", "description": text}]}
    variables = {
        "__minio_adopted": adoption(
            found, hosts, dict.fromkeys(found, {"ansible_user": text}), escaped(accounts)
        ),
        "__minio_adopt_hosts": hosts,
        "__minio_adopt_state": {"info": {"backend": {"standard_parity": 1}}},
        "minio_adopt_into": "adopted",
        "minio_adopt_endpoint": "http://192.0.2.20:9000",
        "minio_adopt_ca_file": "",
        "minio_cluster_name": "oracle1",
    }
    files = {
        name: JINJA.get_template(f"{name}.yml.j2").render(variables)
        for name in ("hosts", "main", "manifest", "vault")
    }
    vault = loaded(files["vault"])
    main = loaded(files["main"], **vault)
    groups = loaded(files["hosts"])["all"]["children"]
    (root,) = manifest.read(vault["minio_configure_manifest_old_root"])[0]["users"]
    assert (root["name"], root["secret_key"]) == (text, text)
    assert main["minio_server_settings"] == found["old1"][0]["environment"]
    assert main["minio_server_parity"] == 1
    assert unescaped(loaded(files["manifest"])["minio_configure_manifest"]) == accounts
    if hosts:
        moved = groups["minio_server"]["hosts"]["minio1"]["minio_move_from"]
        assert list(moved["drives"].values()) == [f"/mnt/{text}"]
    else:
        assert main["minio_server_drives"] == [{"path": f"/mnt/{text}"}]
        assert (main["minio_server_user"], main["minio_server_group"]) == (text, text)
        assert groups["minio_server"]["hosts"]["m1"] == {"ansible_user": text}
