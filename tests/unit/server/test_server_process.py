"""Detecting whether the running server needs a restart, and why."""

from __future__ import annotations

import contextlib
import io
import json
import os
from pathlib import Path

import pytest
from ansible.module_utils.testing import patch_module_args

from ansible_collections.oracle1.minio.plugins.module_utils._node import process
from ansible_collections.oracle1.minio.plugins.modules import server_restart

LIVE = {
    "MINIO_SITE_NAME": "a",
    "MINIO_OPTS": "-x",
    "HOME": "/",
    "INVOCATION_ID": "1",
    process.REVISION: "r1",
}

REASONS = [
    ({}, {}, []),
    ({}, {"same_binary": False}, ["binary"]),
    ({}, {"revision": "r2"}, ["unit"]),
    ({}, {"needs_reload": True}, ["unit"]),
    ({}, {"revision": None}, []),
    ({"MINIO_SITE_NAME": "b"}, {}, ["environment:MINIO_SITE_NAME"]),
    ({"MINIO_NEW": "b"}, {}, ["environment:MINIO_NEW"]),
    ({"ORACLE1_CONFIG_REVISION": "x"}, {}, ["environment:ORACLE1_CONFIG_REVISION"]),
    ({"MINIO_SITE_NAME": None}, {}, ["environment:MINIO_SITE_NAME"]),
    ({"HOME": None}, {}, []),
    (
        {"MINIO_SITE_NAME": "b"},
        {"same_binary": False, "revision": "r2"},
        ["binary", "unit", "environment:MINIO_SITE_NAME"],
    ),
]

SHOW = """\
LoadState=loaded
ActiveState=activating
SubState=start
MainPID=42
NRestarts=3
NeedDaemonReload=yes
FragmentPath=/etc/systemd/system/minio.service
Environment=ORACLE1_UNIT_REVISION=abc "OTHER=two words"
EnvironmentFiles=/etc/default/minio (ignore_errors=no)
EnvironmentFiles=/etc/default/more (ignore_errors=yes)
UnitFileState=enabled
Result=success
InvocationID=0123
Job=17
AssertResult=yes
"""


@pytest.mark.parametrize(("wanted", "other", "expected"), REASONS)
def test_changed_binary_unit_or_environment_requires_a_restart(
    wanted: dict[str, str | None], other: dict[str, object], expected: list[str]
) -> None:
    every = {
        name: value
        for name, value in {**LIVE, **wanted}.items()
        if value is not None and name != "INVOCATION_ID"
    }
    arguments = {"same_binary": True, "revision": "r1", "needs_reload": False, **other}
    assert process.reasons(LIVE, every, **arguments) == expected  # type: ignore[arg-type]


def test_restart_reason_names_the_changed_environment_variable_but_not_its_value() -> None:
    found = process.reasons(
        {"MINIO_ROOT_PASSWORD": "old-word"}, {"MINIO_ROOT_PASSWORD": "new-word"}, True, None, False
    )
    assert found == ["environment:MINIO_ROOT_PASSWORD"]


def test_systemctl_show_output_is_parsed_into_unit_state_and_environment() -> None:
    unit = process.parse_show("minio.service", SHOW)
    assert (unit.active, unit.pid, unit.restarts, unit.needs_reload, unit.enabled, unit.job) == (
        "activating",
        42,
        3,
        True,
        True,
        True,
    )
    assert unit.environment == {"ORACLE1_UNIT_REVISION": "abc", "OTHER": "two words"}
    assert unit.environment_files == ["/etc/default/minio", "/etc/default/more"]
    assert unit.running and not unit.assertion_failed


def test_missing_systemd_unit_is_reported_as_not_running() -> None:
    unit = process.parse_show(
        "minio.service", "LoadState=not-found\nActiveState=inactive\nMainPID=0\nEnvironment=\n"
    )
    assert not unit.running and not unit.enabled and unit.environment_files == []


def test_systemd_unit_waiting_for_an_automatic_restart_is_reported_as_not_running() -> None:
    assert not process.parse_show("minio.service", SHOW.replace("MainPID=42", "MainPID=0")).running


def test_later_environment_file_overrides_earlier_files_and_systemd_unit_variables(
    tmp_path: Path,
) -> None:
    first, second = tmp_path / "first", tmp_path / "second"
    first.write_text("MINIO_A=1\nMINIO_B=1\n")
    second.write_text("MINIO_B=2\n")
    unit = process.Unit(
        "minio.service",
        environment={"MINIO_A": "0", "MINIO_C": "3"},
        environment_files=[str(first), str(second)],
    )
    assert process.wanted_environment(unit, str(first)) == {
        "MINIO_A": "1",
        "MINIO_B": "2",
        "MINIO_C": "3",
    }


