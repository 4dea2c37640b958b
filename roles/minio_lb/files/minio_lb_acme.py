# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Order or renew the public certificate with certbot, and give it to nginx.

    minio_lb_acme.py DIRECTORY STAMP

DIRECTORY has order.json, with the keys url, email and names. nginx touches STAMP when it loads.
certbot replaces key and certificate in two steps. So nginx reads a checked copy of both in
one file, and can start wherever a renewal was interrupted.
"""

from __future__ import annotations

import hashlib
import json
import os
import ssl
import subprocess
import sys
from pathlib import Path

STATE = Path("/var/lib/minio-lb-acme")


def order(directory: Path) -> Path:
    """Run certbot, which keeps a certificate that is not due. Returns the certificate's folder."""
    wanted = json.loads((directory / "order.json").read_text(encoding="utf-8"))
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
    if subprocess.run(command, check=False).returncode:
        sys.exit("The order failed. nginx keeps its certificate.")
    return STATE / "config/live" / name


def replace(path: Path, content: bytes, mode: int) -> None:
    if path.exists() and path.read_bytes() == content:
        return
    partial = path.with_name(f"{path.name}.partial")
    with open(os.open(partial, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, mode), "wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    partial.replace(path)


def main(directory: Path, stamp: Path) -> None:
    live = order(directory)
    chain, key = live / "fullchain.pem", live / "privkey.pem"
    ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(chain, key)
    pair, config = directory / "public.pem", directory / "public.conf"
    replace(pair, chain.read_bytes() + key.read_bytes(), 0o600)
    replace(config, f"ssl_certificate {pair};\nssl_certificate_key {pair};\n".encode(), 0o644)
    if not stamp.exists() or max(map(os.path.getmtime, (pair, config))) >= stamp.stat().st_mtime:
        subprocess.run(["systemctl", "try-reload-or-restart", "nginx"], check=True)
    # Monitoring reads this file, so it is written only after nginx has the certificate.
    replace(directory / "public.crt", (live / "cert.pem").read_bytes(), 0o644)


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
