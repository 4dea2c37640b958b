# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of the tools that turn the MinIO patches into git commits, and back."""

from __future__ import annotations

import dataclasses
import itertools
import shutil

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from patches.tools import __main__ as commands
from patches.tools import frozen
from patches.tools.edits import PatchedFile
from patches.tools.tree import Tree
from plugins.module_utils._release import patches
from plugins.plugin_utils._server import patch_sets

MODULE = "example.com/server"
THEIRS = "\tremove(everything, that, upstream, wants)\n"
SOURCE = f"package cmd\n\nfunc run() {{\n{THEIRS}}}\n"
GUARDED = SOURCE.replace(THEIRS, f"\tif asked() {{\n\t{THEIRS}\t}}\n")
HEADERS = "\n\ncause: It removes.\nremedy: It asks.\njudged: Whole."


def create(tmp_path, name, files):
    tree = Tree(tmp_path / name, tmp_path / "current", {MODULE: "v1.0.0"})
    tree.create({MODULE: tmp_path / "source"}, files)
    return tree


def commit(tree, message, **files):
    for name, text in files.items():
        (tree.folder / "example.com_server" / f"{name}.go").write_text(text)
    tree.git("add", ".")
    tree.git("-c", "user.name=test", "-c", "user.email=", "commit", "-qm", message)


def exported(tree):
    tree.export("RELEASE")
    files = (path for path in tree.current.rglob("*") if path.is_file())
    return {str(path.relative_to(tree.current)): path.read_text() for path in files}


@pytest.fixture
def tree(tmp_path):
    for name in ("source", "current"):
        (tmp_path / name).mkdir()
    (tmp_path / "source/run.go").write_text(SOURCE)
    made = create(tmp_path, "tree", [])
    commit(made, f"ask{HEADERS}", run=GUARDED, ask="package cmd\n", ask_test="package cmd_test\n")
    return made


def test_export_holds_our_go_files_and_no_upstream_code(tree):
    files = exported(tree)
    assert set(files) == {"series", "ask/ask.txt", "ask/ask.go", "ask/ask_test.go"}
    assert "replace 4\n\tif asked() {\n=4-5 +1\n.\n" in files["ask/ask.txt"]


def test_build_gets_the_source_of_the_tree_without_the_go_tests(tree, tmp_path):
    exported(tree)
    found = list(map(patches.read, patch_sets.read(tree.current).files))
    patches.apply(found, {MODULE: tmp_path / "source"}, tmp_path / "work")
    built = {path.name: path.read_text() for path in tmp_path.glob("work/*/*")}
    assert built == {"run.go": GUARDED, "ask.go": "package cmd\n"}


def test_fixup_is_folded_into_its_patch_and_survives_a_round_trip(tree, tmp_path):
    logged = GUARDED.replace("asked() {\n", "asked() {\n\t\tlog()\n")
    commit(tree, f"log{HEADERS}", run=logged)
    commit(tree, "fixup! ask\n\njudged: Costs a call.", run=logged.replace("asked", "allowed"))
    files = exported(tree)
    assert "remedy: It asks.\njudged: Costs a call.\n" in files["ask/ask.txt"]
    again = create(tmp_path, "again", patch_sets.read(tree.current).files)
    assert again.git("log", "--format=%s").split() == ["log", "ask", "upstream"]
    assert again.git("rev-parse", "HEAD^{tree}") == tree.git("rev-parse", "HEAD^{tree}")
    assert exported(again) == files


def test_reverted_patch_is_removed(tree):
    commit(tree, f"rename{HEADERS}", run=GUARDED.replace("package cmd", "package other"))
    commit(tree, "fixup! rename", run=GUARDED)
    assert "rename" not in exported(tree)["series"]


@pytest.mark.parametrize(
    ("message", "text", "error"),
    [
        ("Fix a bug", "x\n", "must be the name of a new patch"),
        ("fixup! unknown", "x\n", "must be the name of a new patch"),
        ("undescribed", "x\n", "add a line 'cause: ...'"),
        ("fixup! ask", "=1\n", "more.go cannot be exported"),
    ],
)
def test_failed_export_leaves_the_patches_unchanged(tree, message, text, error):
    files = exported(tree)
    commit(tree, message, more=text)
    with pytest.raises(SystemExit, match=error):
        exported(tree)
    assert {name: (tree.current / name).read_text() for name in files} == files


