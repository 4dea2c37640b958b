# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An OpenLDAP test server with a few users and groups, and a read-only bind account."""

from __future__ import annotations

import os
import socket
import subprocess
import time
from pathlib import Path
from typing import Any

from tests.support.packages import program

BASE = "dc=example,dc=com"
READER = f"cn=reader,{BASE}"
PEOPLE, GROUPS = f"ou=people,{BASE}", f"ou=groups,{BASE}"
# Group names with special characters, which MinIO escapes in several different ways.
ODD = (r"Sales\, Europe", r"R&D \+ QA/Test", r"a\,region=north", "Büro")
MEMBERS = {"readers": ("alice", "bob"), "writers": ("alice", "bob"), "staff": ("carol",)}
MEMBERS |= dict.fromkeys(ODD, ("dave",))
# MinIO escapes each of these bytes to three, which is too long for a file name.
LONG_NAME = "бухгалтерия" * 4
MEMBERS["accounting"] = (LONG_NAME,)


def entries(password: str) -> str:
    """Return all directory entries as LDIF."""
    people = sorted({name for members in MEMBERS.values() for name in members})
    found: dict[str, dict[str, str | list[str]]] = {
        BASE: {"objectClass": ["dcObject", "organization"], "o": "example"},
        READER: {"objectClass": "person", "sn": "reader", "userPassword": password},
        PEOPLE: {"objectClass": "organizationalUnit"},
        GROUPS: {"objectClass": "organizationalUnit"},
    }
    for name in people:
        found[f"uid={name},{PEOPLE}"] = {
            "objectClass": "inetOrgPerson",
            "cn": name,
            "sn": name,
            "mail": f"{name if name.isascii() else 'accounting'}@example.com",
            "userPassword": password,
        }
    for group, members in MEMBERS.items():
        found[f"cn={group},{GROUPS}"] = {
            "objectClass": "groupOfNames",
            "member": [f"uid={name},{PEOPLE}" for name in members],
        }
    lines = []
    for dn, attributes in found.items():
        lines += ["", f"dn: {dn}"]
        for key, values in attributes.items():
            lines += [
                f"{key}: {item}" for item in ([values] if isinstance(values, str) else values)
            ]
    return "\n".join(lines) + "\n"


def certificates(folder: Path, address: str = "127.0.0.1") -> None:
    """Create a CA (ca.crt) and a server certificate signed by it (server.crt, server.key)."""
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2"]
    names = f"subjectAltName=DNS:localhost,IP:{address}"
    for command in (
        [*key, "-subj", "/CN=The directory's CA", "-keyout", "ca.key", "-out", "ca.crt"]
        + ["-addext", "keyUsage=critical,keyCertSign"],  # Python requires it of a CA.
        [*key, "-subj", "/CN=localhost", "-addext", names, "-addext", "basicConstraints=CA:FALSE"]
        + ["-CA", "ca.crt", "-CAkey", "ca.key", "-keyout", "server.key", "-out", "server.crt"],
    ):
        subprocess.run(
            ["openssl", "req", "-x509", *command], cwd=folder, check=True, capture_output=True
        )


class Directory:
    """An OpenLDAP server (slapd), with LDAP and StartTLS on `port`, and LDAPS on `tls_port`."""

    password = "directory-secret nobody 'may' see"

    def __init__(self, folder: Path, port: int, tls_port: int, host: str = "127.0.0.1") -> None:
        self.folder, self.port, self.tls_port, self.host = folder, port, tls_port, host

    @property
    def settings(self) -> dict[str, Any]:
        """Return the LDAP settings for a MinIO server that uses this directory without TLS."""
        return {
            "server_addr": f"{self.host}:{self.port}",
            "server_insecure": True,
            "lookup_bind_dn": READER,
            "lookup_bind_password": self.password,
            "user_dn_search_base_dn": [PEOPLE],
            "user_dn_search_filter": "(uid=%s)",
            "group_search_base_dn": [GROUPS],
            "group_search_filter": "(&(objectclass=groupOfNames)(member=%d))",
        }

    def __enter__(self) -> Directory:
        # slapd needs the libldap of its own version, whose package has two names.
        needed = "libltdl7", "libodbc2", "libwrap0", r"^libldap(-2\.5-0|2)$"
        slapd = Path(program("slapd", "slapd", *needed))
        place = slapd.parents[2]
        libraries = {path.parent for path in place.glob("usr/lib/*/libslapi*")}
        environment = {**os.environ, "LD_LIBRARY_PATH": ":".join(map(str, libraries))}
        (self.folder / "data").mkdir()
        certificates(self.folder)
        settings = self.folder / "slapd.conf"
        settings.write_text(
            "".join(
                f"include {place}/etc/ldap/schema/{name}.schema\n"
                for name in ("core", "cosine", "inetorgperson")
            )
            + f"modulepath {place}/usr/lib/ldap\nmoduleload back_mdb\n"
            + f"TLSCertificateFile {self.folder}/server.crt\n"
            + f"TLSCertificateKeyFile {self.folder}/server.key\n"
            + f'database mdb\nsuffix "{BASE}"\ndirectory {self.folder}/data\n'
        )
        subprocess.run(
            [slapd, "-Tadd", "-f", settings],
            input=entries(self.password).encode(),
            env=environment,
            check=True,
        )
        addresses = f"ldap://{self.host}:{self.port} ldaps://{self.host}:{self.tls_port}"
        self.process = subprocess.Popen(
            [slapd, "-f", settings, "-h", addresses, "-d", "0"],
            env=environment,
            stdin=subprocess.DEVNULL,
        )
        for _attempt in range(100):
            with socket.socket() as probe:
                if probe.connect_ex((self.host, self.tls_port)) == 0:
                    return self
            time.sleep(0.1)
        raise RuntimeError("timed out waiting for slapd to listen")

    def __exit__(self, *_error: object) -> None:
        self.process.terminate()
        self.process.wait()
