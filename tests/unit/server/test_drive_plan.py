"""Planning how to format and mount drives, and which drives a starting server may use."""

from __future__ import annotations

import importlib.util
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._topology.drive_plan import (
    mount_unit,
    new_drives,
    plan_drives,
)

PROGRAM = Path(__file__).resolve().parents[3] / "roles/minio_server/files/minio_drives.py"
PATH = "/mnt/d1"


def seen(mounted: bool = False, **device: Any) -> dict[str, Any]:
    """Return the facts of one drive, as the module host_facts reports them. By default its device has no file system."""
    blank = {"exists": True, "signature": "", "uuid": "", "mounted_at": [PATH] if mounted else []}
    mount = {"source": "/dev/sdb", "fstype": "xfs", "options": [], "fs_options": []}
    return {
        "path": PATH,
        "mounted": mounted,
        "mount": mount if mounted else None,
        "device": {**blank, "fstype": device.get("signature"), **device},
        "boot": {
            "lines": [],
            "names_drive": None,
            "uuid": "1234",
            "by_uuid": True,
            "other_mounter": False,
        },
        "format_json": None,
        "format_error": "",
    }


BLANK = seen()
XFS = seen(signature="xfs", uuid="1234")

ACCEPTED = [
    (
        {"path": PATH},
        seen(mounted=True),
        {"src": "", "mounted": True, "mount": False, "make": False},
    ),
    (
        {"path": PATH, "uuid": "1234"},
        XFS,
        {"src": "UUID=1234", "mounted": False, "mount": True, "make": False},
    ),
    (
        {"path": PATH, "label": "d1"},
        XFS,
        {"src": "LABEL=d1", "mounted": False, "mount": True, "make": False},
    ),
    (
        {"path": PATH + "/", "device": "/dev/sdb"},
        XFS,
        {"src": "UUID=1234", "mounted": False, "mount": True, "make": False},
    ),
    (
        {"path": PATH, "device": "/dev/sdb", "format": True},
        seen(mounted=True, signature="xfs", uuid="1234"),
        {"src": "UUID=1234", "mounted": True, "mount": True, "make": False},
    ),
    (
        {"path": PATH, "device": "/dev/sdb", "format": True},
        BLANK,
        {"src": "", "mounted": False, "mount": True, "make": True},
    ),
    # After a reboot, the name /dev/sdb belongs to a different drive.
    (
        {"path": PATH, "device": "/dev/sdb", "format": True},
        {
            **seen(mounted=True, signature="xfs", uuid="5678", mounted_at=["/mnt/minio/drive2"]),
            "mount": {**seen(mounted=True)["mount"], "uuid": "1234"},
        },
        {"src": "UUID=1234", "mounted": True, "mount": True, "make": False},
    ),
]

REFUSED = [
    ({"path": PATH}, BLANK, "not a mount point"),
    ({"path": PATH, "uuid": "1", "label": "2"}, BLANK, "has uuid and label"),
    ({"path": PATH, "uuid": "1", "format": True}, BLANK, "format: true without a device"),
    ({"path": PATH, "device": "/dev/sdb"}, BLANK, "set format: true"),
    (
        {"path": PATH, "device": "/dev/sdb", "format": True},
        seen(signature="ext4"),
        "holds ext4",
    ),
    (
        {"path": PATH, "device": "/dev/sdb", "format": True},
        seen(signature="gpt", fstype=""),
        "holds gpt",
    ),
    ({"path": PATH, "device": "/dev/sdb", "format": True}, seen(signature=None), "cannot be read"),
    (
        {"path": PATH, "device": "/dev/sdb", "format": True},
        seen(signature=None, exists=False),
        "does not exist",
    ),
    (
        {"path": PATH, "device": "/dev/sdb"},
        seen(signature="xfs", mounted_at=["/srv"]),
        "is mounted on /srv",
    ),
]


@pytest.mark.parametrize(("drive", "found", "expected"), ACCEPTED)
def test_valid_drive_is_planned_to_be_formatted_and_mounted_as_needed(
    drive: dict[str, Any], found: dict[str, Any], expected: dict[str, Any]
) -> None:
    plan = plan_drives([drive], [found])
    assert plan["problems"] == []
    assert {key: plan["drives"][0][key] for key in expected} == expected


