# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Samba domain controller and a Keycloak on loopback, with the users and groups of one company."""

from __future__ import annotations

import base64
import contextlib
import json
import os
import shutil
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import requests

from tests.support import ROOT
from tests.support.ldap import certificates
from tests.support.packages import CACHE, program

PASSWORD, CLIENT_SECRET = "One-password-nobody-may-see-1", "one-client-secret-nobody-may-see"


def output(*command: Any, **options: Any) -> str:
    """Run a command, assert that it succeeds, and return its stdout."""
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
    return done.stdout


@contextlib.contextmanager
def serving(command: list[Any], log: Path, address: tuple[str, int], **more: Any) -> Iterator[None]:
    """Run a server for the duration of the context. Waits until it listens."""
    with open(log, "wb") as file:
        process = subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=file, stderr=subprocess.STDOUT, **more
        )
    try:
        for _attempt in range(900):
            with socket.socket() as probe:
                if process.poll() is not None or probe.connect_ex(address) == 0:
                    break
            time.sleep(1)
        assert process.poll() is None, log.read_text()
        yield
    finally:
        process.terminate()
        process.wait()


# -- Active Directory ------------------------------------------------------------------------------

PEOPLE, GROUPS = "OU=People,DC=example,DC=com", "OU=Groups,DC=example,DC=com"
# The user accounts of the test domain.
ACCOUNTS = ("alice", "reader", "nested", "primary", "jdoe", "zoe", "pat", "disabled", "deleted")
# The LDAP common names (CN) that differ from the account's name.
COMMON_NAMES = {"jdoe": r"Doe\, Jane", "zoe": "Zoë Müller", "pat": "Pat Lee (extern)"}
MEMBERS = {
    "Team": ["nested"],
    "Storage Readers": ["Team", "reader", "primary", "jdoe", "zoe", "pat", "disabled", "deleted"],
    "Storage Administrators": ["alice"],
    r"Sales\, Europe": ["jdoe"],
    "Büro": ["zoe"],
    r"R&D \+ QA/Test": ["pat"],
}
# A script that overlays the unpacked Samba packages on /usr, where Samba loads its modules. It runs
# in a private mount namespace, so nothing is installed on the machine.
PRIVATE = """[ "$0" = / ] || mount -t overlay -o "lowerdir=$0/usr:/usr" overlay /usr
for place in /run /var/cache /var/lib /var/log; do mount -t tmpfs tmpfs $place; done
mkdir /run/samba /var/cache/samba /var/lib/samba /var/log/samba
exec "$@"
"""


def dn(name: str) -> str:
    """The distinguished name of an account or a group."""
    return f"CN={COMMON_NAMES.get(name, name)},{GROUPS if name in MEMBERS else PEOPLE}"


def domain_entries() -> str:
    """Return the domain's users and groups as LDIF."""
    user = [
        ("objectClass", "user"),
        ("userAccountControl", "512"),
        ("clearTextPassword", PASSWORD.encode("utf-16-le").decode()),
    ]
    entries = {
        f"OU={unit},DC=example,DC=com": [("objectClass", "organizationalUnit")]
        for unit in ("Services", "People", "Groups")
    }
    entries["CN=minio,OU=Services,DC=example,DC=com"] = [*user, ("sAMAccountName", "minio")]
    entries |= {dn(name): [*user, ("sAMAccountName", name)] for name in ACCOUNTS}
    for number, (group, members) in enumerate(MEMBERS.items()):
        entries[dn(group)] = [("objectClass", "group"), ("sAMAccountName", f"group{number}")]
        entries[dn(group)] += [("member", dn(member)) for member in members]
    return "\n".join(
        "".join(
            f"{key}:: {base64.b64encode(value.encode()).decode()}\n"
            for key, value in [("dn", name), *attributes]
        )
        for name, attributes in entries.items()
    )


