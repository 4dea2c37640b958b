# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the role's files for /etc/prometheus into a directory, and print its arguments for Prometheus.

python -m tests.meta.prometheus_files DIRECTORY VARIABLES-AS-JSON
"""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path

from tests import in_process  # noqa: F401
from tests.meta import dry_run, sample


def install(directory, given):
    run = sample.cluster("", given)

    def moved(text: str) -> str:
        text = text.replace("//minio1:", "//127.0.0.1:")
        return re.sub("/(etc|var/lib)/prometheus", directory, text)

    for task in dry_run.tasks("monitoring"):
        if (task.role, task.module) == ("minio_prometheus", "host") and "files" in task.args:
            for call in run.calls(task, "minio1"):
                arguments = dry_run.model(call).monitoring.prometheus_service["arguments"]
                for file in dry_run.arguments(task, call)["files"]:
                    if not file["path"].startswith("/etc/prometheus/"):
                        continue
                    path = Path(moved(file["path"]))
                    if file.get("state") == "directory":
                        path.mkdir()
                    else:
                        path.write_text(moved(file.get("content") or file["secret"]))
    return list(map(moved, arguments))


if __name__ == "__main__":
    print(json.dumps(install(sys.argv[1], json.loads(sys.argv[2]))))
