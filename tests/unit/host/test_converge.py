# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `host` module: files, units, packages and users, including idempotence and check mode."""

from __future__ import annotations

import contextlib
import importlib
import io
import json
import os
import re
import stat
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.testing import patch_module_args

from ansible_collections.oracle1.minio.plugins.action import host as action
from ansible_collections.oracle1.minio.plugins.module_utils._converge import (
    accounts,
    packages,
    units,
)
from ansible_collections.oracle1.minio.plugins.module_utils._converge import files as host_files
from tests.support.collection.modules import result_of

MODULES = "ansible_collections.oracle1.minio.plugins.modules"
NOBODY = "nobody-of-this-name"


def run(name: str = "host", /, **params: Any) -> dict[str, Any]:
    """Run a module and return its result. Pass `check=True` for check mode."""
    told = {
        "_ansible_check_mode": params.pop("check", False),
        "_ansible_remote_tmp": "/tmp",
        "_ansible_keep_remote_files": False,
    }
    output, before = io.StringIO(), os.umask(0o022)
    try:
        with (
            patch_module_args({**params, **told}),
            contextlib.redirect_stdout(output),
            contextlib.suppress(SystemExit),
        ):
            importlib.import_module(f"{MODULES}.{name}").main()
    finally:
        os.umask(before)
    return result_of(output.getvalue())


def mode(path: Path) -> str:
    return f"{stat.S_IMODE(path.stat().st_mode):04o}"


@pytest.fixture
def files(tmp_path: Path) -> list[dict[str, Any]]:
    return [
        {"path": f"{tmp_path}/etc/example", "state": "directory", "mode": "0750"},
        {"path": f"{tmp_path}/etc/example/rules", "content": "rule\n"},
        {"path": f"{tmp_path}/etc/example/key", "content": "hidden\n", "mode": "0640"},
    ]


def test_host_module_creates_files_and_parent_directories_idempotently(files, tmp_path):
    first = run(files=files)
    assert (first["changed"], first["paths"]) == (True, [item["path"] for item in files])
    assert [
        mode(tmp_path / name)
        for name in ("etc", "etc/example", "etc/example/rules", "etc/example/key")
    ] == ["0750", "0750", "0644", "0640"]
    second = run(files=files)
    assert (second["changed"], second["paths"], second["diff"]) == (False, [], [])


def test_check_mode_reports_the_same_diff_as_a_real_run_and_writes_nothing(files, tmp_path):
    predicted = run(files=files, owner=NOBODY, group=NOBODY, check=True)
    assert not list(tmp_path.iterdir())
    done = run(files=files)
    assert [predicted[key] for key in ("changed", "paths", "diff")] == [
        done[key] for key in ("changed", "paths", "diff")
    ]


@pytest.mark.parametrize("key", ["owner", "group"])
def test_unknown_file_owner_or_group_fails_a_real_run_but_not_check_mode(files, key):
    run(files=files)
    predicted = run(files=files[1:2], check=True, **{key: NOBODY})
    assert predicted["paths"] == [files[1]["path"]] and predicted["diff"][0]["after"] == {
        key: NOBODY
    }
    assert run(files=files[1:2], **{key: NOBODY})["failed"]
    assert (
        run(
            files=files,
            check=True,
            **{key: str(os.getuid() if key == "owner" else os.getgid())},
        )["changed"]
        is False
    )


def test_only_files_with_changed_content_or_mode_are_reported(files, tmp_path):
    run(files=files)
    files[1]["content"], files[2]["mode"] = "other\n", "0600"
    found = run(files=files)
    assert found["paths"] == [files[1]["path"], files[2]["path"]]
    assert [(item["before"], item["after"]) for item in found["diff"]] == [
        ("rule\n", "other\n"),
        ({"mode": "0640"}, {"mode": "0600"}),
    ]
    assert mode(tmp_path / "etc/example/rules") == "0644"


def test_file_is_left_unchanged_when_its_validate_command_fails(files, tmp_path):
    run(files=files)
    refused = {"path": files[1]["path"], "content": "bad\n", "validate": "grep -q rule %s"}
    found = run(files=[refused, {"path": f"{tmp_path}/later", "content": ""}])
    assert found["failed"] and "grep -q rule" in found["msg"] and found["paths"] == []
    assert (tmp_path / "etc/example/rules").read_text() == "rule\n" and not (
        tmp_path / "later"
    ).exists()
    good = run(files=[{**refused, "content": "rule 2\n"}])
    assert good["changed"] and (tmp_path / "etc/example/rules").read_text() == "rule 2\n"


