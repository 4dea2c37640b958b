# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The accounts that the roles make for themselves, on linked sites and after an update."""

from __future__ import annotations

import json

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from tests.modules.test_revocation_guides import CONFIGURE, Operator
from tests.support.collection.credentials import MASTER, secret
from tests.support.collection.modules import runner
from tests.support.server import running
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly

FOREIGN = "the-secret-key-of-another-site"


def role(operator, name, tasks, **variables):
    task = {"include_role": {"name": f"oracle1.minio.{name}", "tasks_from": tasks}}
    play = {"hosts": "minio_server", "gather_facts": False, "tasks": [task], "vars": variables}
    (operator.folder / "play.yml").write_text(json.dumps([play]))
    operator.type("ansible-playbook play.yml -i inventories/prod")


def test_linked_sites_keep_each_others_accounts(tmp_path_factory):
    folder = tmp_path_factory.mktemp
    with running(folder("berlin")) as berlin, running(folder("paris")) as paris:
        servers = {"berlin": berlin, "paris": paris}
        sites = [
            {"name": name, "endpoint": one.url}
            | {"access_key": one.access_key, "secret_key": one.secret_key}
            for name, one in servers.items()
        ]
        runner(berlin)("site_replication", {"name": "berlin", "sites": sites})
        accounts = {}
        for name, server in servers.items():
            operator = Operator(folder("operator"), server)
            operator.variables["minio_cluster_name"] = name
            for owner, credential in (("prometheus", "prometheus"), ("backup", "oracle1-backup")):
                role(operator, f"minio_{owner}", "account")
                accounts[f"oracle1-{owner}-{name}"] = derive.secret(
                    MASTER, name, f"user:{credential}"
                )
        operator.list_users({"name": "app"})
        operator.variables["minio_configure_prune"] = ["users", "policies"]
        operator.variables["minio_configure_manifest"]["policies"] = [
            {"name": "own", "policy": {"Statement": [{"Effect": "Deny", "Action": ["admin:*"]}]}},
        ]
        assert eventually(lambda: all(paris.signs(*account) for account in accounts.items()))
        operator.type(CONFIGURE)
        for server in servers.values():
            assert [key for key, value in accounts.items() if not server.signs(key, value)] == []


def test_account_of_an_earlier_release_goes_only_if_it_is_this_clusters(tmp_path, server, run):
    operator = Operator(tmp_path, server)
    for secret_key, stays in ((FOREIGN, True), (secret("user:prometheus"), False)):
        run("user", {"name": "prometheus", "user_secret_key": secret_key})
        role(operator, "minio_cluster", "retire_account", __minio_retired={"user": "prometheus"})
        assert server.signs("prometheus", secret_key) is stays
