# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Package installation through an HTTP proxy, with a real apt that has its own sources and state."""

from __future__ import annotations

import json
import subprocess
import sys
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
import yaml

from tests.support import ROOT

pytestmark = pytest.mark.nightly


class Proxy(ThreadingHTTPServer):
    """An HTTP server that records each request's path and responds with 404."""

    def __init__(self, address: str) -> None:
        self.asked: list[str] = []
        owner = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:  # noqa: N802 the name that http.server calls
                owner.asked.append(self.path)
                self.send_error(404)

            def log_message(self, *_words: object) -> None:
                pass

        super().__init__((address, 0), Handler)
        threading.Thread(target=self.serve_forever, daemon=True).start()


@pytest.fixture
def proxies() -> Iterator[tuple[Proxy, Proxy]]:
    made = Proxy("127.0.0.1"), Proxy("127.0.0.2")
    yield made
    for proxy in made:
        proxy.shutdown()
        proxy.server_close()


def test_apt_uses_the_proxy_except_for_a_mirror_in_no_proxy(
    tmp_path: Path, proxies: tuple[Proxy, Proxy]
) -> None:
    proxy, mirror = proxies
    for folder in ("state/lists/partial", "cache/archives/partial", "parts", "log"):
        (tmp_path / folder).mkdir(parents=True)
    (tmp_path / "sources").write_text(
        "deb [trusted=yes] http://packages.example.com/debian stable main\n"
        f"deb [trusted=yes] http://127.0.0.2:{mirror.server_port}/mirror stable main\n"
    )
    (tmp_path / "apt.conf").write_text(
        f'Dir::State "{tmp_path}/state"; Dir::State::status "/dev/null"; Dir::Cache "{tmp_path}/cache";\n'
        f'Dir::Log "{tmp_path}/log"; Dir::Etc::sourcelist "{tmp_path}/sources"; Dir::Etc::sourceparts "{tmp_path}/parts";\n'
        f'Dir::Etc::parts "{tmp_path}/parts"; APT::Sandbox::User "root"; Acquire::Retries "0";\n'
    )
    (tmp_path / "play.yml").write_text(
        yaml.safe_dump(
            [
                {
                    "hosts": "all",
                    "gather_facts": False,
                    "roles": ["oracle1.minio.minio_cluster"],
                    "environment": {"APT_CONFIG": str(tmp_path / "apt.conf")},
                    "module_defaults": {
                        "ansible.builtin.apt": {"update_cache": True, "update_cache_retries": 1}
                    },
                    "post_tasks": [{"oracle1.minio.host": {"packages": ["no-such-package"]}}],
                }
            ]
        )
    )
    told = {
        "minio_http_proxy": f"http://127.0.0.1:{proxy.server_port}",
        "minio_no_proxy": ["127.0.0.2"],
        "ansible_facts": {"pkg_mgr": "apt"},
    }
    done = subprocess.run(
        [
            str(Path(sys.executable).with_name("ansible-playbook")),
            "-i",
            "localhost,",
            "-c",
            "local",
            str(tmp_path / "play.yml"),
            "-e",
            json.dumps({**told, "ansible_python_interpreter": "/usr/bin/python3"}),
        ],
        cwd=ROOT,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    # The play is expected to fail, because the package does not exist. The test checks only which requests went through the
    # proxy.
    assert done.returncode != 0
    assert any(path.startswith("http://packages.example.com/debian/") for path in proxy.asked), (
        done.stdout + done.stderr
    )
    assert any(path.startswith("/mirror/") for path in mirror.asked)
    assert not any("/mirror/" in path for path in proxy.asked)
