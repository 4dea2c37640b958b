# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Print 20 random comments, 20 messages and 20 test names, for a new reader to grade.

    python tests/wording.py SEED

The sample covers Python, YAML and Jinja files. The same seed and commit give the same sample.
"""

from __future__ import annotations

import argparse
import ast
import random
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parent.parent
KINDS = ("comment", "message", "test name")
# Only these folders have messages that users see.
PRODUCT = ("plugins/", "roles/", "playbooks/")
COMMENT = re.compile(r"((?:^ *#(?: .*)?\n)+)(.*)", re.MULTILINE)
YAML_MESSAGE = re.compile(r"^( *)(?:fail_|success_)?msg:(.*\n(?:\1 .*\n)*)", re.MULTILINE)
SENTENCE = re.compile(r"(?:\b[A-Za-z']+,? ){4}")


class Text(NamedTuple):
    """A text to grade. For a comment, `code` is the line of code that it describes."""

    kind: str
    line: int
    words: str
    code: str = ""


def python_texts(node: ast.AST, lines: list[str]) -> Iterator[Text]:
    """Yield the docstrings, test names and English string literals in a syntax tree."""
    if isinstance(node, (ast.Module, ast.ClassDef, ast.FunctionDef)):
        line, name = getattr(node, "lineno", 1), getattr(node, "name", "")
        if docstring := ast.get_docstring(node):
            yield Text("comment", line, docstring, lines[line - 1] if name else "")
        if name.startswith("test_"):
            yield Text("test name", line, name)
    if isinstance(node, (ast.Constant, ast.JoinedStr)):
        text = ast.unparse(node)
        # A string of several lines is a plugin's documentation or a file template, not a message.
        if SENTENCE.search(text) and text.count(r"\n") < 2:
            yield Text("message", node.lineno, text)
    elif not (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):
        for child in ast.iter_child_nodes(node):
            yield from python_texts(child, lines)


def file_texts(path: Path) -> Iterator[Text]:
    source = path.read_text(encoding="utf-8")
    for match in COMMENT.finditer(source):
        if not re.search("Copyright:|pylint:|yamllint |isort:|noqa|fmt:", match[1]):
            yield Text("comment", source.count("\n", 0, match.start()) + 1, match[1], match[2])
    if path.suffix == ".py":
        yield from python_texts(ast.parse(source), source.split("\n"))
    else:
        for match in YAML_MESSAGE.finditer(source):
            if SENTENCE.search(re.sub(r"(?s){{.*?}}", "", match[2])):
                yield Text("message", source.count("\n", 0, match.start()) + 1, match[2])


def all_texts() -> list[tuple[str, Text]]:
    """Return every text in the repository, with the path of its file."""
    command = ["git", "ls-files", "*.py", "*.yml", "*.j2"]
    return [
        (path, text)
        for path in subprocess.check_output(command, cwd=ROOT, text=True).splitlines()
        for text in file_texts(ROOT / path)
        if text.kind != "message" or path.startswith(PRODUCT)
    ]


def formatted(path: str, text: Text) -> str:
    code = f"\n    describes: {text.code.strip()}" if text.code.strip() else ""
    return f"{text.kind}, {path}:{text.line}\n    {' '.join(text.words.split())}{code}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seed", type=int)
    generator, texts = random.Random(parser.parse_args().seed), all_texts()
    for kind in KINDS:
        for path, text in generator.sample([pair for pair in texts if pair[1].kind == kind], 20):
            print(formatted(path, text))


if __name__ == "__main__":
    main()