@pytest.mark.parametrize(("drive", "found", "message"), REFUSED)
def test_drive_that_fails_validation_is_never_formatted(
    drive: dict[str, Any], found: dict[str, Any], message: str
) -> None:
    plan = plan_drives([drive], [found])
    assert (
        len(plan["problems"]) == 1
        and message in plan["problems"][0]
        and PATH in plan["problems"][0]
    )
    assert not plan["drives"][0]["make"]


@pytest.mark.parametrize(
    ("path", "unit"),
    [
        ("/mnt/minio/drive1", "mnt-minio-drive1.mount"),
        ("/mnt//a-b/.c/", r"mnt-a\x2db-.c.mount"),
        ("/.x y", r"\x2ex\x20y.mount"),
        ("/", "-.mount"),
    ],
)
def test_mount_unit_name_follows_systemd_escaping(path: str, unit: str) -> None:
    assert mount_unit(path) == unit


def test_drives_count_as_new_only_if_their_whole_pool_is_empty() -> None:
    pools = [{"hosts": ["a", "b"], "drives": ["/1"]}, {"hosts": ["a", "b"], "drives": ["/2"]}]
    full, empty = {"format_json": {"this": "x"}}, {"format_json": None}
    first = {"a": [{"path": "/1", **empty}], "b": [{"path": "/1", **empty}]}
    assert new_drives(pools[:1], first, "a") == ["/1"]
    # If another node of the pool has data, an empty drive counts as a replacement, not as new.
    assert new_drives(pools[:1], {**first, "b": [{"path": "/1", **full}]}, "a") == []
    # An empty drive is not treated as new if the facts of another node are missing, because that node may hold data.
    assert new_drives(pools[:1], {"a": first["a"], "b": []}, "a") == []
    # If a second pool is added on the same hosts, only the drives of that pool are new.
    grown = {host: [{"path": "/1", **full}, {"path": "/2", **empty}] for host in "ab"}
    assert new_drives(pools, grown, "b") == ["/2"]
    assert new_drives(pools, grown, "c") == []


