# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sites with a manifest, and an operator who does what the manual and the errors say."""

from __future__ import annotations

import contextlib
import json
import re
import shlex
import subprocess
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.derive import Secrets
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.encryption_keys import derived
from tests.modules.intrusion.intruder import Keys, has_access, session
from tests.support import ROOT
from tests.support.builds import mc_binary
from tests.support.collection.checkout import CONFIGURE, Operator
from tests.support.collection.credentials import MASTER
from tests.support.collection.modules import execute
from tests.support.emergencies import lines, section
from tests.support.ldap import Directory
from tests.support.nodes import takes_writes
from tests.support.server import Server, running
from tests.support.waiting import until

NAMES = ("one", "two")
NEXT = "another master secret, which nobody else knows"
# The leaked credential of each case. A session is that of the user.
ACCOUNTS = {
    "user": "user:app",
    "session": "user:app",
    "powerful user": "user:wide",
    "service account": "service_account:app-device",
    "key of root": "service_account:root-job",
    "administrator": "user:admin",
    "root": "root",
    "master secret": "root",
}


@dataclass(frozen=True)
class Case:
    leak: str
    ldap: bool = False
    linked: bool = False

    def __str__(self) -> str:
        return self.leak.replace(" ", "-") + "-ldap" * self.ldap + "-linked" * self.linked


def manifest(root: str, ldap: bool) -> dict[str, Any]:
    rights = {"buckets": {"data": "read-write"}}
    found: dict[str, Any] = {
        "buckets": [{"name": "data", "versioning": "enabled"}],
        "policies": [{"name": "visitors", "buckets": {}}],
        "users": [
            *({"name": name, **rights} for name in ("app", "other", "bystander", "former")),
            {"name": "wide", "policies": ["readwrite"]},
            {"name": "admin", "policies": ["consoleAdmin"]},
            {"name": "guest", "secret_key": "the-secret-of-the-guest", "policies": ["visitors"]},
        ],
        "service_accounts": [{"access_key": "root-job", "user": root}],
    }
    if not ldap:
        found["groups"] = [{"name": "staff", "members": ["other"], **rights}]
        found["service_accounts"].append({"access_key": "app-device", "user": "app"})
    return found