def test_failed_validation_shows_both_output_streams(tmp_path):
    """keepalived's message is on stdout, and its shell adds "Terminated" on stderr."""
    validate = "sh -c 'cat %s; expr 40 + 2 >&2; false'"
    found = run(files=[{"path": f"{tmp_path}/a", "content": "bad peer\n", "validate": validate}])
    assert found["msg"].endswith("validation: bad peer\n42")


def test_failed_validation_names_the_file_and_not_its_temporary_copy(tmp_path):
    validate = "sh -c 'echo %s:1: wrong; false'"
    found = run(files=[{"path": f"{tmp_path}/a", "content": "bad\n", "validate": validate}])
    assert found["msg"].endswith(f"validation: {tmp_path}/a:1: wrong")


def test_validate_command_gets_the_file_path_even_inside_a_quoted_shell_command(tmp_path):
    found = run(
        files=[
            {
                "path": f"{tmp_path}/a",
                "content": "x",
                "validate": "sh -c 'd=$(mktemp -d) && cp %s $d/a; rm -r $d'",
            }
        ],
    )
    assert found["changed"] and found.get("failed") is None


def test_state_absent_removes_files_and_directories(files, tmp_path):
    run(files=files)
    desired = [
        {"path": files[1]["path"], "state": "absent"},
        {"path": f"{tmp_path}/etc", "state": "absent"},
    ]
    assert (
        run(files=desired, check=True)["paths"] == [item["path"] for item in desired]
        and (tmp_path / "etc").exists()
    )
    assert run(files=desired)["changed"] and not (tmp_path / "etc").exists()
    assert run(files=desired)["changed"] is False


def test_directory_with_a_mounted_file_system_is_not_removed(files, tmp_path, monkeypatch):
    run(files=files)
    monkeypatch.setattr(host_files, "mounts", lambda: {f"{tmp_path}/etc/example": {}})
    for path in ("etc", "etc/example"):
        found = run(files=[{"path": f"{tmp_path}/{path}", "state": "absent"}])
        assert found["failed"] and "a file system is mounted at" in found["msg"]
    assert (tmp_path / "etc/example/key").exists()


def test_file_replaces_a_symlink_without_touching_its_target(tmp_path):
    (tmp_path / "target").write_text("new\n")
    (tmp_path / "link").symlink_to(tmp_path / "target")
    assert run(files=[{"path": f"{tmp_path}/link", "content": "new\n"}])["changed"]
    assert not (tmp_path / "link").is_symlink() and (tmp_path / "target").exists()


@pytest.mark.parametrize(("state", "there"), [("file", "directory"), ("directory", "file")])
def test_host_module_fails_instead_of_replacing_a_directory_with_a_file_or_vice_versa(
    tmp_path, state, there
):
    (tmp_path / "a").mkdir() if there == "directory" else (tmp_path / "a").write_text("")
    found = run(
        files=[
            {
                "path": f"{tmp_path}/a",
                "state": state,
                **({"content": ""} if state == "file" else {}),
            }
        ],
    )
    assert found["failed"] and f"{tmp_path}/a already exists and is" in found["msg"]


def test_file_contents_appear_in_the_diff_but_not_in_logs_or_other_results(files, monkeypatch):
    logged: list[str] = []
    monkeypatch.setattr(
        AnsibleModule, "log", lambda self, msg, **more: logged.append(f"{msg} {more}")
    )
    found = run(files=files)
    assert "hidden" not in "".join(logged)
    assert [item["after"] for item in found.pop("diff")][
        2
    ] == "hidden\n" and "hidden" not in json.dumps(found)


def unit(**more: str) -> dict[str, str]:
    return {"ActiveState": "active", "UnitFileState": "enabled", **more}


def test_systemctl_show_output_is_split_by_unit():
    said = "ActiveState=active\nUnitFileState=enabled\n\nActiveState=inactive\nUnitFileState=\n"
    assert units.show(lambda command: said, ["a.service", "b.timer"]) == [
        unit(),
        unit(ActiveState="inactive", UnitFileState=""),
    ]


