# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make fork-commits` lists what the fork has changed in the server since the tracker's rows."""

from __future__ import annotations

import subprocess

import pytest

from patches.tools import fork


def git(clone, *words):
    author = ("-c", "user.name=test", "-c", "user.email=test@example.com")
    return subprocess.check_output(["git", "-C", clone, *author, *words], text=True).strip()


def commit(clone, path):
    (clone / path).parent.mkdir(parents=True, exist_ok=True)
    (clone / path).write_text(path)
    git(clone, "add", path)
    git(clone, "commit", "-qm", f"Change {path}")
    return git(clone, "rev-parse", "HEAD")[: fork.DIGITS]


def test_only_commits_to_the_server_without_a_row_are_listed(tmp_path):
    clone, page = tmp_path / "fork", tmp_path / "fork.md"
    git(tmp_path, "init", "-qb", "main", clone)
    base, judged = commit(clone, "cmd/upstream.go"), commit(clone, "cmd/judged.go")
    git(clone, "checkout", "-qb", "side")
    new = [commit(clone, "internal/lock/merged.go")]
    git(clone, "checkout", "-q", "main")
    new += [commit(clone, path) for path in ("cmd/new.go", "go.mod")]
    for path in ("cmd/new_test.go", "README.md", "docs/tool/main.go"):
        commit(clone, path)
    git(clone, "merge", "-qm", "Merge", "side")
    page.write_text(f"| a |\n|---|\n| {judged} | 2027-01-01 | a | b | none | - | open | c |\n")
    listed = fork.without_verdict(clone, fork.rows(page), base)
    assert sorted(line.split()[0] for line in listed) == sorted(new)
    assert any(line.endswith(" Change go.mod") for line in listed)


@pytest.mark.parametrize("name", ["other", "missing"])
def test_path_that_is_no_clone_of_the_fork_fails_instead_of_listing_nothing(tmp_path, name):
    git(tmp_path, "init", "-q", "other")
    commit(tmp_path / "other", "cmd/main.go")
    with pytest.raises(SystemExit, match=r"(?s)is no full clone of the fork.*git clone"):
        fork.without_verdict(tmp_path / name, [])
