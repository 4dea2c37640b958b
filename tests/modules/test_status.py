# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""status.yml on real servers."""

from __future__ import annotations

import re

from tests.support.collection.playbooks import on_nodes
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import until


def test_status_is_one_screen_with_a_host_down(tmp_path):
    with Nodes(tmp_path, own_addresses=True) as nodes:
        bucket = nodes.bucket()
        nodes.kill(3)
        must(nodes.put(1, f"{bucket}/missed", b"x"))
        until("the repair is recorded", lambda: nodes.pending(1))
        done = on_nodes(nodes, "status", unreachable=[3])
    lines = (done.stdout + done.stderr).splitlines()
    assert done.returncode and len(lines) <= 40, done.stdout
    for row in (
        "Cluster oracle1: CRITICAL",
        "CRITICAL +nodes +2 of 3 online; offline: 127.0.0.3",
        r"space +[\d.]+ .iB used, [\d.]+ .iB free",
        "WARNING +repairs +.* pending",
        "UNKNOWN +certificates",
    ):
        assert re.search(row, done.stdout), row
    assert "run ansible-playbook playbooks/verify.yml -i " in done.stdout.splitlines()[-1]
