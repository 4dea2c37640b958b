# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The load balancer's ACME script with certbot and the test CA Pebble, which accepts every challenge."""

from __future__ import annotations

import json
import shutil
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import bootstrap
import pytest

from roles.minio_lb.files import minio_lb_acme as script
from tests.support.network import free_port, listens, self_signed
from tests.support.packages import program
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
REFUSED = "refused.example.com"


class Balancer:
    """The files of one load balancer, and its CA."""

    def __init__(self, folder: Path, url: str, stop_ca: Callable[[], None]) -> None:
        self.directory, self.url, self.stop_ca = folder / "acme", url, stop_ca

    def order(self, name: str = "s3.example.com") -> None:
        (self.directory / "www").mkdir(parents=True, exist_ok=True)
        wanted = {"url": self.url, "email": "", "names": [name]}
        (self.directory / "order.json").write_text(json.dumps(wanted))
        script.main(self.directory, self.directory / "stamp")

    def read(self, name: str) -> str | None:
        return path.read_text() if (path := self.directory / name).exists() else None


@pytest.fixture
def balancer(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Balancer]:
    if not shutil.which("certbot"):
        bootstrap.install(["certbot"])
    tls, address = self_signed(tmp_path / "tls"), f"127.0.0.1:{free_port()}"
    settings = {
        "listenAddress": address,
        "certificate": f"{tls}/public.crt",
        "privateKey": f"{tls}/private.key",
        "certificateValidityPeriod": 45 * 86400,
        "domainBlocklist": [REFUSED],
    }
    (tmp_path / "pebble.json").write_text(json.dumps({"pebble": settings}))
    (tmp_path / "systemctl").symlink_to("/bin/true")
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    monkeypatch.setenv("REQUESTS_CA_BUNDLE", f"{tls}/public.crt")
    monkeypatch.setattr(script, "STATE", tmp_path / "state")
    quick = {"PEBBLE_VA_ALWAYS_VALID": "1", "PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0"}
    command = [program("pebble", "pebble"), "-config", tmp_path / "pebble.json"]
    with subprocess.Popen(command, env=quick) as ca:
        try:
            until("Pebble", lambda: listens(address))
            yield Balancer(tmp_path, f"https://{address}/dir", lambda: ca.kill() or ca.wait())
        finally:
            ca.kill()


def test_refusal_has_the_cas_reason_until_an_order_succeeds(balancer):
    with pytest.raises(SystemExit, match=f"forbidden by policy.*{REFUSED}"):
        balancer.order(REFUSED)
    assert "forbidden by policy" in balancer.read("error.txt")
    assert (balancer.read("public.crt"), balancer.read("ordered.json")) == (None, None)
    balancer.order()
    assert balancer.read("error.txt") is None
    assert balancer.read("ordered.json") == balancer.read("order.json")


def test_reinstallation_reuses_the_certificate_even_if_the_ca_is_down(balancer):
    balancer.order()
    first = balancer.read("public.pem")
    shutil.rmtree(balancer.directory)
    balancer.order()
    assert balancer.read("public.pem") == first

    shutil.rmtree(balancer.directory)
    balancer.stop_ca()
    with pytest.raises(SystemExit, match="Connection refused"):
        balancer.order()
    assert balancer.read("public.pem") == first