def test_export_does_not_overwrite_newer_patches(tree):
    exported(tree)
    (tree.current / "ask/ask.go").write_text("package pulled\n")
    with pytest.raises(SystemExit, match="has changes that .* lacks"):
        exported(tree)


def freeze(tree, version):
    """Release the tree. Return a function that checks that the set still has this code."""
    exported(tree)
    folder, pins = tree.current.with_name(version), {"go": "1.0.0", "libraries": {"a/b": "v1.0.0"}}
    frozen.write_series(folder, dataclasses.replace(patch_sets.read(tree.current), pins=pins))

    def content():
        found = patch_sets.read(folder)
        read = map(patches.read.__wrapped__, found.files)
        return found.pins, [(one.name, one.closes, one.edits) for one in read]

    released = content()
    return lambda: content() == released


def saved(tree):
    files = (path for path in tree.current.parent.glob("1.*/*/**/*") if path.is_file())
    return {str(path.relative_to(tree.current.parent)) for path in files}


ASK = {"1.9.0/ask/ask.txt", "1.9.0/ask/ask.go"}


@pytest.mark.parametrize(
    ("message", "files", "expected"),
    [
        ("fixup! ask", {"run": GUARDED.replace("asked", "allowed")}, ASK),
        ("fixup! ask", {"ask": "package cmd // fixed\n"}, ASK),
        ("fixup! ask", {"more": "package cmd\n"}, ASK),
        ("fixup! ask\n\ncloses: DATA-1", {"ask_test": "package cmd\n"}, ASK),
        (f"later{HEADERS}", {"run": GUARDED.replace("asked", "allowed")}, ASK),
        ("fixup! ask\n\njudged: Cheap.", {"more_test": "package cmd\n"}, set()),
        (f"later{HEADERS}", {"later": "package cmd\n"}, set()),
    ],
    ids=["edit", "Go file", "added file", "closes", "line taken over", "test, text", "new patch"],
)
def test_export_saves_only_the_released_patches_that_change(tree, message, files, expected):
    commit(tree, f"other{HEADERS}", other="package cmd\n")
    unchanged = freeze(tree, "1.9.0")
    commit(tree, message, **files)
    exported(tree)
    assert unchanged() and saved(tree) == expected


def test_export_saves_a_released_patch_that_is_renamed_or_removed(tree):
    unchanged = freeze(tree, "1.9.0")
    tree.git(
        "-c", "user.name=test", "-c", "user.email=", "commit", "--amend", "-qm", f"new{HEADERS}"
    )
    assert "ask/ask.txt" not in exported(tree)
    assert unchanged() and saved(tree) == ASK


def test_each_set_keeps_its_own_form_of_a_patch(tree):
    sets = [freeze(tree, "1.9.0")]
    commit(tree, "fixup! ask", ask="package second\n")
    sets.append(freeze(tree, "1.10.0"))
    for text in ("package third\n", "package fourth\n"):
        commit(tree, "fixup! ask", ask=text)
        exported(tree)
    assert sets[0]()
    shutil.rmtree(tree.current.with_name("1.9.0"))
    assert sets[1]()


LINES = st.lists(st.sampled_from(["", "}", "\t}", "a", "b" * 40, "\t" + "b" * 40]), max_size=8)


@settings(max_examples=60, deadline=None)
@given(LINES, st.lists(st.tuples(st.sampled_from("pqr"), LINES), min_size=1, max_size=5))
def test_edits_of_any_history_give_its_last_content(tmp_path_factory, source, history):
    file = PatchedFile(source)
    for patch, content in history:
        file.change(patch, content)
    edits = []
    for lines in file.squashed("pqr").edits().values():
        path = tmp_path_factory.mktemp("edits") / "patch.txt"
        path.write_text("\n".join(["file: m@v/f", *lines]))
        edits += itertools.chain(*patches.read(path).edits.values())
    assert patches.patched(source, edits) == history[-1][1]


def test_index_lists_the_current_patches():
    assert commands.README.read_text().partition(commands.INDEX)[2] == commands.index()


def test_our_go_files_name_the_servers_licence():
    files = list(commands.CURRENT.rglob("*.go"))
    licence = "// SPDX-License-Identifier: AGPL-3.0-or-later\n"
    assert files and [path.name for path in files if licence not in path.read_text()] == []
