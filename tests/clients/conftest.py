# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures: three MinIO nodes behind nginx, all with TLS, and the folders of client settings that playbooks/credentials.yml writes."""

from __future__ import annotations

import datetime as dt
import ipaddress
import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
import yaml
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.parts import merged
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.accounts import with_secrets
from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca
from tests.releases import installed
from tests.support import ROOT
from tests.support.collection.modules import (
    execute,
    own_queue,  # noqa: F401
)
from tests.support.collection.nginx import nginx, rendered
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY, Endpoint
from tests.support.network import free_port
from tests.support.nodes import Nodes

MASTER = "a master secret of the client tests alone"
# The cluster's region. No client defaults to it, so each must get it from its generated config or
# from the server.
REGION = "eu-central-1"
# The version of the cluster's CA. Version 2 imitates a cluster after a CA rotation: clients trust
# both CAs, and the newer CA signs the server certificate.
CA_GENERATION = 2
GUIDE = (ROOT / "docs/applications.md").read_text() + (ROOT / "docs/notifications.md").read_text()


def example(heading: str, language: str) -> str:
    """Return the first code block in this language under a heading of the guides."""
    section = re.split(r"\n#+ ", f"\n{GUIDE}".partition(f"# {heading}\n")[2])[0]
    return re.findall(rf"^```{language}\n(.*?)^```", section, re.M | re.S)[0]


MANIFEST = {
    **yaml.safe_load(example("Applications", "yaml")),
    **yaml.safe_load(example("Immutable backups and object lock", "yaml")),
    "minio_configure_manifest_tests": {
        "users": [
            # This secret key has characters that are special in shells, INI files and URLs.
            {
                "name": "prefix",
                "secret_key": """a$b'c"d#e;f%g\\h/i+j=k@l:m`n""",
                "buckets": {"data/app": "read-write"},
            },
            {"name": "reader", "buckets": {"data": "read-only"}},
            {"name": "writer", "buckets": {"data/app": "write-only"}},
        ]
    },
}


def issue_certificate(folder: Path) -> None:
    """Fill MinIO's --certs-dir with one certificate for all nodes and nginx, signed by the cluster's CA."""
    ca = private_ca.derived(MASTER, "oracle1", CA_GENERATION)
    issuer = x509.load_pem_x509_certificate(ca.certificate.encode())
    key, now = ec.generate_private_key(ec.SECP256R1()), dt.datetime.now(dt.timezone.utc)
    names = [x509.DNSName("localhost"), x509.DNSName("oracle1.minio.internal")]
    names += [x509.IPAddress(ipaddress.ip_address(f"127.0.0.{node}")) for node in (1, 2, 3)]
    certificate = (
        x509.CertificateBuilder(
            issuer.subject,
            x509.Name.from_rfc4514_string("CN=minio1"),
            key.public_key(),
            x509.random_serial_number(),
            now.replace(tzinfo=None) - dt.timedelta(days=1),
            now.replace(tzinfo=None) + dt.timedelta(days=30),
        )
        .add_extension(x509.SubjectAlternativeName(names), False)
        .add_extension(
            x509.AuthorityKeyIdentifier.from_issuer_public_key(issuer.public_key()), False
        )
        .sign(serialization.load_pem_private_key(ca.key.encode(), None), hashes.SHA256())
    )
    pem = serialization.Encoding.PEM
    (folder / "CAs").mkdir()
    (folder / "CAs/ca.crt").write_text(ca.certificate)
    (folder / "public.crt").write_bytes(certificate.public_bytes(pem))
    (folder / "private.key").write_bytes(
        key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    )


