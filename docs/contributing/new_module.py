# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate the skeleton of a module for a new kind of MinIO object: `make module NAME=quota`."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
HEADER = "".join(Path(__file__).read_text().splitlines(keepends=True)[:3])

RESOURCE = '''"""{kind}: describe this kind of MinIO object here."""

from __future__ import annotations

from .._api.client import Client
from .._engine.model import Field, Observed, Plan, Wanted
from .._engine.resource import Resource
from .._engine.source import Source


class {name}(Resource):
    """See the base class for the methods, and policy.py for an example."""

    kind = "{kind}"
    # The module options other than name and state.
    fields = (Field("comment", {{"type": "str"}}),)

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        raise NotImplementedError("read the object; return None if it does not exist")

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: object
    ) -> None:
        raise NotImplementedError("create or update the object to match plan.after")

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        raise NotImplementedError("remove the object")

    def names(self, source: Source) -> list[str]:
        raise NotImplementedError("list the names of all objects of this kind")


{constant} = {name}()
'''

MODULE = '''#!/usr/bin/python
{header}from __future__ import annotations

DOCUMENTATION = r"""
module: {kind}
short_description: Manage a {kind}
version_added: {version}
description:
  - Creates, updates and removes one {kind}.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  name:
    description: Name of the {kind}.
    type: str
    required: true
  state:
    description: Whether the {kind} should exist.
    type: str
    choices: [present, absent]
    default: present
  comment:
    description: Describe this option here.
    type: str
extends_documentation_fragment: [oracle1.minio.connection, oracle1.minio.resource]
"""

EXAMPLES = r"""
- name: Create a {kind}
  oracle1.minio.{kind}:
    name: example
    comment: The first one
"""

RETURN = r"""
{kind}:
  description: The state of the {kind} after the run. Empty if it does not exist.
  returned: success
  type: dict
  sample: {{name: example, comment: The first one}}
requests:
  description: Number of requests sent to the server.
  returned: success
  type: dict
  contains:
    reads:
      description: Number of read requests.
      type: int
    writes:
      description: Number of write requests. Always 0 in check mode.
      type: int
"""

from ansible_collections.oracle1.minio.plugins.module_utils._engine.run import run
from ansible_collections.oracle1.minio.plugins.module_utils._resources.{kind} import {constant}


def main() -> None:
    run({constant})


if __name__ == "__main__":
    main()
'''

NEXT = """
1. Fill in the options and the methods in plugins/module_utils/_resources/{kind}.py.
2. Describe the options in plugins/modules/{kind}.py.
3. Add a test to tests/modules/test_other_clients.py. It should create a {kind} on a real server.
4. Add a line to docs/coverage.yml, then run: make reference test-fast"""


def insert(path: Path, line: str, pattern: str) -> None:
    """Insert the line in alphabetical order among the lines that match the pattern."""
    lines = path.read_text().splitlines()
    places = [number for number, text in enumerate(lines) if re.match(pattern, text)]
    place = next((number for number in places if lines[number] > line), places[-1] + 1)
    path.write_text("\n".join([*lines[:place], line, *lines[place:]]) + "\n")


def main() -> None:
    (kind,) = sys.argv[1:] or [""]
    resource = ROOT / f"plugins/module_utils/_resources/{kind}.py"
    module = ROOT / f"plugins/modules/{kind}.py"
    if not re.fullmatch(r"[a-z]+(_[a-z]+)*", kind) or resource.exists() or module.exists():
        sys.exit(
            f"NAME is {kind!r}. Use a lowercase name that is not taken yet: make module NAME=quota"
        )
    # galaxy.yml has the last released version. A new module ships in the next minor version.
    ((major, minor),) = re.findall(r"(?m)^version: (\d+)\.(\d+)", (ROOT / "galaxy.yml").read_text())
    names = {
        "kind": kind,
        "name": kind.title().replace("_", ""),
        "constant": kind.upper(),
        "header": HEADER,
        "version": f"{major}.{int(minor) + 1}.0",
    }
    resource.write_text(HEADER + RESOURCE.format(**names))
    module.write_text(MODULE.format(**names))
    manifest = ROOT / "plugins/module_utils/_manifest/manifest.py"
    constant, last = names["constant"], '    "buckets": BUCKET,\n'
    insert(manifest, f"from .._resources.{kind} import {constant}", r"from \.\._resources\.")
    text = manifest.read_text()
    manifest.write_text(text.replace(last, f'    "{kind}s": {constant},\n{last}'))
    insert(ROOT / "meta/runtime.yml", f"    - {kind}", r"    - \w+$")
    for command in (["format"], ["check", "--fix"]):
        linted = ["ruff", *command, "--quiet", "--config", ".config/ruff.toml", resource, module]
        subprocess.run(linted, cwd=ROOT, check=True)
    written = " and ".join(str(path.relative_to(ROOT)) for path in (resource, module))
    print(f"Wrote {written}.{NEXT.format(**names)}")


if __name__ == "__main__":
    main()