@pytest.mark.parametrize(
    ("found", "enable", "start"),
    [
        (unit(), False, False),
        (unit(UnitFileState="static", ActiveState="activating"), False, False),
        (unit(UnitFileState="disabled"), True, False),
        (unit(ActiveState="failed"), False, True),
        (unit(UnitFileState="", ActiveState="inactive"), True, True),
        (unit(ActiveState="deactivating"), False, True),
        (unit(ActiveState="activating", SubState="auto-restart"), False, True),
    ],
)
def test_systemd_unit_is_enabled_and_started_only_if_it_is_not_already(found, enable, start):
    desired = [{"name": name, "state": "started"} for name in "ab"]
    due = units.due(desired, [found, unit()])
    assert due == {"enable": ["a"] * enable, "start": ["a"] * start, "stop": [], "disable": []}


@pytest.mark.parametrize(
    ("found", "stop", "disable"),
    [
        (unit(), True, True),
        (unit(UnitFileState="static"), True, False),
        (unit(UnitFileState="disabled", ActiveState="inactive"), False, False),
        (unit(UnitFileState="enabled", ActiveState="failed"), False, True),
        (unit(UnitFileState="", ActiveState="inactive"), False, False),
        (unit(UnitFileState="", ActiveState="active"), True, False),
        (unit(ActiveState="activating", SubState="auto-restart"), True, True),
    ],
    ids=["runs", "static", "stopped", "failed", "unknown", "without its file", "dying"],
)
def test_systemd_unit_is_stopped_and_disabled_only_if_it_is_not_already(found, stop, disable):
    due = units.due([{"name": "a", "state": "stopped"}], [found])
    assert due == {"enable": [], "start": [], "stop": ["a"] * stop, "disable": ["a"] * disable}


def test_socket_units_are_restarted_only_if_their_service_is_not_running():
    desired = [{"name": name, "state": "started"} for name in "ab"]
    triggers = {"TriggeredBy": "ports.socket daily.timer"}
    found = [unit(**triggers), unit(**triggers, ActiveState="failed")]
    assert units.sockets(desired, found[:1]) == []
    assert units.sockets(desired, found) == ["ports.socket"]


def test_service_needs_a_reload_if_a_config_file_is_missing_or_changed_since_loading(tmp_path):
    old, stamp, new, link = (tmp_path / name for name in ("old", "stamp", "new", "link"))
    for second, path in enumerate((old, stamp, new)):
        path.write_text("")
        os.utime(path, (second, second))
    link.symlink_to(new)

    def read(*paths: Path, mark: Path = stamp) -> list[dict[str, str]]:
        reads = [{"files": [str(path) for path in paths], "stamp": str(mark), "state": "reloaded"}]
        return units.stale([{"name": "a", "reads": reads}], [unit()])

    due = [{"unit": "a", "state": "reloaded"}]
    assert [read(old), read(stamp), read()] == [[], [], []]
    assert [
        read(old, new),
        read(link),
        read(tmp_path / "none"),
        read(old, mark=tmp_path / "none"),
    ] == [due] * 4


def started(second: float, restarts: int = 0, **more: str) -> dict[str, str]:
    return unit(
        ExecMainStartTimestampMonotonic=str(int(second * 1e6)), NRestarts=str(restarts), **more
    )


def test_service_needs_a_restart_if_a_config_file_is_newer_than_its_process(tmp_path):
    (tmp_path / "file").write_text("")
    desired = [
        {
            "name": "a",
            "reads": [{"files": [str(tmp_path / "file")], "stamp": None, "state": "restarted"}],
        }
    ]
    assert units.stale(desired, [started(time.monotonic() + 5)]) == []
    assert units.stale(desired, [started(time.monotonic() - 5)]) == [
        {"unit": "a", "state": "restarted"}
    ]


def test_service_needs_a_restart_after_its_system_user_joins_a_group(monkeypatch):
    desired = [{"name": "a", "reads": [{"files": [], "stamp": None, "state": "restarted"}]}]
    seen = [started(time.monotonic(), MainPID=str(os.getpid()))]
    # Simulate a systemd unit whose Group= differs from its user's primary group.
    user = SimpleNamespace(pw_name="a", pw_uid=1, pw_gid=os.getgid() + 1)
    monkeypatch.setattr(units.pwd, "getpwuid", lambda number: user)
    joined: list[int] = []
    monkeypatch.setattr(units.os, "getgrouplist", lambda name, group: [group, *joined])
    assert units.stale(desired, seen) == []
    joined.append(12345)
    assert units.stale(desired, seen) == [{"unit": "a", "state": "restarted"}]


