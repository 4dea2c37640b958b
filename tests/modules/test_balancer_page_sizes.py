# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""nginx accepts the load balancer's configuration with each memory page size of ARM kernels.

nginx lays out its shared memory zones by getpagesize() alone, so a preloaded library can stand in for such a kernel.
"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.support.collection.nginx import rendered
from tests.support.network import free_port
from tests.support.packages import program


@pytest.fixture(scope="module", params=[3, 64], ids="{}-nodes".format)
def configuration(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> str:
    """The text of nginx.conf with all optional zones: the TLS session cache and the rate limit."""
    folder = tmp_path_factory.mktemp("balancer")
    subprocess.run(
        "openssl req -x509 -newkey ed25519 -nodes -subj /CN=minio -keyout private.key -out public.crt".split(),
        cwd=folder,
        check=True,
    )
    (folder / "CAs").mkdir()
    shutil.copy(folder / "public.crt", folder / "CAs/ca.crt")
    text = rendered(
        folder,
        [f"127.0.1.{node}:9001" for node in range(1, request.param + 1)],
        free_port(),
        minio_tls_source="private_ca",
        minio_tls_dir=str(folder),
        minio_lb_client_requests=100,
    )
    assert "ssl_session_cache shared:" in text and "zone=minio_requests:" in text
    return text


def validate(folder: Path, text: str, page_kib: int) -> subprocess.CompletedProcess[str]:
    """Run `nginx -t`, which also allocates and fills the zones, with pages of this size."""
    library = folder / "pages.so"
    source = f"int getpagesize(void) {{ return {page_kib} * 1024; }}"
    subprocess.run(
        ["gcc", "-shared", "-fPIC", "-xc", "-", "-o", library], input=source, text=True, check=True
    )
    # nginx creates these folders even in a test, by default under /var.
    paths = "client_body proxy fastcgi uwsgi scgi ".replace(" ", "_temp_path temp; ")
    (folder / "nginx.conf").write_text("pid pid; " + text.replace("http {", f"http {{ {paths}", 1))
    return subprocess.run(
        [program("nginx", "nginx"), "-t", "-e", "stderr", "-p", folder, "-c", "nginx.conf"],
        env={**os.environ, "LD_PRELOAD": str(library)},
        capture_output=True,
        text=True,
        check=False,
    )


@pytest.mark.parametrize("page_kib", [4, 16, 64])
def test_nginx_accepts_the_configuration_with_each_page_size(configuration, page_kib, tmp_path):
    done = validate(tmp_path, configuration, page_kib)
    assert done.returncode == 0, done.stderr


def test_number_of_upstream_zones_does_not_grow_with_the_nodes(configuration):
    """Each zone takes about eight pages of RAM, and 64 nodes have more than 700 upstream groups."""
    zones = set(re.findall(r"(?m)^ *zone (\S+)", configuration))
    assert zones == {"minio_s3", "minio_uploads", "minio_health", "minio_console"}


def test_nginx_uses_the_preloaded_page_size(tmp_path):
    text = (
        "events {} http { access_log off; upstream small { zone small 128k; server 127.0.0.1; } }"
    )
    assert validate(tmp_path, text, 4).returncode == 0
    assert 'zone "small" is too small' in validate(tmp_path, text, 64).stderr