@dataclass
class Site:
    """The test cluster, with root access."""

    directory: Path
    port: int
    ca: Path
    folders: dict[str, Path] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self.endpoint = f"https://127.0.0.1:{self.port}"
        self.root = Endpoint(self.endpoint, ca=str(self.ca), region=REGION).boto3()

    def module(self, name: str, /, **params: Any) -> dict[str, Any]:
        connection = {
            "endpoint": self.endpoint,
            "access_key": ACCESS_KEY,
            "secret_key": SECRET_KEY,
            "ca_path": str(self.ca),
        }
        result = execute(name, {**connection, **params}, check=False)
        assert not result.get("failed"), result["msg"]
        return result

    def apply(self, parts: dict[str, Any]) -> dict[str, Any]:
        secrets = derive.Secrets(MASTER, "oracle1")
        return self.module("apply", manifest=with_secrets(merged(parts), secrets))

    def write_folder(self, account: str, folder: Path, **variables: str) -> Path:
        """Run playbooks/credentials.yml, which writes an account's keys and client settings into a folder."""
        settings = {
            "minio_master_secret": MASTER,
            "minio_tls_ca_generation": CA_GENERATION,
            "minio_lb_address": "127.0.0.1",
            "minio_lb_port": self.port,
            "minio_server_settings": {"MINIO_SITE_REGION": REGION},
            **MANIFEST,
        }
        hosts = {"hosts": {"minio1": {"ansible_connection": "local"}}}
        inventory = self.directory / "hosts.json"
        inventory.write_text(
            json.dumps({"minio_server": hosts, "minio_lb": hosts, "all": {"vars": settings}})
        )
        chosen = {"minio_credentials": f"user:{account}", "minio_credentials_dir": str(folder)}
        playbook = [Path(sys.executable).with_name("ansible-playbook"), "playbooks/credentials.yml"]
        output([*playbook, "-i", inventory, "-e", json.dumps(chosen | variables)], ROOT)
        return folder

    def folder(self, account: str) -> Path:
        if account not in self.folders:
            self.folders[account] = self.write_folder(account, self.directory / f"{account}'s s3")
        return self.folders[account]

    def listing(self, bucket: str = "data") -> list[str]:
        listed = self.root.list_objects_v2(Bucket=bucket)
        return [found["Key"] for found in listed.get("Contents", [])]

    def read(self, key: str) -> bytes:
        return self.root.get_object(Bucket="data", Key=key)["Body"].read()


def output(command: list[Any], cwd: Path, **options: Any) -> str:
    """Run a command, assert that it succeeds, and return its stdout."""
    done = subprocess.run(
        command,
        cwd=cwd,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=600,
        check=False,
        **options,
    )
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
    return done.stdout


@dataclass
class Shell:
    """A shell for running S3 clients. It has an empty home directory, and only the environment variables that playbooks/credentials.yml wrote."""

    folder: Path
    home: Path

    def command(self, script: str, *programs: str | Path) -> list[str]:
        """Return the command line for a script. The directories of `programs` are added to PATH."""
        places = [*(str(Path(program).parent) for program in programs), os.environ["PATH"]]
        return [
            *("env", "-i", f"PATH={':'.join(places)}", f"HOME={self.home}"),
            "AWS_EC2_METADATA_DISABLED=true",
            *("sh", "-ec", f'. "$0"\n{script}', str(self.folder / "env")),
        ]

    def run(self, script: str, *programs: str | Path, **options: Any) -> str:
        return output(self.command(script, *programs), self.home, **options)

    def python(self, code: str, interpreter: str | Path = sys.executable) -> str:
        (self.home / "example.py").write_text(code)
        return self.run("python example.py", interpreter)


@pytest.fixture(scope="session")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    certs, drives, balancer = map(tmp_path_factory.mktemp, ("certs", "nodes", "balancer"))
    issue_certificate(certs)
    region = {"MINIO_SITE_REGION": REGION}
    with Nodes(drives, drives=2, environment=region, certs=certs, own_addresses=True) as nodes:
        addresses, port = [nodes.address(node) for node in nodes.all], free_port()
        tls = {
            "minio_tls_source": "private_ca",
            "minio_tls_dir": str(certs),
            "minio_master_secret": MASTER,
        }
        text = rendered(balancer, addresses, port, installed(), **tls)
        with nginx(balancer, text, port):
            started = Site(tmp_path_factory.mktemp("controller"), port, certs / "CAs/ca.crt")
            started.apply(MANIFEST)
            yield started


@pytest.fixture
def report(tmp_path: Path) -> bytes:
    """Create the file that the documented examples upload. It is larger than 16 MiB, so clients need several parts or chunks for it."""
    content = os.urandom(20 << 20)
    (tmp_path / "files").mkdir()
    (tmp_path / "files/report.pdf").write_bytes(content)
    return content


@pytest.fixture(autouse=True)
def empty_bucket(site: Site) -> None:
    for key in site.listing():
        site.root.delete_object(Bucket="data", Key=key)


@pytest.fixture(params=[pytest.param("app", marks=pytest.mark.nightly), "prefix"])
def shell(request: pytest.FixtureRequest, site: Site, tmp_path: Path) -> Shell:
    """A shell for an account with read-write access to the whole bucket, or to one prefix."""
    return Shell(site.folder(request.param), tmp_path)
