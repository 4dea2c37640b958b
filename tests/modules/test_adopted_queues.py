# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster that is taken over sends events from its first start, although it may no longer write its old queue."""

from __future__ import annotations

import shutil

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._adoption import queues
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import settings
from tests.support.collection.modules import execute
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import until
from tests.support.webhook import Receiver

pytestmark = pytest.mark.nightly


def test_stored_queue_is_replaced_from_the_first_start(tmp_path, monkeypatch):
    monkeypatch.setattr(queues, "QUEUES", str(tmp_path / "new"))
    receiver, old = Receiver(), tmp_path / "old"
    with Nodes(tmp_path / "nodes") as nodes:
        bucket = nodes.bucket()
        connection = {"endpoint": nodes.url(1), "access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
        target = ("notify_webhook:app", f"endpoint={receiver.url}", f"queue_dir={old}/events")
        nodes.mc(1, "admin", "config", "set", "s3", *target)
        nodes.restart()
        nodes.mc(1, "event", "add", f"s3{bucket}", "arn:minio:sqs::app:webhook")
        exported = execute("manifest_info", connection, False)["manifest"]
        moved = queues.settings({}, exported)
        assert settings.check(moved) == ([], [])

        nodes.stop(*nodes.all)
        shutil.rmtree(old)
        old.touch()
        nodes.environment |= moved
        nodes.start(*nodes.all)
        must(nodes.put(1, f"{bucket}/first", b"x"))
        until("the event", lambda: f"{bucket}/first" in receiver.objects(), 30)
        applied = execute(
            "apply", {**connection, "manifest": queues.without_moved(exported)}, False
        )
        assert (applied.get("failed"), applied["changed"]) == (None, False)