DYING = {"ActiveState": "activating", "SubState": "auto-restart"}
AGAIN = {**DYING, "Result": "success"}


# In these test cases, started(N) is a service that started at second N of a mocked clock. The clock reads 100 during the test.
@pytest.mark.parametrize(
    ("seen", "ended"),
    [
        ([started(40)], False),
        ([started(40, 3)], False),
        ([unit()], False),
        ([started(99), started(98.5), started(97)], False),
        ([started(97, 1), started(91, 1), started(89, 1)], False),
        ([started(100), started(100, **DYING)], True),
        ([started(100, 7, **DYING)], True),
        ([started(100, 7), started(100, 8)], True),
        ([started(100), started(100, ActiveState="failed")], True),
        ([started(97, **AGAIN), started(89, 1)], False),
        ([started(97, **AGAIN), started(99, 1), started(99, 1, **AGAIN), started(99, 2)], True),
    ],
    ids=[
        "old",
        "restarted long ago",
        "a timer",
        "young",
        "restarted before",
        "dies",
        "died before",
        "died unseen",
        "gives up",
        "exits cleanly once",
        "keeps exiting",
    ],
)
def test_started_service_is_polled_until_it_is_stable_or_has_failed(monkeypatch, seen, ended):
    monkeypatch.setattr(
        units, "time", SimpleNamespace(monotonic=lambda: 100.0, sleep=lambda seconds: None)
    )
    shown = iter(seen)

    def run(command: list[str]) -> str:
        return "\n".join(f"{key}={value}" for key, value in next(shown).items())

    assert units.settle(run, ["a.service"]) == ([seen[-1]], ["a.service"] * ended)
    assert not list(shown)


@pytest.fixture
def systemd(tmp_path, monkeypatch):
    """A fake systemctl that records its commands for units, and does not know when it last reloaded."""
    log, here = tmp_path / "log", tmp_path / "bin"
    here.mkdir()
    (here / "systemctl").write_text(f"""#!/bin/sh
[ "$*" = show ] && exit
echo "$@" >> {log}
state() {{ grep -q "^$1" {log} && echo "$2" || echo "$3"; }}
case $1 in show)
  printf 'UnitFileState=%s\\n' "$(state enable enabled disabled)"
  printf 'ActiveState=%s\\n' "$(state start active inactive)";;
esac
""")
    (here / "systemctl").chmod(0o755)
    monkeypatch.setenv("PATH", f"{here}:{os.environ['PATH']}")
    return lambda: [line.split()[0] for line in log.read_text().splitlines()]


def test_host_module_enables_and_starts_a_systemd_unit_idempotently(systemd, tmp_path):
    desired = {
        "units": [{"name": "a.service", "reads": [{"files": [], "stamp": str(tmp_path / "bin")}]}]
    }
    predicted = run(**desired, check=True)
    assert systemd() == ["show"]
    done = run(**desired)
    assert predicted["changed"] and [predicted[key] for key in ("enabled", "started", "stale")] == [
        done[key] for key in ("enabled", "started", "stale")
    ]
    assert systemd()[1:] == ["daemon-reload", "show", "enable", "start", "show"]
    assert run(**desired)["changed"] is False and systemd()[6:] == [
        "daemon-reload",
        "show",
        "show",
    ]


def test_daemon_reload_is_needed_only_after_a_change_such_as_a_first_drop_in(tmp_path):
    (tmp_path / "a.service.d").mkdir()
    sources = [str(tmp_path), str(tmp_path / "absent")]
    time.sleep(1.1)
    shown = f"Version=252\nUnitsLoadTimestampMonotonic={int(time.monotonic() * 1e6)}\n"
    assert not units.needs_reload(lambda command: shown, sources)
    assert units.needs_reload(lambda command: "Version=249\n", sources)
    (tmp_path / "a.service.d" / "first.conf").touch()
    assert units.needs_reload(lambda command: shown, sources)


def test_host_module_does_not_poll_a_systemd_unit_after_stopping_it(systemd):
    run(units=[{"name": "a.service"}])
    done = run(units=[{"name": "a.service", "state": "stopped"}])
    assert done["changed"] and done["stopped"] == ["a.service"] and done["stale"] == []
    assert systemd()[5:] == ["show", "stop", "disable"]


