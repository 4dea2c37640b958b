# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A drive's line in /etc/fstab: what site.yml writes, what it refuses, and what verify.yml finds."""

from __future__ import annotations

import subprocess
from unittest.mock import Mock

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._facts import boot
from ansible_collections.oracle1.minio.plugins.module_utils._operations import verify_services
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import fstab
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology.drive_plan import plan_drives

PATH = "/mnt/a"
OURS = "nofail,x-systemd.device-timeout=10s"
LABEL, PATH_ONLY, DEVICE = {"label": "A"}, {}, {"device": "/dev/data/a"}
# The sources that stand for the drive.
NAMES = ("LABEL=A", "UUID=1234", "/dev/mapper/data-a", "/dev/sdb")


def drive(text, fstype="ext4", mounted=True, shown=(), **state):
    found = boot.lines(PATH, text)
    source = found[0]["source"] if found else ""
    is_device = source.startswith(("/dev/", "UUID=", "LABEL="))
    mount = {"source": "/dev/sdb", "fstype": fstype, "options": ["rw"], "fs_options": [*shown]}
    return {
        "path": PATH,
        "mounted": mounted,
        "mount": mount if mounted else None,
        "format_error": "",
        "device": {"signature": fstype, "fstype": fstype, "uuid": "1234", "mounted_at": []},
        "boot": {
            "lines": found,
            "names_drive": source in NAMES if is_device else None,
            "uuid": "1234",
            "by_uuid": True,
            "other_mounter": False,
            **state,
        },
    }


def plan(entry, found):
    result = plan_drives([{"path": PATH, **entry}], [found])
    return result["drives"][0], result["problems"]


@pytest.mark.parametrize(
    ("entry", "before", "facts", "after"),
    [
        # The user's own line.
        (
            LABEL,
            "LABEL=A /mnt/a ext4 discard,_netdev 0 2",
            {},
            f"LABEL=A /mnt/a ext4 discard,_netdev,{OURS} 0 2",
        ),
        (LABEL, "UUID=1234 /mnt/a/ auto rw # ours", {}, f"UUID=1234 /mnt/a/ auto rw,{OURS} 0 0"),
        (
            DEVICE,
            "/dev/mapper/data-a /mnt/a ext4 nofail 1 2",
            {},
            f"/dev/mapper/data-a /mnt/a ext4 {OURS} 1 2",
        ),
        (
            PATH_ONLY,
            "LABEL=A /mnt/a ext4 x-systemd.device-timeout=5m",
            {},
            "LABEL=A /mnt/a ext4 x-systemd.device-timeout=5m,nofail 0 0",
        ),
        (PATH_ONLY, "/srv/a /mnt/a none bind 0 0", {}, "/srv/a /mnt/a none bind,nofail 0 0"),
        # After the loss of a drive, the kernel's names shift.
        (
            PATH_ONLY,
            "/dev/sdb /mnt/a ext4 commit=15 0 2",
            {},
            f"UUID=1234 /mnt/a ext4 commit=15,{OURS} 0 2",
        ),
        # A clone of another drive has no UUID of its own.
        (
            PATH_ONLY,
            "/dev/sdb /mnt/a ext4 rw",
            {"by_uuid": False},
            f"/dev/sdb /mnt/a ext4 rw,{OURS} 0 0",
        ),
        # What earlier releases wrote for ext4, before and after the boot that failed to mount it.
        (
            LABEL,
            "LABEL=A /mnt/a xfs defaults,noatime,nofail 0 0",
            {},
            f"LABEL=A /mnt/a ext4 defaults,noatime,{OURS} 0 0",
        ),
        (
            LABEL,
            "LABEL=A /mnt/a xfs defaults,noatime,nofail 0 0",
            {"mounted": False},
            f"LABEL=A /mnt/a ext4 defaults,noatime,{OURS} 0 0",
        ),
        # A replaced drive.
        (
            DEVICE,
            "UUID=old /mnt/a ext4 _netdev,commit=15",
            {"mounted": False},
            f"UUID=1234 /mnt/a ext4 _netdev,commit=15,{OURS} 0 0",
        ),
        (
            DEVICE,
            "UUID=old /mnt/a ext4 _netdev,commit=15",
            {"mounted": False, "fstype": "xfs"},
            f"UUID=1234 /mnt/a xfs _netdev,{OURS} 0 0",
        ),
        # Mounted by hand.
        (
            PATH_ONLY,
            "# UUID=1234 /mnt/a xfs ro",
            {"fstype": "xfs", "shown": ["attr2", "prjquota"]},
            f"UUID=1234 /mnt/a xfs defaults,noatime,prjquota,{OURS} 0 0",
        ),
    ],
)
def test_line_keeps_what_the_user_wrote_and_survives_a_boot(
    monkeypatch, entry, before, facts, after
):
    monkeypatch.setattr(boot, "trial", lambda _line: "")
    planned, problems = plan(entry, drive(before, **facts))
    assert (problems, planned["due"]) == ([], True)
    assert " ".join(planned["line"][field] for field in boot.FIELDS) == after
    written = drive(after, **{**facts, "mounted": True})
    assert not plan(entry, written)[0]["due"]
    assert boot.fault(written) == ""


