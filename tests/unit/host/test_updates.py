# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the detection of services that run a deleted binary or library."""

from __future__ import annotations

import mmap
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._converge import updates


def test_replaced_binary_is_found_in_a_running_process(monkeypatch):
    # Not in /tmp, which may be mounted noexec.
    with tempfile.TemporaryDirectory(dir=Path(__file__).resolve().parent) as folder:
        monkeypatch.setattr(updates, "PACKAGED", (folder,))
        binary = Path(shutil.copy("/bin/cat", f"{folder}/with space"))
        with subprocess.Popen([binary], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
            # Popen can return before the kernel has mapped the binary.
            os.write(process.stdin.fileno(), b"\n")
            process.stdout.readline()
            maps = Path(f"/proc/{process.pid}/maps")
            assert updates.deleted(maps.read_text()) == []
            Path(shutil.copy("/bin/cat", f"{folder}/new")).replace(binary)
            assert updates.deleted(maps.read_text()) == [str(binary)]


def test_shared_memory_as_in_nginx_is_no_deleted_library():
    with mmap.mmap(-1, 4096, prot=mmap.PROT_READ | mmap.PROT_EXEC):
        maps = Path("/proc/self/maps").read_text()
    assert "/dev/zero (deleted)" in maps and "/dev/zero" not in updates.deleted(maps)


def test_nothing_is_restarted_if_the_new_nginx_rejects_the_configuration():
    def run(command):
        assert command[:2] == ["nginx", "-t"]
        raise OSError("unknown directive")

    with pytest.raises(OSError, match="unknown directive"):
        updates.restart(run, ["minio-healer.service", "nginx.service"])