@dataclass
class Samba:
    """A Samba domain controller for EXAMPLE.COM. It listens on a loopback address of its own, because its port numbers are fixed."""

    folder: Path
    host: str = "127.0.57.1"

    @property
    def settings(self) -> Path:
        return self.folder / "etc/smb.conf"

    def private(self, *command: Any) -> list[Any]:
        wanted = ["samba", "samba-ad-provision", "samba-dsdb-modules", "samba-vfs-modules"]
        missing = []
        if not (CACHE / "samba").exists():
            plan = output(
                "apt-get", "-s", "install", "--no-install-recommends", *wanted, "ldb-tools"
            )
            missing = [line.split()[1] for line in plan.splitlines() if line.startswith("Inst ")]
        place = Path(program("samba", "samba", *missing)).parents[2]
        return ["unshare", "--mount", "sh", "-ec", PRIVATE, place, *command]

    def tool(self, *arguments: str) -> None:
        output(*self.private("samba-tool", *arguments, "-s", self.settings))

    @contextlib.contextmanager
    def running(self) -> Iterator[Samba]:
        certificates(self.folder, self.host)
        self.settings.parent.mkdir()
        self.settings.touch()
        options = {
            "interfaces": f"{self.host}/8",
            "bind interfaces only": "yes",
            "server services": "ldap",
            "vfs objects": "dfs_samba4 acl_xattr xattr_tdb",
            "tls keyfile": self.folder / "server.key",
            "tls certfile": self.folder / "server.crt",
            "tls cafile": self.folder / "ca.crt",
        }
        self.tool(
            *("domain", "provision", f"--targetdir={self.folder}", "--server-role=dc"),
            *("--realm=EXAMPLE.COM", "--domain=EXAMPLE", "--dns-backend=NONE"),
            *("--host-name=dc1", f"--host-ip={self.host}"),
            *(f"--option={name}={value}" for name, value in options.items()),
        )
        database = self.folder / "private/sam.ldb"
        output(*self.private("ldbadd", "-H", database), input=domain_entries())
        self.tool("user", "setprimarygroup", "primary", "group1")
        command = self.private("samba", "-s", self.settings, "-F", "-M", "single")
        with serving(command, self.folder / "log", (self.host, 636)):
            yield self


# -- Keycloak --------------------------------------------------------------------------------------

VERSION = "26.4.7"
GROUPS_OF = {
    "reader": ["/storage-readers"],
    "intern": ["/storage-readers/interns"],
    "seller": ["/Sales, Europe"],
    "guest": ["/guests/consoleAdmin"],
    "comma": ["/guests/a,consoleAdmin"],
    "nogroup": [],
    "disabled": ["/storage-readers"],
    "deleted": ["/storage-readers"],
}


def realm(console: str) -> dict[str, Any]:
    """Return the Keycloak realm that docs/sign_on.md describes, with an extra claim `groups`.

    That claim lists the user's group paths. A test uses it to show why the guide warns against
    taking policy names from groups.
    """
    readers = {"clientRoles": {"minio": ["storage-readers"]}}
    mappers = {
        "oidc-usermodel-client-role-mapper": {
            "usermodel.clientRoleMapping.clientId": "minio",
            "claim.name": "policy",
            "multivalued": "true",
        },
        "oidc-group-membership-mapper": {"claim.name": "groups", "full.path": "true"},
    }
    users = [
        {
            **dict.fromkeys(("username", "firstName", "lastName", "id"), name),
            "email": f"{name}@example.com",
            "enabled": True,
            "groups": groups,
            "credentials": [{"type": "password", "value": PASSWORD}],
        }
        for name, groups in GROUPS_OF.items()
    ]
    service_account = {
        "username": "service-account-minio",
        "enabled": True,
        "serviceAccountClientId": "minio",
        "clientRoles": {"realm-management": ["view-users"]},
    }
    client = {
        "clientId": "minio",
        "secret": CLIENT_SECRET,
        "redirectUris": [f"{console}/oauth_callback"],
        "serviceAccountsEnabled": True,
        # Allow the password grant, so that the tests can get tokens without a browser.
        "directAccessGrantsEnabled": True,
        "protocolMappers": [
            {
                "name": mapper,
                "protocol": "openid-connect",
                "protocolMapper": mapper,
                "config": {**config, "id.token.claim": "true"},
            }
            for mapper, config in mappers.items()
        ],
    }
    return {
        "realm": "company",
        "enabled": True,
        "clients": [client],
        "roles": {"client": {"minio": [{"name": "storage-readers"}]}},
        "groups": [
            {"name": "storage-readers", **readers, "subGroups": [{"name": "interns"}]},
            {"name": "Sales, Europe", **readers},
            {"name": "guests", "subGroups": [{"name": "consoleAdmin"}, {"name": "a,consoleAdmin"}]},
        ],
        "users": [*users, service_account],
    }