@pytest.fixture
def program(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Any:
    """Import minio_drives.py, the script that checks the drives before MinIO starts. Its ownership changes are recorded instead of made."""
    spec = importlib.util.spec_from_file_location("minio_drives", PROGRAM)
    assert spec and spec.loader
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    owners: list[str] = []
    monkeypatch.setattr(module, "NEW", str(tmp_path / "new-drives"))
    monkeypatch.setattr(module, "give", lambda path, user, group: owners.append(user))
    monkeypatch.setattr(module, "withhold", lambda path: owners.append("root"))
    module.owners = owners
    return module


def tracker(healed: str = "", retries: bytes = b"\x00", finished: bytes = b"\xc2") -> bytes:
    """Build the content of .healing.bin, the file in which MinIO (release 2026-02-12) tracks a drive's healing progress."""
    return (
        b"\xadQueuedBuckets\x91\xa7reports\xadHealedBuckets\x92"
        + healed.encode()
        + b"\xa6HealID\xa1x"
        b"\xadRetryAttempts" + retries + b"\xa8Finished" + finished
    )


@pytest.mark.parametrize(
    ("number", "files", "new", "owner", "said"),
    [
        ("8:16", {"format.json": b""}, False, "minio-user", ""),
        ("8:16", {}, False, "root", "is empty"),
        ("8:16", {}, True, "minio-user", ""),
        (None, {"format.json": b""}, False, "root", "is not mounted"),
        (
            "8:16",
            {"format.json": b"", "buckets/.healing.bin": tracker()},
            False,
            "root",
            "has no settings yet",
        ),
        (
            "8:16",
            {"format.json": b"", "buckets/.healing.bin": tracker(".minio.sys/config")},
            False,
            "root",
            "has no settings yet",
        ),
        (
            "8:16",
            {
                "format.json": b"",
                "buckets/.healing.bin": tracker(".minio.sys/config .minio.sys/buckets"),
            },
            False,
            "minio-user",
            "",
        ),
        (
            "8:16",
            {"format.json": b"", "buckets/.healing.bin": tracker(retries=b"\x01")},
            False,
            "minio-user",
            "",
        ),
        (
            "8:16",
            {"format.json": b"", "buckets/.healing.bin": tracker(finished=b"\xc3")},
            False,
            "minio-user",
            "",
        ),
        (
            "8:16",
            {"format.json": b"", "buckets/.healing.bin": b"a format of another release"},
            False,
            "minio-user",
            "",
        ),
    ],
)
def test_minio_gets_no_access_at_startup_to_drives_that_are_not_ready(
    program: Any,
    tmp_path: Path,
    number: str | None,
    files: dict[str, bytes],
    new: bool,
    owner: str,
    said: str,
) -> None:
    drive = tmp_path / "drive"
    drive.mkdir()
    for file, content in files.items():
        (drive / ".minio.sys" / file).parent.mkdir(parents=True, exist_ok=True)
        (drive / ".minio.sys" / file).write_bytes(content)
    if new:
        Path(program.NEW).write_text(f"{drive}\n")
    answer = program.before(str(drive), number, "minio-user", "minio-user")
    assert program.owners == [owner]
    assert said in answer and bool(said) == bool(answer)


def test_write_protected_mount_point_without_a_drive_is_reported_as_not_mounted(
    program: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(path: str) -> None:
        raise PermissionError(1, "Operation not permitted", path)

    monkeypatch.setattr(program, "withhold", refuse)
    assert "is not mounted" in program.before("/mnt/d1", None, "minio-user", "minio-user")


def test_mountinfo_is_parsed_into_device_numbers_by_mount_point(program: Any) -> None:
    text = (
        "22 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw\n"
        "30 22 8:16 / /mnt/d1 rw,noatime shared:2 - xfs /dev/sdb rw\n"
        "31 22 8:32 / /mnt/with\\040space rw - xfs /dev/sdc rw\n"
        "32 30 8:48 / /mnt/d1 rw - xfs /dev/sdd rw\n"
    )
    assert program.mounts(text) == {"/": "8:1", "/mnt/d1": "8:48", "/mnt/with space": "8:32"}


@pytest.mark.parametrize(
    ("state", "mounted", "commands"),
    [
        ("active", [], [["start", "/mnt/d2"]]),
        ("activating", [], [["restart", "--no-block", "minio.service"]]),
        ("activating", ["/mnt/d2"], []),
    ],
)
def test_starting_server_never_sees_a_late_drive_unchecked(
    program, monkeypatch, state, mounted, commands
):
    ran = []

    def run(argv, **_options):
        ran.extend([argv[1:]] * (argv[1] != "is-active"))
        return SimpleNamespace(stdout=state)

    monkeypatch.setattr(program.subprocess, "run", run)
    monkeypatch.setattr(
        program, "read_mounts", lambda: dict.fromkeys(["/mnt/d2"] if ran else mounted, "0:0")
    )
    program.late("1", "/mnt/d1", "/mnt/d2")
    assert ran == commands


def test_only_dead_file_systems_that_hold_a_drive_are_unmounted(program, monkeypatch):
    commands = []
    mounted = dict.fromkeys(["/", "/mnt/d", "/mnt/d1", "/mnt/d1/minio", "/mnt/d2", "/srv"], "8:1")
    monkeypatch.setattr(program, "is_dead", lambda point: point != "/mnt/d2")
    monkeypatch.setattr(program.subprocess, "run", lambda argv, check: commands.append(argv[-1]))
    monkeypatch.setattr(program, "read_mounts", lambda: mounted)
    program.dead("/mnt/d1/minio", "/mnt/d2")
    assert commands == ["/mnt/d1/minio", "/mnt/d1"]


def test_new_drives_get_the_buckets_of_the_hosts_other_drives(tmp_path, monkeypatch) -> None:
    spec = importlib.util.spec_from_file_location("minio_drives", PROGRAM)
    spec.loader.exec_module(program := importlib.util.module_from_spec(spec))
    for folder in (
        "old/.minio.sys/format.json",
        "old/kept/key",
        "old/lost+found",
        "new/deleted",
        "replaced",
    ):
        (tmp_path / folder).mkdir(parents=True)
    monkeypatch.setattr(program, "new_drives", lambda: [str(tmp_path / "new")])
    program.copy_buckets(
        [str(path) for path in tmp_path.iterdir()], tmp_path.owner(), tmp_path.group()
    )
    assert [path.name for path in (tmp_path / "new").rglob("*")] == ["kept"]
    assert not any((tmp_path / "replaced").iterdir())