def test_host_module_reports_that_a_service_needs_a_restart_but_does_not_restart_it(
    systemd, tmp_path
):
    desired = {
        "units": [{"name": "a.service", "reads": [{"files": [], "stamp": str(tmp_path / "none")}]}]
    }
    run(**desired)
    found = run(**desired)
    assert (
        found["changed"]
        and found["stale"] == [{"unit": "a.service", "state": "restarted"}]
        and systemd()[5:] == ["daemon-reload", "show", "show"]
    )


def test_crash_looping_service_fails_the_task_with_its_last_log_lines(systemd, tmp_path):
    (tmp_path / "bin/journalctl").write_text(
        '#!/bin/sh\n[ "$4" = --unit=a.service ] || exit; echo "Error: bad flag"\n'
        'for n in $(seq 200); do echo "  --flag$n  on error"; done; echo "open /key: permission denied"\n'
    )
    (tmp_path / "bin/journalctl").chmod(0o755)
    dying = (
        (tmp_path / "bin/systemctl")
        .read_text()
        .replace("esac", "esac\ncase $1 in show) echo SubState=auto-restart;; esac")
    )
    (tmp_path / "bin/systemctl").write_text(dying)
    found = run(units=[{"name": "a.service"}])
    assert (
        found["failed"]
        and found["msg"].startswith("systemd unit a.service does not stay running")
        and "permission denied" in found["msg"]
    )
    assert "Error: bad flag\n...\n  --flag190 " in found["msg"]


def test_host_module_fails_with_the_error_message_of_systemctl(tmp_path, monkeypatch):
    (tmp_path / "systemctl").write_text("#!/bin/sh\necho no bus >&2\nexit 1\n")
    (tmp_path / "systemctl").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    found = run(units=[{"name": "a.service"}])
    assert found["failed"] and "no bus" in found["msg"]


def test_half_configured_or_removed_packages_do_not_count_as_installed():
    assert packages.installed(
        "nginx installed\nlibc6:amd64 installed\nold config-files\nhalf half-configured\n"
        "package silly is not installed\n"
    ) == {"nginx", "libc6"}


@pytest.mark.parametrize(
    ("query", "said"), [("dpkg-query", "nginx installed"), ("rpm", "nginx installed")]
)
@pytest.mark.parametrize("check", [False, True])
def test_missing_packages_are_detected_with_dpkg_and_rpm(tmp_path, monkeypatch, query, said, check):
    (tmp_path / query).write_text(f"#!/bin/sh\necho '{said}'\nexit 1\n")
    (tmp_path / query).chmod(0o755)
    monkeypatch.setattr(packages.shutil, "which", lambda name: name if name == query else None)
    monkeypatch.setenv("PATH", f"{tmp_path}:/usr/bin:/bin")
    assert run(name=["nginx"], check=check)["missing"] == []
    found = run(name=["nginx", "iproute2"], check=check)
    assert (found["changed"], found["missing"]) == (True, ["iproute2"])


@pytest.mark.parametrize(
    ("files", "days", "gets"),
    [
        ([], 0, True),
        (["partial", "lock", "deb.example.com_dists_stable_InRelease"], 0, True),
        (["deb.example.com_dists_stable_main_binary-amd64_Packages.lz4"], 0, False),
        (["deb.example.com_dists_stable_main_binary-amd64_Packages"], 2, True),
        (None, 0, False),
    ],
)
def test_apt_cache_is_updated_if_its_lists_are_missing_or_old(
    tmp_path, monkeypatch, files, days, gets
):
    lists = tmp_path / "lists"
    if files is not None:
        lists.mkdir()
        for name in files:
            (lists / name).touch()
        then = time.time() - days * 86400
        os.utime(lists, (then, then))
    monkeypatch.setattr(packages, "LISTS", lists)
    monkeypatch.setattr(packages, "UPDATED", tmp_path / "stamp")
    assert run(name=["no-such-package"])["apt"] == (
        {"lock_timeout": 600, "update_cache": True, "cache_valid_time": 0}
        if gets
        else {"lock_timeout": 600}
        if files
        else {}
    )


