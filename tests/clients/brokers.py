# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real brokers on loopback, with the user `minio`. Each keeps its data in `folder` over a restart."""

from __future__ import annotations

import base64
import contextlib
import json
import shutil
import socket
from collections.abc import Iterator
from pathlib import Path

from tests.clients.conftest import output
from tests.clients.test_clients import background, installed, postgres_program, python_with
from tests.support.network import free_port
from tests.support.packages import program
from tests.support.waiting import eventually

PASSWORD = "a-password-of-this-test"


class Broker:
    def __init__(self, folder: Path) -> None:
        self.folder, self.port = folder, free_port()

    def command(self) -> list[str]:
        raise NotImplementedError

    def stored(self) -> str:
        """Return the events as text, and leave them in place. Creates what the guide asks for."""
        raise NotImplementedError

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        def answers() -> bool:
            with contextlib.suppress(OSError, AssertionError):
                return self.stored() is not None
            return False

        with background(self.command(), self.folder) as log:
            assert eventually(answers, 180), log.read_text()[-3000:]
            yield


class Redis(Broker):
    def command(self) -> list[str]:
        # Debian's redis-server is a link to this program, in a package that would start a service.
        server = shutil.copy(
            installed("redis-check-rdb", "redis-tools"), self.folder / "redis-server"
        )
        return [
            server,
            *f"--bind 127.0.0.1 --port {self.port} --appendonly yes --requirepass {PASSWORD}".split(),
        ]

    def stored(self) -> str:
        return output(
            f"redis-cli -e -p {self.port} -a {PASSWORD} lrange events 0 -1".split(), self.folder
        )


class PostgreSQL(Broker):
    def command(self) -> list[str]:
        unprivileged = ["setpriv", "--reuid=nobody", "--clear-groups", "--regid=nogroup"]
        if not (self.folder / "db").exists():
            shutil.chown(self.folder, "nobody")
            (self.folder / "password").write_text(PASSWORD)
            options = "-N -U minio -A scram-sha-256 --pwfile password db".split()
            output([*unprivileged, postgres_program("initdb"), *options], self.folder)
        # On SIGTERM, the server itself would wait for MinIO's connections.
        fast = "trap 'kill -INT $!; wait' TERM; \"$@\" & wait"
        options = f"-D db -h 127.0.0.1 -p {self.port} -k {self.folder}".split()
        return [*unprivileged, "sh", "-c", fast, "-", str(postgres_program("postgres")), *options]

    def stored(self) -> str:
        url = f"postgres://minio:{PASSWORD}@127.0.0.1:{self.port}/postgres"
        return output([postgres_program("pg_dump"), "--data-only", url], self.folder)


class NATS(Broker):
    def command(self) -> list[str]:
        options = f"-a 127.0.0.1 -p {self.port} -js -sd data --user minio --pass {PASSWORD}"
        return [program("nats-server", "nats-server"), *options.split()]

    def _ask(self, subject: str, **request: object) -> dict:
        login, body = json.dumps({"user": "minio", "pass": PASSWORD}), json.dumps(request)
        lines = [
            f"CONNECT {login}",
            "SUB reply 1",
            f"PUB $JS.API.STREAM.{subject}.events reply {len(body)}",
            body,
            "",
        ]
        with (
            socket.create_connection(("127.0.0.1", self.port), 10) as link,
            link.makefile() as answer,
        ):
            link.sendall("\r\n".join(lines).encode())
            return json.loads(next(line for line in answer if line.startswith("{")))

    def stored(self) -> str:
        self._ask("CREATE", name="events", subjects=["events"])
        numbers = range(1, self._ask("INFO")["state"]["last_seq"] + 1)
        return "".join(
            base64.b64decode(self._ask("MSG.GET", seq=n)["message"]["data"]).decode()
            for n in numbers
        )


CONSUMER = """
import sys, pika
with pika.BlockingConnection(pika.URLParameters(sys.argv[1])) as connection:
    channel = connection.channel()
    channel.exchange_declare("events", "fanout", durable=True)
    channel.queue_declare("app", durable=True)
    channel.queue_bind("app", "events")
    while body := channel.basic_get("app")[2]:
        print(body.decode())
"""


class RabbitMQ(Broker):
    def command(self) -> list[str]:
        parts = "base crypto eldap inets mnesia os-mon parsetools public-key runtime-tools ssl syntax-tools tools xmerl"
        installed("erl", *(f"erlang-{part}" for part in parts.split()))
        top = Path(program("rabbitmq-server", "rabbitmq-server")).parents[1]
        self.python = python_with("pika", "pika==1.5.2")
        (self.folder / "rabbit.conf").write_text(
            f"listeners.tcp.1 = 127.0.0.1:{self.port}\ndefault_user = minio\ndefault_pass = {PASSWORD}\n"
            "distribution.listener.interface = 127.0.0.1\n"
        )
        files = {
            "CONFIG_FILE": "rabbit.conf",
            "MNESIA_BASE": "data",
            "LOG_BASE": "log",
            "ENABLED_PLUGINS_FILE": "plugins",
        }
        return [
            *(
                "env",
                f"HOME={self.folder}",
                "ERL_EPMD_ADDRESS=127.0.0.1",
                f"ERL_EPMD_PORT={free_port()}",
            ),
            *("RABBITMQ_NODENAME=rabbit@localhost", f"RABBITMQ_DIST_PORT={free_port()}"),
            *(f"RABBITMQ_{name}={self.folder / file}" for name, file in files.items()),
            # Erlang would leave its port mapper running.
            *(
                "sh",
                "-c",
                "epmd & mapper=$!; trap 'kill $!; wait $!; kill $mapper' TERM; \"$0\" & wait",
            ),
            str(max(top.glob("lib/rabbitmq/lib/*/sbin/rabbitmq-server"))),
        ]

    def stored(self) -> str:
        return output(
            [self.python, "-c", CONSUMER, f"amqp://minio:{PASSWORD}@127.0.0.1:{self.port}"],
            self.folder,
        )