class Company:
    def __init__(self, sites: list[Server], case: Case, ldap: Any, checkout: Path) -> None:
        self.sites, self.case, self.log = sites, case, []
        self.operators = [Operator(site.directory / "operator", site, checkout) for site in sites]
        links = [
            {"name": name, "endpoint": site.url, "access_key": site.access_key, "secret_key": site.secret_key}
            for name, site in zip(NAMES, sites)
        ]  # fmt: skip
        for name, site, operator in zip(NAMES, sites, self.operators):
            operator.variables |= {
                "minio_cluster_name": name,
                "minio_server_root_password": site.secret_key,
                "minio_secret_generations": {},
                "minio_configure_manifest": {"ldap": [ldap] * case.ldap},
            }
        self.variables = self.operators[0].variables
        self.manifest = self.variables["minio_configure_manifest"]
        self.manifest |= manifest(sites[0].access_key, case.ldap)
        self.operators[0].type(CONFIGURE)
        if case.linked:
            entry = {"name": NAMES[0], "sites": links}
            assert execute("site_replication", sites[0].connection | entry, False)["changed"]
            self.manifest["site_replication"] = [entry]
            self.links = links
        sites[0].boto3().put_object(Bucket="data", Key="private", Body=b"private")
        until("the accounts", lambda: has_access(sites[-1], self.keys("user:app")) or case.ldap)

    def keys(self, name: str) -> Keys:
        if name == "root":
            return Keys(self.sites[0].access_key, self.sites[0].secret_key)
        master, versions = (
            self.variables[f"minio_{one}"] for one in ("master_secret", "secret_generations")
        )
        return Keys(name.partition(":")[2], Secrets(master, NAMES[0], versions).get(name))

    def leaked(self) -> Keys:
        keys = self.keys(ACCOUNTS[self.case.leak])
        return session(self.sites[0], keys) if self.case.leak == "session" else keys

    def respond(self, meanwhile: Callable[[], None]) -> None:
        """Follow the manual for the leak, and then each error, until the runs are green.

        meanwhile: what the intruder does after each run.
        """
        self.meanwhile = meanwhile
        account, command = ACCOUNTS[self.case.leak], CONFIGURE
        if account == "root":
            self._change_master()
        elif self.case.leak == "administrator":
            users = [one for one in self.manifest["users"] if one["name"] != "admin"]
            self.manifest["users"] = [*users, {"name": "admin", "state": "absent"}]
            (command,) = lines(section("An administrator leaves"))
        else:
            self.variables["minio_secret_generations"][account] = 2
        self._configure(0, command)

    def _change_master(self) -> None:
        """A restart with the new password and key stands for the hosts' part of site.yml."""
        text = section("Root's password or the master secret has leaked")
        written = re.findall(r"```yaml\n(.*?)```", text, re.DOTALL)[0]
        vault = yaml.safe_load(written.replace("NEW", NEXT).replace("OLD", MASTER))
        links = getattr(self, "links", [{}])
        for name, site, operator, link in zip(NAMES, self.sites, self.operators, links):
            site.nodes.stop(1)
            if operator.checkout == ROOT:
                operator.variables |= vault
                write_keys(site.directory, name, NEXT, MASTER)
            else:
                operator.variables |= {"minio_master_secret": NEXT, "minio_secret_update": True}
            site.secret_key = link["secret_key"] = "the-next-password-of-root"
            site.nodes.environment["MINIO_ROOT_PASSWORD"] = site.secret_key
            site.nodes.start(1, wait=False)
            until("the server", lambda site=site: takes_writes(site.url))
            until("the accounts", lambda site=site: site.signs(site.access_key, site.secret_key))
            for variable in ("minio_server_root_password", "minio_api_secret_key"):
                operator.variables[variable] = site.secret_key

    def _configure(self, number: int, command: str = CONFIGURE) -> None:
        operator = self.operators[number]
        for _round in range(6):
            status, output = operator.run(command)
            self.log.append(output[output.find("PLAY RECAP") :])
            self.meanwhile()
            if not status:
                return
            for line in re.findall(r"minio_secret_generations: (\{.*?\})", output)[:1]:
                operator.variables["minio_secret_generations"] = json.loads(line)
            for advice in re.findall(r"^ +sudo /usr/local/bin/(mc .*)", output, re.MULTILINE):
                self._mc(advice)
                if " service restart " in advice:
                    self.sites[number].nodes.settle()
            if "run configure.yml with its inventory" in output:
                self._configure(1)
        raise AssertionError("\n".join(["the advice does not end in a green run", *self.log]))

    def _mc(self, command: str) -> None:
        """A command may find that an earlier one has done its work."""
        hosts = {
            f"MC_HOST_{name}": site.url.replace("://", f"://{site.access_key}:{site.secret_key}@")
            for name, site in zip(NAMES, self.sites)
        }
        done = subprocess.run(
            ["/bin/bash", "-c", shlex.quote(mc_binary()) + command.removeprefix("mc")],
            env={"HOME": str(self.sites[0].directory), "PATH": "/usr/bin:/bin", **hosts},
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=60,
            check=False,
        )
        self.log.append(f"{command}: {done.stdout}{done.stderr}")


def write_keys(folder: Path, cluster: str, *masters: str) -> dict[str, str]:
    folder.mkdir(exist_ok=True)
    (folder / "keys").write_text("\n".join(derived(Secrets(one, cluster)) for one in masters))
    return {"MINIO_KMS_SECRET_KEY_FILE": str(folder / "keys")}


@contextlib.contextmanager
def company(
    folder: Path,
    case: Case,
    directory: Directory | None,
    executable: str = "",
    checkout: Path = ROOT,
) -> Iterator[Company]:
    with contextlib.ExitStack() as stack:
        sites = []
        for name in NAMES[: 1 + case.linked]:
            keys = write_keys(folder / name, name, MASTER)
            sites.append(stack.enter_context(running(folder / name, executable=executable, **keys)))
        for site in sites if directory else ():
            execute("ldap", site.connection | directory.settings, False)
            site.restart()
        yield Company(sites, case, directory and directory.settings, checkout)
