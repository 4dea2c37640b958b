# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guide's command shows who has changed an object, from the logs of all nodes."""

from __future__ import annotations

import json
import re
import shlex
import time
from itertools import takewhile
from pathlib import Path

from ansible_collections.oracle1.minio.plugins.module_utils._node import change_log
from ansible_collections.oracle1.minio.plugins.plugin_utils._output.changes import Changes
from tests.support import ROOT
from tests.support.collection.playbooks import on_nodes
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import until


def test_guides_command_ends_green_with_one_sorted_table(tmp_path: Path) -> None:
    (folder := tmp_path / "changes").mkdir()
    settings = {"ORACLE1_CHANGE_LOG": str(folder), "ORACLE1_CHANGE_LOG_MIB": "6"}
    guide = (ROOT / "docs/security.md").read_text()
    command = shlex.split(re.findall(r"^ +ansible-playbook .*diagnose_object.*", guide, re.M)[0])
    with Nodes(tmp_path, environment=settings, own_addresses=True) as nodes:
        must(nodes.put(1, "/reports", b""))
        for key in ("q1.pdf", "q1.pdf.bak", "q1.pdf"):
            must(nodes.put(1, f"/reports/{key}", b"x"))
            must(nodes.delete(1, f"/reports/{key}"))
        until(
            "the entries",
            lambda: sum(file.read_text().count("q1.pdf") for file in folder.iterdir()) >= 6,
        )
        # The nodes of this test share a folder, so only the first one is given it.
        place = f"{{{{ '{folder}' if inventory_hostname == '127.0.0.1' else '/none' }}}}"
        extra = json.dumps({"__minio_change_log": place})
        done = on_nodes(nodes, "diagnose", *command[-2:], "-e", extra, unreachable=[3])
    assert done.returncode == 0, done.stdout
    assert re.findall(r"^ +\S+Z +(\S+) .* (\S+)$", done.stdout, re.M) == 2 * [
        ("ObjectCreated:Put", "reports/q1.pdf"),
        ("ObjectRemoved:Delete", "reports/q1.pdf"),
    ]
    assert "Not searched: 127.0.0.2 has no change log." in done.stdout
    assert "Not searched: 127.0.0.3 is unreachable." in done.stdout


def test_search_includes_wholesale_deletes_and_survives_odd_lines(tmp_path: Path) -> None:
    odd = 'b/d/"é\x1b[2J\n'
    changes = [
        ("ObjectRemoved:Prefix", "b/d/"),
        ("ObjectRemoved:Prefix", "b/other/"),
        ("BucketRemoved", "b/"),
        ("BucketRemoved", "bb/"),
        ("ObjectRemoved:Delete", odd),
        *[("ObjectCreated:Put", "b/many")] * 150,
    ]
    entries = [{"time": f"{n:03}", "event": e, "object": o} for n, (e, o) in enumerate(changes)]
    lines = [json.dumps(one, ensure_ascii=False, separators=(",", ":")) for one in entries]
    (tmp_path / "deletes.log.1").write_text("\n".join([*lines, lines[0][:-3]]))

    def table(path: str) -> list[str]:
        lines = Changes(path, {"a": {"changes": change_log.search(tmp_path, path)}}).lines([], "")
        return list(takewhile(bool, lines))

    assert [line[:3] for line in table(odd)[1:]] == ["000", "002", "004"]
    assert table("b/d/") == table(odd) and all(line.isprintable() for line in table(odd))
    assert table("b")[-1].startswith("54 older entries") and table("b")[-2].startswith("154")
    assert "end its name with a slash" in table("c/d")[0]


def test_printed_command_brings_back_every_file_of_a_deleted_folder(tmp_path: Path) -> None:
    (folder := tmp_path / "changes").mkdir()
    settings = {"ORACLE1_CHANGE_LOG": str(folder), "ORACLE1_CHANGE_LOG_MIB": "6"}
    with Nodes(tmp_path, environment=settings, own_addresses=True) as nodes:
        bucket = nodes.bucket(True)
        keys = [f"my files/{number:03}" for number in range(130)]
        for key in keys:
            must(nodes.put(1, f"{bucket}/{key}", b"x"))
        time.sleep(0.01)
        must(nodes.delete_all(1, bucket, [(key, "") for key in keys[:100]]))
        for key in keys[100:]:
            must(nodes.delete(1, f"{bucket}/{key}"))
        until("the entries", lambda: (folder / "deletes.log").read_text().count("\n") == 130)
        place = f"{{{{ '{folder}' if inventory_hostname == '127.0.0.1' else '/none' }}}}"
        extra = {"__minio_change_log": place, "minio_diagnose_object": f"{bucket}/my files/"}
        said = on_nodes(nodes, "diagnose", "-e", json.dumps(extra)).stdout
        assert re.findall(r"^ +\S+ +(Object\S+) +(\d+) ", said, re.M) == [
            ("ObjectCreated:Put", "130"),
            ("ObjectRemoved:DeleteMarkerCreated", "130"),
        ], said
        (command,) = map(shlex.split, re.findall(r"ansible-playbook .*retrieve.*", said))
        done = on_nodes(nodes, "retrieve", *command[-2:])
        assert done.returncode == 0, done.stdout
        assert nodes.list(1, bucket).all("Key") == keys


def test_groups_of_all_nodes_are_merged_and_each_account_gets_one_command() -> None:
    def node(*groups: tuple) -> dict:
        rows = [
            {"account": who, "event": event, "count": 2, "first": at, "last": at}
            for who, event, second in groups
            for at in [f"2030-01-31T13:55:{second}.000Z"]
        ]
        return {"changes": {"entries": [], "groups": rows}}

    gone = "ObjectRemoved:Delete"
    first = node(("ocr", gone, 30), ("", gone, 10), ("web", gone, 50))
    found = Changes(
        "b/d/", {"a": first, "b": node(("ocr", gone, 20), ("ocr", "BucketRemoved", 40))}
    )
    earlier = [{found.deletions["web"]: "2030-01-31T13:55:40.000Z"}, {}]
    text = "\n".join(found.lines(earlier, "retrieve"))
    assert re.search(rf"ocr +{gone} +4 +\S+:20.000Z +\S+:30.000Z", text)
    assert re.findall(r"-e minio_retrieve_path=b/d/ -e minio_retrieve_time=\S+T(\S+)", text) == [
        "13:54:20.000Z",
        "13:55:40.000Z",
    ]
