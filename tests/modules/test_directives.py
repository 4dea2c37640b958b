# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example for minio_lb_directives in docs/load_balancer.md."""

from __future__ import annotations

import re

import pytest
import requests
import yaml

from tests.support import ROOT
from tests.support.collection.deployment import deployed
from tests.support.collection.modules import runner


@pytest.mark.nightly
def test_guides_directives_limit_uploads_and_serve_a_website(tmp_path):
    guide = (ROOT / "docs/load_balancer.md").read_text()
    example = re.search(r"(?s)```yaml\n(minio_lb_directives.*?)```", guide)[1]
    with deployed(tmp_path, **yaml.safe_load(example.replace("100m", "1m"))) as server:
        runner(server)("bucket", {"name": "website", "access": "public-objects"})
        for path, key in (("/", "index.html"), ("/a/", "a/index.html"), ("/b c.css", "b c.css")):
            server.boto3().put_object(Bucket="website", Key=key, Body=key.encode())
            assert (
                requests.get(
                    server.url + path, headers={"Host": "www.example.com"}, timeout=30
                ).text
                == key
            )
        assert (
            requests.put(f"{server.url}/website/large", bytes(2 << 20), timeout=30).status_code
            == 413
        )
