# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the manifest's accounts get after a new master secret. test_intruder.py has the attacks."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.modules.intrusion.company import NEXT, write_keys
from tests.support.collection.checkout import CONFIGURE, Operator
from tests.support.collection.credentials import CLUSTER, MASTER, forget_retired, secret
from tests.support.server import running

pytestmark = pytest.mark.nightly
OWN = "a-secret-of-its-own"


def test_accounts_get_their_keys_after_the_encryption_key_and_the_review(tmp_path: Path) -> None:
    with running(tmp_path / "server", **write_keys(tmp_path, CLUSTER, MASTER)) as server:
        operator = Operator(tmp_path, server)
        for name in ("adopted", "helpdesk"):
            server.mc("admin", "user", "add", "s3", name, OWN)
        derived = (
            {"name": "app"},
            {"name": "adopted"},
            {"name": "she", "update_secret": "on_create"},
        )
        operator.list_users(*derived, {"name": "fixed", "secret_key": OWN})
        operator.type(CONFIGURE)
        forget_retired(lambda *argv: server.text(*argv[:3], "s3", *argv[4:]))  # As on 2.0.0.

        def working(master: str) -> list[bool]:
            names = [one["name"] for one in derived]
            return [server.signs(name, secret(f"user:{name}", master=master)) for name in names]

        operator.variables |= {
            "minio_master_secret": NEXT,
            "minio_previous_master_secrets": [MASTER],
        }
        assert "run site.yml" in operator.type(CONFIGURE, fails=True)
        assert working(MASTER) == [True, False, True]

        write_keys(tmp_path, CLUSTER, NEXT, MASTER)
        server.restart()
        output = operator.type(CONFIGURE, fails=True)
        assert not any(working(MASTER) + working(NEXT)) and not server.signs("adopted", OWN)
        accept = re.findall(r" -e minio_configure_review=\S+", output)[0]
        assert "user app to a random one" in output
        output = operator.type(f"{CONFIGURE}{accept}0", fails=True)
        assert "not the code of the present list" in output and server.access_key not in output
        assert "which credentials.yml writes" in " ".join(operator.type(CONFIGURE + accept).split())
        assert all(working(NEXT)) and server.signs("fixed", OWN) and server.signs("helpdesk", OWN)

        # Afterwards a person may choose her password again.
        server.mc("admin", "user", "add", "s3", "she", OWN)
        assert "Changed nothing" in operator.type(CONFIGURE) and server.signs("she", OWN)

        # An old backup brings an old key back.
        server.mc("admin", "user", "add", "s3", "she", secret("user:she"))
        forget_retired(lambda *argv: server.text(*argv[:3], "s3", *argv[4:]))
        assert "user helpdesk: exists" in operator.type(CONFIGURE, fails=True)
        assert not any(working(MASTER))


def test_cluster_with_nothing_unlisted_needs_one_run(tmp_path: Path) -> None:
    with running(tmp_path / "server") as server:
        operator = Operator(tmp_path, server)
        operator.variables["minio_server_encryption"] = "none"
        operator.list_users({"name": "app"})
        operator.type(CONFIGURE)
        made = [server.mc("admin", "accesskey", "create", "s3", *user) for user in ([], ["app"])]
        operator.variables |= {
            "minio_master_secret": NEXT,
            "minio_previous_master_secrets": [MASTER],
        }
        assert "Would rotate the secret key of user app" in operator.type(f"{CONFIGURE} --check")
        operator.type(CONFIGURE)
        assert server.signs("app", secret("user:app", master=NEXT))
        assert not any(server.signs(key["accessKey"], key["secretKey"]) for key in made)