@pytest.mark.parametrize(
    ("missing", "check", "asked"),
    [([], False, 0), ([], True, 0), (["nginx"], False, 1), (["nginx"], True, 0)],
)
def test_package_module_runs_only_for_missing_packages_and_not_in_check_mode(
    monkeypatch, missing, check, asked
):
    calls: list[tuple[str, dict[str, Any]]] = []
    copies: list[SimpleNamespace] = []

    def get(name: str, task: SimpleNamespace, **more: Any) -> SimpleNamespace:
        calls.append((name, task.args))
        return SimpleNamespace(
            run=lambda task_vars: {"changed": False, "msg": "it was there under another name"}
        )

    def execute(task_vars: Any, module_args: Any) -> dict[str, Any]:
        if "packages" not in module_args:
            # This is the action plugin's second call of the module, after it has installed the packages. The option `packages` must be gone.
            assert module_args == {"files": []} and calls
            return {"changed": False, "missing": [], "diff": []}
        return {"changed": bool(missing), "missing": missing, "apt": {"a": 1}, "diff": []}

    arguments = {"packages": ["nginx"], "files": []}
    own = {"http_proxy": "own"}
    told = {"args": arguments, "check_mode": check, "environment": [own]}
    task = SimpleNamespace(**told, copy=lambda: copies.append(SimpleNamespace()) or copies[-1])
    templar = SimpleNamespace(template=lambda value: value)
    plugin = action.ActionModule(task, None, None, None, templar, None)
    plugin._shared_loader_obj = SimpleNamespace(action_loader=SimpleNamespace(get=get))
    monkeypatch.setattr(action.ActionBase, "run", lambda self, tmp, task_vars: {})
    monkeypatch.setattr(plugin, "_execute_module", execute)
    ours = {"http_proxy": "ours"}
    result = plugin.run(task_vars={"__minio_proxy": ours})
    # The package task's environment lists the collection's HTTP proxy first and the user's own `environment` last, so the user's wins.
    assert [copy.environment for copy in copies] == [[ours, own]] * asked
    wanted = {"name": ["nginx"], "state": "present", "a": 1}
    assert calls == [("ansible.builtin.package", wanted)] * asked
    # In check mode, missing packages count as a change. A real run takes `changed` from the package
    # module, whose mock always returns False.
    assert result["changed"] is (bool(missing) and check)


def test_secret_file_content_is_written_to_disk_but_not_to_the_module_result(tmp_path):
    item = {"path": f"{tmp_path}/key", "secret": "a long password", "mode": "0600"}
    first = run(files=[item])
    assert (tmp_path / "key").read_text() == "a long password" and mode(tmp_path / "key") == "0600"
    assert first["paths"] == [item["path"]] and "long password" not in json.dumps(first)
    assert run(files=[item])["changed"] is False
    assert "long password" not in json.dumps(run(files=[{**item, "state": "link"}]))


def test_symlink_replaces_a_file_but_not_a_directory(tmp_path):
    (tmp_path / "program").write_text("somebody else's")
    desired = [{"path": f"{tmp_path}/program", "state": "link", "target": "2/program"}]
    assert run(files=desired, check=True)["changed"] and not (tmp_path / "program").is_symlink()
    assert run(files=desired)["changed"] and os.readlink(tmp_path / "program") == "2/program"
    assert run(files=desired)["changed"] is False
    (tmp_path / "folder").mkdir()
    assert "is a directory" in run(files=[{**desired[0], "path": f"{tmp_path}/folder"}])["msg"]


@pytest.mark.parametrize("end", ["\n", ""], ids=["", "without a last newline"])
def test_managed_text_block_is_edited_without_touching_other_lines_of_the_file(tmp_path, end):
    (tmp_path / "hosts").write_text(f"127.0.0.1 localhost{end}")
    item = {"path": f"{tmp_path}/hosts", "state": "block", "marker": "nodes of a"}
    for lines in ("192.0.2.1 a\n", "192.0.2.2 b\n192.0.2.3 c\n"):
        assert run(files=[{**item, "content": lines}])["changed"]
        text = f"127.0.0.1 localhost\n# BEGIN nodes of a\n{lines}# END nodes of a\n"
        assert (tmp_path / "hosts").read_text() == text
        assert run(files=[{**item, "content": lines}])["changed"] is False
    assert run(files=[{**item, "content": ""}])["changed"]
    assert (tmp_path / "hosts").read_text() == "127.0.0.1 localhost\n"
    assert run(files=[{**item, "content": ""}])["changed"] is False