def test_environment_files_of_a_unit_not_installed_by_this_collection_are_ignored(
    tmp_path: Path,
) -> None:
    """When an existing cluster is taken over, its restart must be planned from this collection's environment file.

    Otherwise a change of root credentials would go unnoticed, and a rolling restart would lose quorum.
    """
    theirs, ours = tmp_path / "theirs", tmp_path / "ours"
    theirs.write_text("MINIO_ROOT_USER=old\n")
    ours.write_text("MINIO_ROOT_USER=new\n")
    unit = process.Unit("minio.service", environment_files=[str(theirs)])
    assert process.wanted_environment(unit, str(ours)) == {"MINIO_ROOT_USER": "new"}


def test_check_mode_lists_changed_environment_variables_without_writing_the_env_file(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """Without the changed variables' names, check mode would plan a rolling restart for a new root password, which needs all nodes to restart at once."""
    file = tmp_path / "minio"
    file.write_text("MINIO_ROOT_PASSWORD=old-word\nMINIO_SITE_NAME=a\n")
    unit = process.Unit(
        "minio.service", active="active", pid=os.getpid(), environment_files=[str(file)]
    )
    monkeypatch.setattr(process, "show", lambda _name: unit)
    monkeypatch.setattr(
        process,
        "read_environ",
        lambda _pid: {"MINIO_ROOT_PASSWORD": "old-word", "MINIO_SITE_NAME": "a"},
    )
    binary = os.readlink("/proc/self/exe")
    assert process.observe("minio.service", str(file), binary)["reasons"] == []
    found = process.observe(
        "minio.service",
        str(file),
        binary,
        ["unit"],
        "MINIO_ROOT_PASSWORD=new-word\nMINIO_SITE_NAME=a\n",
    )
    assert found["reasons"] == [
        "environment:MINIO_ROOT_PASSWORD",
        "unit",
    ] and "new-word" not in str(found)


def test_environment_and_executable_of_a_running_process_are_read_from_proc() -> None:
    assert (process.read_environ(os.getpid()) or {}).get("PATH") is not None
    assert process.same_executable(os.getpid(), os.readlink("/proc/self/exe"))
    assert not process.same_executable(os.getpid(), "/bin/sh")


def test_systemd_unit_revision_is_read_from_the_unit_file_on_disk(tmp_path: Path) -> None:
    fragment = tmp_path / "minio.service"
    fragment.write_text("[Service]\nEnvironment=ORACLE1_UNIT_REVISION=abc123\n")
    assert (
        process.revision_on_disk(process.Unit("minio.service", fragment=str(fragment))) == "abc123"
    )
    fragment.write_text("[Service]\nExecStart=/bin/true\n")
    assert process.revision_on_disk(process.Unit("minio.service", fragment=str(fragment))) is None


def test_installed_release_name_is_read_from_the_target_of_the_minio_symlink(
    tmp_path: Path,
) -> None:
    binary = tmp_path / "RELEASE.X" / "minio"
    binary.parent.mkdir()
    binary.write_text("")
    (tmp_path / "minio").symlink_to(binary)
    assert process.release_of(str(tmp_path / "minio")) == "RELEASE.X"
    assert process.release_of(str(tmp_path / "absent")) is None


@pytest.mark.parametrize(
    ("path", "expected"),
    [("/opt/minio/new/minio", True), ("/opt/minio/old/minio", False), ("/usr/bin/qemu", True)],
)
def test_minio_binary_running_under_qemu_is_identified_from_the_process_memory_map(
    path: str, expected: bool
) -> None:
    maps = (
        "00400000-05a7f000 r-xp 00000000 00:4a 1311 /opt/minio/new/minio\n"
        "05b7f000-05c7f000 r--p 00000000 00:4a 1310 /opt/minio/old/minio (deleted)\n"
        "7f0000000000-7f0000001000 rw-p 00000000 00:00 0 \n"
        "7f0000001000-7f0000002000 r-xp 00000000 00:4a 77 /usr/bin/qemu\n"
    )
    assert process.mapped(maps, path) == expected


# `shown` is the number of systemctl calls that succeed: with 0 the first query fails, with 1 the
# start of the server fails.
@pytest.mark.parametrize("shown", [0, 1])
def test_systemctl_failure_is_reported_as_a_module_error(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, shown: int
) -> None:
    (tmp_path / "systemctl").write_text(
        "#!/bin/sh\n"
        f"echo >> {tmp_path}/calls\n"
        f"[ $(wc -l < {tmp_path}/calls) -le {shown} ] && exit 0\n"
        "echo 'Failed to connect to bus: No such file or directory' >&2\nexit 1\n"
    )
    (tmp_path / "systemctl").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    output = io.StringIO()
    with (
        patch_module_args(
            {
                "endpoint": "http://127.0.0.1:9",
                "_ansible_remote_tmp": str(tmp_path),
                "_ansible_keep_remote_files": False,
            }
        ),
        contextlib.redirect_stdout(output),
        pytest.raises(SystemExit),
    ):
        server_restart.main()
    said = json.loads(output.getvalue())
    assert said["failed"] and "Failed to connect to bus" in said["msg"]
