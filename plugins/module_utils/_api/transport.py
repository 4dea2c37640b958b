# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Connection pools, either direct or tunnelled through a command such as `ssh -W %h:%p host`."""

from __future__ import annotations

import contextlib
import shlex
import socket
import ssl
import subprocess
from typing import Any

# Let this file be imported without urllib3, so that _engine/run.py can report the missing library
# with a clear error.
with contextlib.suppress(ImportError):
    import urllib3


def pools(command: str | None, send_timeout: float) -> dict[str, Any]:
    """Return the urllib3 connection pool class for each URL scheme.

    command: works like OpenSSH's ProxyCommand. Its stdin and stdout carry the connection to host %h
    and port %p.
    send_timeout: seconds for sending a request. urllib3 would use the short connect timeout.
    """

    def adapted(pool: Any, direct: Any) -> Any:
        base = _through(direct, command) if command else direct

        def send(self: Any, data: Any) -> None:
            if self.sock is None:
                self.connect()
            self.sock.settimeout(send_timeout)
            base.send(self, data)

        connection = type(base.__name__, (base,), {"send": send})
        return type(pool.__name__, (pool,), {"ConnectionCls": connection})

    return {
        "http": adapted(urllib3.HTTPConnectionPool, urllib3.connection.HTTPConnection),
        "https": adapted(urllib3.HTTPSConnectionPool, _lenient(urllib3.connection.HTTPSConnection)),
    }


def _lenient(strict: Any) -> Any:
    """Subclass urllib3's HTTPS connection, so that it accepts the certificates that MinIO accepts.

    With Python 3.13 and later, urllib3 rejects a CA without a key usage. `openssl req -x509` makes
    such a CA.
    """

    class HTTPSConnection(strict):
        def __init__(self, *arguments: Any, **options: Any) -> None:
            super().__init__(*arguments, **options)
            required = urllib3.util.resolve_cert_reqs(self.cert_reqs)
            self.ssl_context = urllib3.util.create_urllib3_context(cert_reqs=required)
            self.ssl_context.verify_flags &= ~ssl.VERIFY_X509_STRICT
            if not (self.ca_certs or self.ca_cert_dir or self.ca_cert_data):
                self.ssl_context.load_default_certs()

    return HTTPSConnection


def _through(direct: Any, command: str) -> Any:
    """Subclass a urllib3 connection class, so that it connects through the proxy command."""

    class Through(direct):
        def connect(self) -> None:
            try:
                super().connect()
            except (OSError, urllib3.exceptions.HTTPError) as error:
                raise self._reason() or error from error

        def _new_conn(self) -> socket.socket:
            values = {"%h": self.host.strip("[]"), "%p": str(self.port)}
            words = [_filled(word, values) for word in shlex.split(command)]
            ours, theirs = socket.socketpair()
            with theirs:
                try:
                    self._process = subprocess.Popen(
                        words,
                        stdin=theirs.fileno(),
                        stdout=theirs.fileno(),
                        stderr=subprocess.PIPE,
                    )
                except OSError as error:
                    ours.close()
                    raise self._failure(f"{words[0]}: {error.strerror}") from error
            ours.settimeout(self.timeout)
            return ours

        def _reason(self) -> Exception | None:
            """Return the proxy command's stderr as an error, or None if the command still runs."""
            try:
                _output, said = self._process.communicate(timeout=1)
            except (AttributeError, subprocess.TimeoutExpired):
                return None
            text = said.decode("utf-8", "replace").strip()
            return self._failure(f"exited with status {self._process.returncode}: {text[-500:]}")

        def _failure(self, reason: str) -> Exception:
            return urllib3.exceptions.NewConnectionError(self, f"proxy_command: {reason}")

    return Through


def _filled(word: str, values: dict[str, str]) -> str:
    for mark, value in values.items():
        word = word.replace(mark, value)
    return word