def test_drive_that_something_else_mounts_gets_no_line():
    found = drive("", other_mounter=True)
    planned, problems = plan(PATH_ONLY, found)
    assert (planned["line"], planned["due"], problems, boot.fault(found)) == ({}, False, [], "")


@pytest.mark.parametrize(
    ("entry", "text", "state", "words"),
    [
        (LABEL, "LABEL=A /mnt/a ext4 rw\nLABEL=B /mnt/a xfs rw", {}, "2 lines"),
        (LABEL, "LABEL=A /mnt/a ext4", {}, "lacks the type or the options"),
        (PATH_ONLY, "UUID=other /mnt/a ext4 rw", {}, "/etc/fstab names UUID=other"),
        (PATH_ONLY, "", {"by_uuid": False}, "nothing would mount it"),
    ],
)
def test_line_that_needs_a_guess_is_refused(entry, text, state, words):
    planned, (problem,) = plan(entry, drive(text, **state))
    assert words in problem and planned["line"] == {}


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("", "has no line for it"),
        ("LABEL=A /mnt/a xfs defaults,noatime,nofail 0 0", "says xfs, but the drive has ext4"),
        ("UUID=other /mnt/a ext4 rw", "names UUID=other, but the drive is /dev/sdb"),
        ("LABEL=A /mnt/a ext4 rw\nLABEL=A /mnt/a ext4 rw", "2 lines"),
    ],
)
def test_verification_fails_for_a_drive_that_would_not_mount(text, words):
    probes = {"minio1": {"boot_faults": {PATH: boot.fault(drive(text))}}, "minio2": None}
    (check,) = verify_services.check_boot(probes)
    assert not check["ok"] and f"minio1:{PATH}" in check["detail"] and words in check["detail"]


@pytest.mark.parametrize(
    ("outcome", "words"),
    [
        (Mock(returncode=0, stderr=""), ""),
        (Mock(returncode=32, stderr="mount: /tmp: bad option.\n"), "rejects the options rw"),
        (Mock(returncode=1, stderr="unshare: not permitted"), "cannot start (unshare: not"),
        (FileNotFoundError("unshare"), "cannot start"),
        (subprocess.TimeoutExpired("mount", 30), "hangs"),
    ],
)
def test_only_a_trial_mount_that_succeeds_passes(monkeypatch, outcome, words):
    monkeypatch.setattr(boot.subprocess, "run", Mock(side_effect=[outcome]))
    fault = boot.trial({"source": "LABEL=A", "type": "ext4", "options": "rw"})
    assert words in fault and bool(fault) == bool(words)


def test_failed_drive_is_not_blamed_on_fstab():
    found = {**drive("UUID=other /mnt/a ext4 rw", uuid=""), "format_error": "Input/output error"}
    assert (boot.fault(found), fstab.problem(found, is_named=False)) == ("", "")


def test_failed_drive_that_was_mounted_by_hand_gets_no_line():
    found = {**drive("", uuid="", by_uuid=False), "format_error": "Input/output error"}
    planned, problems = plan(PATH_ONLY, found)
    assert (planned["line"], planned["due"], problems) == ({}, False, [])


def test_label_with_a_space_is_recognised():
    assert boot.names("LABEL=my data", "/dev/null", {"uuid": "1234", "label": r"my\ data"})


def test_parser_decodes_escapes():
    (line,) = boot.lines("/mnt/my drive", "short\nLABEL=A\\040B /mnt/my\\040drive xfs rw\n")
    assert line == {"source": "LABEL=A B", "point": "/mnt/my drive", "type": "xfs", "options": "rw"}


@pytest.mark.parametrize(
    ("source", "named"),
    [
        ("/dev/null", True),
        ("/dev/zero", False),
        ("/dev/gone", False),
        ('UUID="1234"', True),
        ("LABEL=B", False),
        ("PARTUUID=9", False),
        ("tank/a", None),
    ],
)
def test_source_is_compared_with_the_drive(source, named):
    assert boot.names(source, "/dev/null", {"uuid": "1234", "label": "A"}) is named
