# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Order or renew the public certificate with certbot, and give it to nginx.

    minio_lb_acme.py DIRECTORY STAMP

DIRECTORY has order.json, with the keys url, email and names. nginx touches STAMP when it loads.
certbot replaces key and certificate in two steps. So nginx reads a checked copy of both in
one file, and can start wherever a renewal was interrupted.

Two files in DIRECTORY tell the playbooks the result: ordered.json is the order that nginx's
certificate fulfils, and error.txt has the reason why the last run failed.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
import re
import ssl
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

STATE = Path("/var/lib/minio-lb-acme")


def order(directory: Path, wanted: dict[str, Any]) -> tuple[Path, str]:
    """Run certbot, which keeps a certificate that is not due.

    Returns the certificate's folder, and the reason if certbot failed.
    """
    names = ",".join(wanted["names"])
    # Another CA or other names need a new certificate at once.
    name = hashlib.sha256(f"{wanted['url']} {names}".encode()).hexdigest()[:16]
    command = [
        *"certbot certonly --non-interactive --agree-tos --keep-until-expiring --webroot".split(),
        *(f"--{kind}-dir={STATE / kind}" for kind in ("config", "work", "logs")),
        "--max-log-backups=20",
        f"--webroot-path={directory / 'www'}",
        f"--server={wanted['url']}",
        f"--cert-name={name}",
        f"--domains={names}",
        f"--email={wanted['email']}" if wanted["email"] else "--register-unsafely-without-email",
    ]
    live, log, started = STATE / "config/live" / name, STATE / "logs/letsencrypt.log", time.time()
    done = subprocess.run(command, stderr=subprocess.PIPE, text=True, errors="replace", check=False)
    print(done.stderr, end="", file=sys.stderr)
    if not done.returncode:
        return live, ""
    # certbot 2.1 crashes while it reports a refusal, but its log has the CA's responses.
    is_new = log.exists() and log.stat().st_mtime >= started
    details = refusals(log.read_text(encoding="utf-8", errors="replace")) if is_new else []
    own = re.sub(r"(?m)^(Saving debug log|Ask for help).*", "", done.stderr)
    return live, "; ".join(details) or " ".join(own.split()) or f"exit status {done.returncode}"


def refusals(log: str) -> list[str]:
    """The `detail` of each problem document (RFC 8555, section 6.7) in certbot's log."""
    found: list[str] = []
    for start in re.finditer(r"(?m)^\{", log):
        with contextlib.suppress(ValueError):
            found += _details(json.JSONDecoder().raw_decode(log, start.start())[0])
    return list(dict.fromkeys(found))


def _details(value: Any) -> Iterator[str]:
    if isinstance(value, dict):
        # certbot retries after badNonce, so that is no reason.
        if value.get("detail") and not str(value.get("type")).endswith(":badNonce"):
            yield str(value["detail"])
        value = list(value.values())
    if isinstance(value, list):
        for item in value:
            yield from _details(item)


def replace(path: Path, content: bytes, mode: int) -> None:
    if path.exists() and path.read_bytes() == content:
        return
    partial = path.with_name(f"{path.name}.partial")
    with open(os.open(partial, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, mode), "wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    partial.replace(path)


def install(live: Path, directory: Path, stamp: Path) -> None:
    chain, key = live / "fullchain.pem", live / "privkey.pem"
    ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(chain, key)
    pair, config = directory / "public.pem", directory / "public.conf"
    replace(pair, chain.read_bytes() + key.read_bytes(), 0o600)
    replace(config, f"ssl_certificate {pair};\nssl_certificate_key {pair};\n".encode(), 0o644)
    if not stamp.exists() or max(map(os.path.getmtime, (pair, config))) >= stamp.stat().st_mtime:
        subprocess.run(["systemctl", "try-reload-or-restart", "nginx"], check=True)
    # Monitoring reads this file, so it is written only after nginx has the certificate.
    replace(directory / "public.crt", (live / "cert.pem").read_bytes(), 0o644)


def main(directory: Path, stamp: Path) -> None:
    wanted, error = (directory / "order.json").read_bytes(), directory / "error.txt"
    error.unlink(missing_ok=True)
    live, reason = order(directory, json.loads(wanted))
    if reason:
        replace(error, reason.encode(), 0o644)
    # After a reinstallation, the kept certificate serves even if the CA refuses or is down.
    if not reason or (live / "fullchain.pem").exists():
        install(live, directory, stamp)
        replace(directory / "ordered.json", wanted, 0o644)
    if reason:
        sys.exit(f"The order failed: {reason}")


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
