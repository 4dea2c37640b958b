# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The change log says who wrote or deleted an object."""

from __future__ import annotations

import json

import requests

from tests.server.regression.test_integrity_lifecycle import EXPIRE, set_rule
from tests.server.regression.test_integrity_listings import LONG_AGO
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually, until
from tests.support.webhook import Receiver

KEYS = ("robot", "the-secret-of-the-robot")


def logged(nodes: Nodes, kind: str) -> list[tuple]:
    files = nodes.directory.glob(f"changes/{kind}.log*")
    entries = [json.loads(line) for file in files for line in file.read_text().splitlines()]
    fields = ("event", "object", "account", "access_key", "address")
    return [tuple(map(entry.get, fields)) for entry in entries]


@fixed_by("change-log", own=True)
def test_each_kind_of_change_is_logged_with_its_account_and_address(nodes: Nodes) -> None:
    folder, receiver, root = nodes.directory / "changes", Receiver(), ROOT_USER[0]
    folder.mkdir()
    nodes.environment |= {"ORACLE1_CHANGE_LOG": str(folder), "ORACLE1_CHANGE_LOG_MIB": "6"}
    nodes.environment |= receiver.equipment
    nodes.stop(*nodes.all)
    nodes.start(*nodes.all)
    must(nodes.put(1, "/reports", b""))
    nodes.mc(1, "event", "add", "s3/reports", "arn:minio:sqs::PRIMARY:webhook", "--event", "delete")
    account = {"--access-key": KEYS[0], "--secret-key": KEYS[1]}
    nodes.mc(1, "admin", "user", "svcacct", "add", "s3", root, *map("=".join, account.items()))
    for key in ("q1.pdf", "q1.pdf.bak", "a&b", "folder/a"):
        must(nodes.put(1, f"/reports/{key}", b"x"))
    form = nodes.s3(2).generate_presigned_post("reports", "form")
    requests.post(form["url"], form["fields"], files={"file": b"x"}, timeout=30).raise_for_status()
    behind_nginx = {"X-Forwarded-For": "192.0.2.77"}
    must(nodes.request(2, "DELETE", "/reports/q1.pdf", None, behind_nginx, keys=KEYS))
    must(nodes.request(2, "DELETE", "/reports/form", keys=None), 403)
    bulk = {"Objects": [{"Key": "q1.pdf.bak"}, {"Key": "a&b"}]}
    nodes.s3(3).delete_objects(Bucket="reports", Delete=bulk)
    must(nodes.request(1, "DELETE", "/reports/folder/", None, {"x-minio-force-delete": "true"}))
    set_rule(nodes, "/reports", EXPIRE)
    must(nodes.put(1, "/reports/old", b"x", **LONG_AGO))
    until("the expiry", lambda: "old" not in nodes.list(1, "/reports").all("Key"))

    eventually(lambda: logged(nodes, "expiries"), 20)
    local = (root, None, "127.0.0.1")
    assert set(logged(nodes, "deletes")) == {
        ("ObjectRemoved:Delete", "reports/q1.pdf", root, "robot", "192.0.2.77"),
        ("ObjectRemoved:Delete", "reports/q1.pdf.bak", *local),
        ("ObjectRemoved:Delete", "reports/a&b", *local),
        ("ObjectRemoved:Prefix", "reports/folder/", *local),
    }
    assert {entry[1:] for entry in logged(nodes, "expiries")} == {("reports/old", None, None, None)}
    assert {
        ("ObjectCreated:Put", "reports/q1.pdf", *local),
        ("ObjectCreated:Post", "reports/form", *local),
    } <= set(logged(nodes, "writes"))
    assert eventually(lambda: "q1.pdf" in str(receiver.events))
    assert "robot" not in str(receiver.events)
