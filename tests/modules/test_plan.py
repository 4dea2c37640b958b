# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan reads as the manifest was written, and begins with the risks."""

from __future__ import annotations

import json

from tests.support.collection.modules import runner
from tests.support.collection.playbooks import on_nodes
from tests.support.nodes import Nodes
from tests.support.server import running

KEY = {"secret_key": "a-secret-nobody-may-see"}


def allowing(*actions):
    return {
        "Statement": [{"Effect": "Allow", "Action": actions, "Resource": "arn:aws:s3:::assets/*"}]
    }


BEFORE = {
    "buckets": [{"name": name} for name in ("assets", "invoices", "old", "site")],
    "policies": [
        {"name": "own", "policy": allowing("s3:GetObject", "s3:PutObject")},
        {"name": "grows", "policy": allowing("s3:GetObject")},
    ],
    "users": [
        {"name": "web", "buckets": {"assets": "read-write", "site": "read-only"}, **KEY},
        {"name": "alice", "policies": ["readonly"], **KEY},
        {"name": "boss", "policies": ["consoleAdmin"], **KEY},
    ],
    "groups": [{"name": "admins", "members": ["boss"], "policies": ["consoleAdmin"]}],
}
ADMIN = {"Effect": "Allow", "Action": ["admin:CreateUser"]}
AFTER = {
    "buckets": [
        {"name": "old", "state": "absent", "force": True},
        {"name": "site", "access": "public-objects"},
    ],
    "policies": [
        {"name": "own", "policy": allowing("s3:GetObject")},
        {"name": "grows", "policy": {"Statement": [*allowing("s3:GetObject")["Statement"], ADMIN]}},
    ],
    "users": [
        {"name": "web", "buckets": {"assets": "read-only"}, **KEY},
        {"name": "alice", "policies": [], **KEY},
        {"name": "billing", "buckets": {"invoices": "read-write"}, **KEY},
        {"name": "bob", "policies": ["grows"], **KEY},
    ],
    "groups": [{"name": "admins", "members": ["boss", "alice"]}],
    "service_accounts": [
        {"access_key": "of-boss", "user": "boss", **KEY},
        {"access_key": "of-root", **KEY},
        {"access_key": "narrow", "user": "boss", "buckets": {"assets/a": "write-only"}, **KEY},
        {"access_key": "of-web", "user": "web", **KEY},
    ],
}
EXPECTED = """\
Deletion: bucket old, with all its objects
Lost rights: policy own no longer allows s3:PutObject on assets/*
Lost rights: user web may now only read assets
Lost rights: user web may no longer read site
Lost rights: user alice loses the policies readonly
Public access: bucket site now allows everybody s3:GetObject on site/*
New administrator: everybody with the policy grows
New administrator: user bob gets grows
New administrator: alice in group admins, which has consoleAdmin
New administrator: service account of-boss
New administrator: service account of-root
Grant: user billing may now read and write invoices
Grant: service account narrow may now write assets/a
""".splitlines()


def test_plan_names_each_risk_and_grant_in_check_mode_as_in_the_run(tmp_path):
    with running(tmp_path) as server:
        run = runner(server)
        assert not run("apply", {"manifest": BEFORE}).get("failed")
        for check in (True, False):
            done = run("apply", {"manifest": AFTER}, check=check)
            said = [f"{one['type']}: {one['text']}" for one in done["plan"]]
            assert said[: len(EXPECTED) + 1] == [*EXPECTED, "Change: policy own: policy"], said
        assert run("apply", {"manifest": AFTER})["plan"] == []


def test_playbook_shows_grants_as_written_and_writes_markdown(tmp_path):
    manifest = {
        "buckets": [{"name": f"team-{n:02}", "access": "private"} for n in range(12)]
        + [{"name": "website", "access": "public-objects"}],
        "users": [{"name": "billing", "buckets": {"team-00": "read-write"}}],
    }
    given = {"minio_configure_manifest": manifest, "minio_lock": False}
    given["minio_configure_plan"] = str(tmp_path / "plan.md")
    with Nodes(tmp_path, own_addresses=True) as nodes:
        options = ("--check", "--diff", "-e", json.dumps(given))
        short, long = (on_nodes(nodes, "configure", *options, *more) for more in ((), ("-v",)))
        nodes.kill(*nodes.all)
        away = on_nodes(nodes, "configure", *options)
    assert short.returncode == 0, short.stdout
    assert "team-00: read-write" in short.stdout and "s3:PutObject" not in short.stdout
    assert "s3:PutObject" in long.stdout
    summary = short.stdout.partition("PLAY RECAP")[2].split("\n\n")[1].splitlines()
    assert summary[:2] == [
        "Public access: bucket website now allows everybody s3:GetObject on website/*",
        "Grant: user billing may now read and write team-00",
    ]
    written = (tmp_path / "plan.md").read_text()
    assert written.index("**Public access**") < written.index("    bucket team-11 is new")
    assert away.returncode and "Would change" not in away.stdout
