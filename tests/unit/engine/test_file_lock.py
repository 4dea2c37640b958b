# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the file lock that serializes concurrent writes, and for its timeout."""

from __future__ import annotations

import tempfile
from concurrent.futures import ThreadPoolExecutor

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._engine import file_lock
from ansible_collections.oracle1.minio.plugins.module_utils._engine.file_lock import turn


@pytest.fixture(autouse=True)
def place(tmp_path, monkeypatch):
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    return tmp_path


def test_file_lock_admits_only_one_writer_at_a_time(place):
    inside, most = [], []

    def write(number):
        with turn("bucket a"):
            inside.append(number)
            most.append(len(inside))
            inside.remove(number)

    with ThreadPoolExecutor(8) as threads:
        list(threads.map(write, range(200)))
    assert most == [1] * 200 and list(place.iterdir()) == []


def test_file_locks_for_different_buckets_do_not_block_each_other(place):
    with turn("bucket a"), turn("bucket b"):
        assert len(list(place.iterdir())) == 2


def test_writer_continues_without_the_lock_after_the_timeout(place, monkeypatch):
    monkeypatch.setattr(file_lock, "PATIENCE", 0.05)
    with turn("bucket a"):
        with turn("bucket a"):
            pass
        assert len(list(place.iterdir())) == 1, "the first holder must still have its lock file"


def test_writer_continues_without_the_lock_if_the_temp_directory_is_missing(place, monkeypatch):
    monkeypatch.setattr(tempfile, "tempdir", str(place / "missing"))
    with turn("bucket a"):
        assert list(place.iterdir()) == []


def test_lock_is_released_after_an_exception(place):
    with pytest.raises(ValueError, match="broken"), turn("bucket a"):
        raise ValueError("broken")
    assert list(place.iterdir()) == []
