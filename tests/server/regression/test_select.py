# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No S3 Select query, and no object that it reads, ends a node or fills its memory."""

from __future__ import annotations

import bz2
import gzip
import itertools
import json
import random
import re
from pathlib import Path
from xml.sax.saxutils import escape

import pytest
from botocore.eventstream import EventStreamBuffer

from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, OPTIONAL_APIS, Nodes
from tests.support.s3 import must

pytestmark = pytest.mark.nightly
ONE = {"count": 1, "drives": 2, "fails_on": "2.0.0", "environment": NO_SCANNER | OPTIONAL_APIS}
CSV, LINES, DOCUMENT = (
    "<CSV/>",
    *(f"<JSON><Type>{kind}</Type></JSON>" for kind in ("LINES", "DOCUMENT")),
)
GZIP = "<CompressionType>GZIP</CompressionType>"
# Each construct of the grammar that can contain itself.
NESTINGS = [
    *(("(", ")"), ("[", "]"), ("not ", ""), ("-(", ")"), ("1 in (", ")"), ("lower(", ")")),
    *(("cast(", " as string)"), ("trim(", ")"), ("substring(", ", 1)"), ("coalesce(", ")")),
]
MIB = 1 << 20


def query(nodes, path, sql, reads=CSV, writes="<JSON/>"):
    body = (
        f"<SelectObjectContentRequest><Expression>{escape(sql)}</Expression><ExpressionType>SQL</ExpressionType>"
        f"<InputSerialization>{reads}</InputSerialization><OutputSerialization>{writes}</OutputSerialization></SelectObjectContentRequest>"
    )
    asked = {"select": "", "select-type": "2"}
    return nodes.request(1, "POST", path, asked, body=body.encode(), timeout=120)


def outcome(response):
    """Return the records of a complete result, or else the error code."""
    if response.status != 200:
        return response.one("Code") or "no response"
    events = EventStreamBuffer()
    events.add_data(response.body)
    *others, last = events
    if last.headers.get(":event-type") != "End":
        return last.headers[":error-code"]
    return b"".join(one.payload for one in others if one.headers[":event-type"] == "Records")


def peak_mib(nodes):
    status = Path(f"/proc/{nodes.processes[1].pid}/status").read_text()
    return int(re.search(r"VmHWM:\s*(\d+)|$", status)[1] or 1 << 30) >> 10


@fixed_by("bounded-select", gate=True, **ONE)
def test_deep_query_is_refused(nodes: Nodes) -> None:
    must(nodes.put(1, path := f"{nodes.bucket()}/a.csv", b"1,2\n"))
    for depth, (begin, end) in itertools.product((400_000, 10_000, 65), NESTINGS):
        answer = query(nodes, path, f"select {begin * depth}true{end * depth} from s3object")
        assert answer.status == 400, (depth, begin)
        assert depth > 10_000 or answer.one("Code") == "ExpressionTooLong"
    assert outcome(query(nodes, path, f"select {'(' * 64}_1{')' * 64} as a from s3object")) == (
        b'{"a":"1"}\n'
    )
    many = " or ".join(f"(not _2 <> '{number}' and _1 in ('(', '1'))" for number in range(2000))
    assert outcome(query(nodes, path, f"select _2 from s3object where {many}")) == b'{"_2":"2"}\n'


@fixed_by("bounded-select", **ONE)
def test_large_record_costs_bounded_memory(nodes: Nodes) -> None:
    text, names = b"x" * (2 * MIB), ", ".join(["s._1"] * 100)
    field = b'{"_1":"%s"}\n' % text
    hostile = [
        *itertools.product(
            [(CSV, text + b"\n"), (LINES, field), (DOCUMENT, field)],
            (names, f"[{names}]", f"1 in ({names})", f"count(coalesce({names}))"),
        ),
        ((CSV, b"," * (9 * MIB) + b"\n"), "*"),
        *itertools.product(
            itertools.product(
                (LINES, DOCUMENT),
                (
                    b'{"a":%s0%s}\n' % (b"[" * 4 * MIB, b"]" * 4 * MIB),
                    b'{"a":[%s0]}\n' % (b"0," * 4 * MIB),
                ),
            ),
            ("*", "s.a"),
        ),
    ]
    path = f"{nodes.bucket()}/object"
    for (reads, content), columns in hostile:
        must(nodes.put(1, path, gzip.compress(content, 1)))
        found = outcome(query(nodes, path, f"select {columns} from s3object s", GZIP + reads))
        assert found in ("OverMaxRecordSize", "InternalError", "CSVParsingError"), columns[:20]
        assert peak_mib(nodes) < 700, (reads, content[:20], columns[:20])


@fixed_by("bounded-select", **ONE)
def test_large_legitimate_objects_are_read_whole(nodes: Nodes) -> None:
    rows = [{"id": str(number), "text": '"[{' * (number % 50)} for number in range(30_000)]
    lines = "".join(f"{json.dumps(row, separators=(',', ':'))}\n" for row in rows).encode()
    path, everything = f"{nodes.bucket()}/object", "select * from s3object"
    for content, reads, sql in (
        (lines, LINES, everything),
        (bz2.compress(lines, 1), f"<CompressionType>BZIP2</CompressionType>{LINES}", everything),
        (json.dumps({"rows": rows}).encode(), DOCUMENT, f"{everything}[*].rows[*]"),
    ):
        must(nodes.put(1, path, content))
        same = outcome(query(nodes, path, sql, reads)) == lines
        assert same, reads
    for delimiter in (";", "&#13;\n", "|-|"):
        ending = delimiter.replace("&#13;", "\r")
        must(nodes.put(1, path, "".join(f"{n},-{ending}" for n in range(100_000)).encode()))
        reads = f"<CSV><RecordDelimiter>{delimiter}</RecordDelimiter></CSV>"
        counted = query(nodes, path, "select count(*) from s3object where _2 <> ''", reads)
        assert outcome(counted) == b'{"_1":100000}\n', delimiter


@fixed_by("bounded-select", **ONE)
def test_random_dialects_and_damaged_objects_get_an_answer(nodes: Nodes) -> None:
    draw, path = random.Random(1), f"{nodes.bucket()}/object"
    marks = ["", ",", '"', "\\", "#", "\n", "é", "aa", "a,", ",,,"]
    options = "RecordDelimiter FieldDelimiter QuoteCharacter QuoteEscapeCharacter".split()

    def dialect():
        chosen = draw.sample(options, draw.randrange(3))
        return f"<CSV>{''.join(f'<{name}>{draw.choice(marks)}</{name}>' for name in chosen)}</CSV>"

    for _round in range(150):
        pieces = [*marks, "{", "}", "[", '"a":', "1e", "-", "tru", "\r"]
        content = "".join(draw.choices(pieces, k=draw.choice((1, 3, 30, 5000)))) or "a"
        must(nodes.put(1, path, content.encode()))
        for reads in (dialect(), dialect(), dialect(), LINES, DOCUMENT):
            writes = draw.choice((dialect(), "<JSON/>"))
            columns = draw.choice(("*", "_1", "s.a[0]", "s.*", "sum(s._1)", "substring(_1, 9, -1)"))
            found = outcome(query(nodes, path, f"select {columns} from s3object s", reads, writes))
            assert found != "no response", (content[:50], reads, writes, columns)
    assert nodes.processes[1].poll() is None
