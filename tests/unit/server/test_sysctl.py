"""Tests that the original value of a sysctl is recorded when it is changed, and restored when the setting is removed."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.oracle1.minio.plugins.module_utils._converge import sysctl


def settings(tmp_path: Path) -> tuple[str, str]:
    plain, choice = tmp_path / "swappiness", tmp_path / "enabled"
    plain.write_text("60\n")
    choice.write_text("always [madvise] never\n")
    return str(plain), str(choice)


def test_sysctl_setting_returns_to_its_original_value_when_removed(tmp_path: Path) -> None:
    plain, choice = settings(tmp_path)
    text, due, unknown, refused = sysctl.plan(
        {plain: "1", choice: "madvise", "/absent/key": "1"}, ""
    )
    assert (due, unknown, refused) == ({plain: "1"}, ["/absent/key"], [])
    assert sysctl.apply(plain, "1") == ""
    assert sysctl.plan({plain: "1", choice: "madvise", "/absent/key": "1"}, text) == (
        text,
        {},
        ["/absent/key"],
        [],
    )
    assert sysctl.plan({}, text) == ("", {plain: "60"}, [], [])


def test_removing_one_sysctl_setting_resets_only_that_setting(tmp_path: Path) -> None:
    plain, choice = settings(tmp_path)
    text = sysctl.plan({plain: "1", choice: "never"}, "")[0]
    sysctl.apply(plain, "1")
    content, due, _unknown, _refused = sysctl.plan({choice: "never"}, text)
    assert due == {plain: "60", choice: "never"}
    assert plain not in content and sysctl.remembered(content) == {choice: "madvise"}


def test_original_sysctl_value_is_remembered_across_later_changes(tmp_path: Path) -> None:
    plain, _choice = settings(tmp_path)
    text = sysctl.plan({plain: "1"}, "")[0]
    sysctl.apply(plain, "1")
    assert sysctl.remembered(sysctl.plan({plain: "2"}, text)[0]) == {plain: "60"}


def test_kernel_settings_are_written_in_sysctl_d_or_tmpfiles_d_format() -> None:
    assert sysctl.render({"vm.swappiness": "1"}, {"vm.swappiness": "60"}).splitlines()[1:] == [
        "# was vm.swappiness = 60",
        "vm.swappiness = 1",
    ]
    assert sysctl.render({"/sys/a": "b"}, {}).splitlines()[1:] == ["w- /sys/a - - - - b"]
    assert sysctl.path_of("net.ipv4.tcp_mtu_probing") == "/proc/sys/net/ipv4/tcp_mtu_probing"
