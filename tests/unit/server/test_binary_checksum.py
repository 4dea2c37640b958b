"""site.yml copies MinIO to a node again unless the node's binary matches its stored checksum."""

from __future__ import annotations

import subprocess
from pathlib import Path

from ansible_collections.oracle1.minio.plugins.module_utils._node.process import intact_binary


def test_binary_is_intact_only_while_it_matches_its_stored_checksum(tmp_path: Path) -> None:
    binary, link = tmp_path / "minio", tmp_path / "link"
    binary.write_text("server")
    link.symlink_to(binary)
    assert intact_binary(str(link)) == ""
    line = subprocess.check_output(["sha256sum", binary], text=True)
    binary.with_suffix(".sha256").write_text(line)
    assert intact_binary(str(link)) == line.strip()
    binary.write_text("damaged")
    assert intact_binary(str(link)) == ""
