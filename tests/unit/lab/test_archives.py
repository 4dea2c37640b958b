"""The stand-ins for Prometheus' archives never make the role download anything from upstream."""

from __future__ import annotations

import hashlib
import tarfile
from pathlib import Path

import pytest

from tests.support.collection import archives


def test_rebuilt_stand_ins_keep_their_checksums_and_have_local_urls(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(archives, "program", lambda package, name: __file__)
    first = archives.stand_ins(tmp_path)
    monkeypatch.setattr("time.time", lambda: 1)
    assert archives.stand_ins(tmp_path) == first
    for entry in first:
        path = Path(entry["url"].removeprefix("file://"))
        assert hashlib.sha256(path.read_bytes()).hexdigest() == entry[archives.ARCHITECTURE]
        with tarfile.open(path) as archive:
            assert {f"{entry['folder']}/{name}" for name in entry["programs"]} < set(
                archive.getnames()
            )


def test_upstream_list_has_the_same_programs_and_no_templates() -> None:
    pinned = archives.upstream()
    assert {entry["name"]: entry["programs"] for entry in pinned} == {
        name: list(programs) for name, (_part, programs) in archives.ARCHIVES.items()
    }
    assert "{{" not in str(pinned)
