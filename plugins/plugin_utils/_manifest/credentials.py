# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Select the credentials that credentials.yml shows, and the folder of each."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import quote

from .client_files import folder


def selected(
    derived: Mapping[str, str],
    logins: Mapping[str, Any],
    accounts: Mapping[str, Mapping[str, str]],
    connection: Mapping[str, Any],
) -> dict[str, Any]:
    """Return `problems`, and the `credentials` by name.

    derived: the requested names, each with its derived secret.
    logins: the credentials that are not in the manifest, such as root and ca.
    connection: `endpoint` and `ca`, which an account of the manifest is shown with.
    """
    names = [*logins, *filter(accounts.get, accounts)]
    choice = f"Choose one of these with -e minio_credentials=...: {', '.join(names)}"
    found: dict[str, Any] = {}
    problems = [] if derived else [f"minio_credentials names no account. {choice}"]
    for name, secret in derived.items():
        if account := accounts.get(name):
            found[name] = {**connection, **account, "secret_key": account["secret_key"] or secret}
        elif logins.get(name):
            found[name] = logins[name]
        elif name in accounts:
            problems.append(f"The manifest removes {name}, so it has no credentials.")
        elif name == "ca":
            problems.append(
                "Clients need no CA certificate: minio_tls_source is not private_ca, and "
                "minio_tls_ca_file is empty."
            )
        else:
            problems.append(f"There is no account {name}. {choice}")
    return {"credentials": found, "problems": problems}


def folders(
    credentials: Mapping[str, Any], path: Any, install_dir: Any, **connection: Any
) -> dict[str, Sequence[Any]]:
    """Plan each account's folder: `path` for one, and a subfolder such as user-ocr for several.

    Return `files` and `problems` as folder() does, and a line about each folder in `places`.
    """
    root = os.path.realpath(os.path.expanduser(str(path)))
    plan: dict[str, list[Any]] = {"files": [], "problems": [], "places": []}
    if len(credentials) > 1 and not os.path.exists(root):
        plan["files"].append({"path": root, "state": "directory", "mode": "0700"})
    for name, credential in credentials.items():
        below = f"/{quote(name.replace(':', '-', 1), safe='@')}" * (len(credentials) > 1)
        home = install_dir and f"{str(install_dir).rstrip('/')}{below}"
        one = folder(credential, name, root + below, install_dir=home, **connection)
        plan["files"] += one["files"]
        plan["problems"] += [text for text in one["problems"] if text not in plan["problems"]]
        plan["places"].append(f"{name} in {root}{below}")
    return dict(plan)