@dataclass
class Keycloak:
    """Keycloak from Maven Central, with the realm `company`. `console` is the URL of the MinIO console."""

    folder: Path
    port: int
    console: str

    @property
    def url(self) -> str:
        return f"https://127.0.0.1:{self.port}"

    def request(self, method: str, path: str, **more: Any) -> requests.Response:
        ca = str(self.folder / "ca.crt")
        answer = requests.request(method, self.url + path, verify=ca, timeout=120, **more)
        assert answer.ok, answer.text
        return answer

    def _tokens(self, realm: str, name: str, **client: str) -> dict[str, str]:
        grant = {"grant_type": "password", "username": name, "password": PASSWORD, **client}
        path = f"/realms/{realm}/protocol/openid-connect/token"
        return self.request("POST", path, data={**grant, "scope": "openid"}).json()

    def token(self, name: str) -> str:
        tokens = self._tokens("company", name, client_id="minio", client_secret=CLIENT_SECRET)
        return tokens["id_token"]

    def change_user(self, method: str, name: str, **more: Any) -> None:
        token = self._tokens("master", "admin", client_id="admin-cli")["access_token"]
        headers = {"Authorization": f"Bearer {token}"}
        self.request(method, f"/admin/realms/company/users/{name}", headers=headers, **more)

    @contextlib.contextmanager
    def running(self) -> Iterator[Keycloak]:
        if not shutil.which("mvn"):
            script = "import bootstrap; bootstrap.install(['maven'])"
            output(sys.executable, "-c", script, cwd=ROOT / "lab")
        artifact = f"-Dartifact=org.keycloak:keycloak-quarkus-dist:{VERSION}:tar.gz"
        output("mvn", "-q", "dependency:copy", artifact, "-DoutputDirectory=.", cwd=self.folder)
        output("tar", "xf", f"keycloak-quarkus-dist-{VERSION}.tar.gz", cwd=self.folder)
        home = self.folder / f"keycloak-{VERSION}"
        (home / "data/import").mkdir(parents=True)
        (home / "data/import/company-realm.json").write_text(json.dumps(realm(self.console)))
        certificates(self.folder)
        command = [
            *(home / "bin/kc.sh", "start-dev", "--import-realm", "--http-port=0"),
            *("--http-host=127.0.0.1", f"--https-port={self.port}"),
            f"--https-certificate-file={self.folder}/server.crt",
            f"--https-certificate-key-file={self.folder}/server.key",
        ]
        environment = {
            "PATH": os.environ["PATH"],
            "KC_BOOTSTRAP_ADMIN_USERNAME": "admin",
            "KC_BOOTSTRAP_ADMIN_PASSWORD": PASSWORD,
            "JAVA_OPTS_KC_HEAP": "-Xmx768m",
            "JAVA_OPTS_APPEND": "-XX:TieredStopAtLevel=1",
        }
        with serving(command, self.folder / "log", ("127.0.0.1", self.port), env=environment):
            yield self
