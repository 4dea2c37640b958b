# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Git ignores the collection's folders of reports. The user's own folders stay as they are."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest
from ansible.executor.stats import AggregateStats

from ansible_collections.oracle1.minio.plugins.callback import drift
from ansible_collections.oracle1.minio.plugins.plugin_utils._output.folders import ignored_folder

ROOT = Path(__file__).resolve().parents[3]


def untracked(project: Path) -> list[str]:
    subprocess.run(["git", "init", "-q", project], check=True)
    command = ["git", "ls-files", "--others", "--exclude-per-directory=.gitignore"]
    return subprocess.check_output(command, cwd=project, text=True).split()


@pytest.mark.parametrize(
    ("directory", "before", "seen"),
    [
        ("drift", [], []),
        ("drift", ["drift/drift.md", "prod/.reports/prod.html"], []),
        ("drift", ["drift/own.txt"], ["drift/drift.json", "drift/drift.md", "drift/own.txt"]),
        ("chosen", [], ["chosen/drift.json", "chosen/drift.md"]),
    ],
)
def test_git_ignores_drift_reports_except_in_a_folder_of_the_user(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    directory: str,
    before: list[str],
    seen: list[str],
) -> None:
    monkeypatch.chdir(tmp_path)
    for path in map(Path, before):
        path.parent.mkdir(parents=True)
        path.touch()
    callback = drift.CallbackModule()
    options = {"directory": tmp_path / directory, "metrics_dir": tmp_path / "none"}
    monkeypatch.setattr(callback, "get_option", options.get)
    callback._inventory = str(tmp_path / "prod")
    with pytest.raises(SystemExit):
        callback.v2_playbook_on_stats(AggregateStats())
    assert (tmp_path / "prod/.reports/drift.json").exists()
    assert untracked(tmp_path) == seen


def test_own_gitignore_and_target_of_a_link_stay_as_they_are(tmp_path: Path) -> None:
    (tmp_path / "link").symlink_to(tmp_path)
    assert not (ignored_folder(tmp_path / "link") / ".gitignore").exists()
    (tmp_path / ".gitignore").write_text("own")
    assert (ignored_folder(tmp_path) / ".gitignore").read_text() == "own"


@pytest.mark.nightly
def test_modules_create_their_folder_and_leave_a_chosen_one_as_it_is(tmp_path: Path) -> None:
    project = tmp_path / "project"
    (project / "chosen").mkdir(parents=True)
    (project / "chosen").chmod(0o755)
    (project / "hosts").write_text(
        f"here ansible_connection=local ansible_python_interpreter={sys.executable}\n"
    )
    page = {"title": "a", "cluster": "a", "prometheus_url": ""}
    tasks = [
        {"oracle1.minio.report": {**page, "path": f"{project}/.reports/a.html"}},
        {"oracle1.minio.report": {**page, "path": f"{project}/check/a.html"}, "check_mode": True},
        *(
            {"oracle1.minio.diagnosis_archive": {"hosts": {}, "path": f"{project}/{name}/a.tar.gz"}}
            for name in ("chosen", "new/below")
        ),
    ]
    play = tmp_path / "play.json"
    play.write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), play, "-i", project / "hosts"],
        cwd=ROOT,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert (project / ".reports/a.html").exists() and not (project / "check").exists()
    assert untracked(project) == ["chosen/a.tar.gz", "hosts", "new/below/a.tar.gz"]
    assert (project / "chosen").stat().st_mode & 0o777 == 0o755
