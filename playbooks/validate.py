# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate an inventory and its manifest, without hosts, cluster or vault password.

Exits with 1 if it finds an error.
"""

from __future__ import annotations

import argparse
import os
import sys
from pathlib import Path

from ansible.errors import AnsibleError
from ansible.plugins.loader import init_plugin_loader

PLAYBOOKS = Path(__file__).resolve().parent


def place_of(error: BaseException | None) -> str:
    """Return FILE:LINE of a syntax error, which Ansible wraps in other errors."""
    while error:
        if line := getattr(origin := getattr(error, "obj", None), "line_num", None):
            return f"{getattr(origin, 'path', '')}:{line}"
        error = error.__context__
    return ""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("inventory", nargs="+", type=Path, help="as for ansible-playbook -i")
    sources = parser.parse_args().inventory
    if sys.version_info < (3, 15):
        parser.error("this needs Python 3.15: activate the collection's virtual environment")
    if missing := [str(path) for path in sources if not path.exists()]:
        parser.error(f"{', '.join(missing)} does not exist; give a path such as inventories/prod")
    # A clone has a link to itself there. An installed collection is in the collections' folder.
    linked = PLAYBOOKS / "collections"
    init_plugin_loader([str(linked if linked.exists() else PLAYBOOKS.parents[3])])
    # Ansible finds no plugins in a collection that was imported before its loader started.
    from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import printable
    from ansible_collections.oracle1.minio.plugins.plugin_utils._validation import offline

    found = offline.Validation([os.path.abspath(path) for path in sources], str(PLAYBOOKS))
    try:
        found.run()
    except AnsibleError as error:
        found.problems.append((place_of(error), str(error)))
        found.unchecked = ["everything else, until this error is corrected"]
    lines = [": ".join(filter(None, problem)) for problem in found.problems]
    lines += [f"Not checked: {one}" for one in dict.fromkeys(found.unchecked)]
    for line in lines:
        print(printable(line.replace(os.getcwd() + os.sep, "")))
    print(f"Errors: {len(found.problems)}")
    return int(bool(found.problems))


if __name__ == "__main__":
    raise SystemExit(main())