@pytest.mark.parametrize(
    "saved",
    [
        "# BEGIN a\r\n192.0.2.1 a\r\n# END a\r\n",
        "# BEGIN a \n192.0.2.1 a\n# END a",
        # A file in which the END marker of the first managed block was deleted by hand. The user's line after that BEGIN marker must survive.
        "# BEGIN a\n192.0.2.9 own\n# BEGIN a\n192.0.2.1 a\n# END a\n",
    ],
    ids=["Windows", "without a last newline", "half a block before it"],
)
def test_managed_text_block_is_still_updated_after_the_file_was_edited_by_hand(tmp_path, saved):
    (tmp_path / "hosts").write_bytes(saved.encode())
    item = {"path": f"{tmp_path}/hosts", "state": "block", "marker": "a", "content": "192.0.2.2 b"}
    assert run(files=[item])["changed"] and run(files=[item])["changed"] is False
    text = (tmp_path / "hosts").read_text()
    assert text.endswith("# BEGIN a\n192.0.2.2 b\n# END a\n") and "192.0.2.1" not in text
    assert ("own" in text) == ("own" in saved)


def test_new_keys_are_merged_into_an_existing_json_file_idempotently(tmp_path):
    path = tmp_path / "config.json"
    path.write_text('{"version":"10","aliases":{"old":{"url":"a"}}}')
    item = {"path": str(path), "state": "json", "mode": "0600"}
    add = [{**item, "secret": json.dumps({"aliases": {"new": {"url": "b"}}})}]
    assert run(files=add)["changed"] and run(files=add)["changed"] is False
    assert json.loads(path.read_text())["aliases"] == {"old": {"url": "a"}, "new": {"url": "b"}}
    path.write_text(json.dumps(json.loads(path.read_text())))
    assert run(files=add)["changed"] is False
    assert run(files=[{**item, "content": '{"aliases": {"new": null}}'}])["changed"]
    assert json.loads(path.read_text())["aliases"] == {"old": {"url": "a"}}
    gone = {**item, "path": f"{tmp_path}/none", "content": '{"aliases": {"new": null}}'}
    assert run(files=[gone])["changed"] is False and not (tmp_path / "none").exists()
    path.write_text("no JSON")
    assert "is not valid JSON" in run(files=add)["msg"]


def test_only_missing_system_users_and_group_memberships_are_created(monkeypatch):
    groups = {"root": (0, []), "tls": (5, ["there"]), "own": (6, [])}
    find = {
        name: SimpleNamespace(gr_gid=number, gr_mem=members)
        for name, (number, members) in groups.items()
    }
    monkeypatch.setattr(accounts.grp, "getgrnam", find.__getitem__)
    monkeypatch.setattr(accounts.pwd, "getpwnam", {"there": SimpleNamespace(pw_gid=6)}.__getitem__)
    there = {"name": "there", "group": None, "groups": ["tls", "own"], "home": None}
    assert accounts.commands(["tls"], [there]) == {}
    assert accounts.commands([], [{**there, "groups": ["tls", "root"]}]) == {
        "user there in root": ["usermod", "--append", "--groups", "root", "there"]
    }
    made = accounts.commands(
        ["tls"], [{"name": "new", "group": "fresh", "groups": ["tls"], "home": "/srv"}]
    )
    assert list(made) == ["group fresh", "user new"]
    assert made["user new"][-5:] == "--home-dir /srv --groups tls new".split()


def test_etc_hosts_entries_are_also_written_to_the_cloud_init_hosts_template(tmp_path, monkeypatch):
    template = tmp_path / "hosts.debian.tmpl"
    template.write_text("127.0.1.1 {{hostname}}\n")
    (tmp_path / "hosts").write_text(f"# make changes to the master file in {template}\n")
    monkeypatch.setattr(host_files, "HOSTS", str(tmp_path / "hosts"))
    monkeypatch.setattr(host_files, "HOSTS_TEMPLATE", re.compile(re.escape(str(template))))
    item = {"path": f"{tmp_path}/hosts", "state": "block", "marker": "a", "content": "192.0.2.1 a"}
    assert run(files=[item])["changed"] and run(files=[item])["changed"] is False
    for path in (template, tmp_path / "hosts"):
        assert path.read_text().endswith("# BEGIN a\n192.0.2.1 a\n# END a\n")
    assert run(files=[{**item, "content": ""}])["changed"] and "BEGIN" not in template.read_text()


def test_host_module_rejects_a_relative_file_path():
    found = run(files=[{"path": "etc/example", "state": "directory"}])
    assert found["failed"] and found["msg"] == "etc/example is not an absolute path"
