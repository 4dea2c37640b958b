# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTTP routes of the server and of its console, read from the source of the default build."""

from __future__ import annotations

import functools
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from patches.tools.__main__ import source
from tests.support.waiting import SetupError

# The files that register routes, with the path that their subrouter adds.
ROUTERS = {
    "api-router.go": "",
    "sts-handlers.go": "",
    "admin-router.go": "/minio/admin",
    "kms-router.go": "/minio/kms",
    "healthcheck-router.go": "/minio/health",
    "metrics-router.go": "/minio",
    "peer-rest-server.go": "/minio/peer",
    "storage-rest-server.go": "/minio/storage{drive}",
}
START = re.compile(r"^\s*(?:t := )?(\w*[rR]outer)\.(?:Methods|Handle|MatcherFunc)\(", re.MULTILINE)
CONSTANT = re.compile(
    r"^\s*(?:const )?(\w+)(?: string)?\s+= ([\w\"].*?)\s*(?://.*)?$", re.MULTILINE
)
# Loop variables, and constants of libraries.
KNOWN = {"adminVersion": '"/v3"', "version": '"/v1"', "SlashSeparator": '"/"'}


@dataclass(frozen=True)
class Route:
    """A path or a query value has `{name}` where the route takes any text."""

    handler: str
    method: str
    path: str
    query: tuple[tuple[str, str], ...] = ()
    headers: tuple[tuple[str, str], ...] = ()

    def __str__(self) -> str:
        return f"{self.handler} ({self.method} {self.path})"


def _statements(text: str) -> Iterator[tuple[str, str]]:
    """Yield each registration with the name of its router."""
    for start in START.finditer(text):
        statement = ""
        for line in text[start.start(1) :].splitlines():
            statement += line.strip()
            if statement.count("(") == statement.count(")") and not statement.endswith("."):
                break
        yield start[1], statement


def _server_routes(module: Path) -> Iterator[Route]:
    files = [*module.glob("cmd/*.go"), module / "internal/http/headers.go"]
    texts = {file.name: file.read_text() for file in files if not file.stem.endswith("_test")}
    constants = {name: value for text in texts.values() for name, value in CONSTANT.findall(text)}
    constants |= KNOWN
    # routers.go adds the WebSockets between nodes, which have no body.
    if unknown := {name for name in texts if START.search(texts[name])} - {*ROUTERS, "routers.go"}:
        raise SetupError(f"add {unknown} to ROUTERS")

    def value(expression: str) -> str:
        terms = re.findall(r'"([^"]*)"|(?:xhttp\.)?(\w+)', expression)
        return "".join(value(constants[name]) if name else text for text, name in terms)

    def arguments(function: str, statement: str) -> list[str]:
        calls = re.findall(rf'\.{function}\(((?:"[^"]*"|[^()"])*)\)', statement)
        return [value(one) for call in calls for one in call.split(",") if one.strip()]

    def pairs(words: list[str]) -> tuple[tuple[str, str], ...]:
        return tuple(zip(words[::2], words[1::2], strict=True))

    for name, prefix in ROUTERS.items():
        for router, statement in _statements(texts[name]):
            if "r.methods..." in statement:  # The table of unimplemented APIs, which read nothing.
                continue
            path = "".join(arguments("Path", statement))
            if first := re.match(r"\w+\.Handle\((\w+),", statement):
                path = value(first[1])
            if name == "api-router.go" and router == "router":
                path = "/{bucket}" + path
            query = pairs(arguments("Queries", statement))
            for keys in re.findall(r"restQueries\((.*?)\)", statement):
                query += tuple((value(key), "{any}") for key in keys.split(","))
            handler = re.search(r"\b(?:api|adminAPI|kmsAPI|sts|server)\.(\w+)", statement)
            for method in re.findall(r"http\.Method(\w+)", statement) or ["Get"]:
                yield Route(
                    handler[1].removesuffix("Handler") if handler else "",
                    method.upper(),
                    prefix + path or "/",
                    query,
                    pairs(arguments("HeadersRegexp", statement)),
                )


def _console_routes(module: Path) -> Iterator[Route]:
    operations = module / "api/operations"
    parsing = {
        re.findall(r"func \(o \*(\w+)Params\) BindRequest", text)[0]
        for text in map(Path.read_text, operations.rglob("*_parameters.go"))
        if "Consumer.Consume(" in text or "ParseMultipartForm(" in text
    }
    table = (operations / "console_api.go").read_text()
    for method, path, handler in re.findall(r'\["(\w+)"\]\["(.*?)"\] = \w+\.New(\w+)\(', table):
        if handler in parsing:
            yield Route(handler, method, f"/api/v1{path}")


@functools.cache
def routes() -> tuple[list[Route], list[Route]]:
    """Return all routes of the server, and those of the console that parse a body."""
    with source() as tree:
        return (
            list(dict.fromkeys(_server_routes(tree.folder / "github.com_minio_minio"))),
            list(_console_routes(tree.folder / "github.com_minio_console")),
        )
