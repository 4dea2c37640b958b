# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""User-supplied certificates that MinIO would reject are rejected before they are installed."""

from __future__ import annotations

import datetime as dt
import http.server
import json
import os
import runpy
import ssl
import subprocess
import sys
import threading
from pathlib import Path
from urllib.parse import urlsplit

import pytest
import urllib3
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from ansible_collections.oracle1.minio.plugins.module_utils._api.transport import pools
from ansible_collections.oracle1.minio.plugins.modules.endpoint_info import probe
from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import certificates

ROOT = Path(__file__).parents[3]
PLAYBOOK = Path(sys.executable).parent / "ansible-playbook"
NOW = dt.datetime(2026, 6, 1, tzinfo=dt.timezone.utc)
PEM = serialization.Encoding.PEM
CERT, KEY, CA = certificates.CERTIFICATE, certificates.KEY, certificates.CA_BUNDLE


class Signed:
    """A test key and its X.509 certificate, which is signed by the CA `by`, or self-signed if there is none."""

    def __init__(self, name, by=None, names=(), days=(-100, 265), usage=None, signs=False):
        self.key = ec.generate_private_key(ec.SECP256R1())
        self.subject = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)])
        builder = (
            x509.CertificateBuilder()
            .subject_name(self.subject)
            .issuer_name((by or self).subject)
            .public_key(self.key.public_key())
            .serial_number(x509.random_serial_number())
            .not_valid_before(NOW + dt.timedelta(days[0]))
            .not_valid_after(NOW + dt.timedelta(days[1]))
        )
        if signs:
            builder = builder.add_extension(x509.BasicConstraints(True, None), True)
        if names:
            builder = builder.add_extension(
                x509.SubjectAlternativeName([x509.DNSName(one) for one in names]), False
            )
        if usage:
            builder = builder.add_extension(x509.ExtendedKeyUsage([usage]), False)
        self.certificate = builder.sign((by or self).key, hashes.SHA256())
        self.pem = self.certificate.public_bytes(PEM)

    def secret(self, password=None):
        protection = (
            serialization.BestAvailableEncryption(password)
            if password
            else serialization.NoEncryption()
        )
        return self.key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, protection)


ROOT_CA = Signed("root", days=(-100, 9000), signs=True)
INTERMEDIATE = Signed("between", ROOT_CA, days=(-100, 9000), signs=True)
HOST = Signed("minio1", INTERMEDIATE, ["minio1", "*.example.com"])
OTHER = Signed("minio2", INTERMEDIATE, ["minio2"])
CHAIN = HOST.pem + INTERMEDIATE.pem
GOOD = {CERT: CHAIN, KEY: HOST.secret(), CA: ROOT_CA.pem}


def validate(now=NOW, names=("minio1",), other_names=(), **changed):
    files = {name: (f"{name}.pem", content) for name, content in {**GOOD, **changed}.items()}
    return certificates.validate(
        files,
        dict.fromkeys(names, "for which the nodes ask"),
        dict.fromkeys(other_names, "where others ask"),
        now,
    )


def issued(by=INTERMEDIATE, **options):
    made = Signed("minio1", by, **{"names": ["minio1"], **options})
    return {CERT: made.pem + by.pem, KEY: made.secret()}


@pytest.mark.parametrize(
    ("changed", "problem"),
    [
        (
            issued(days=(-200, -1)),
            f"{CERT}: {CERT}.pem: CN=minio1 expired on 2026-05-31; use a certificate that is valid now",
        ),
        (
            issued(days=(1, 100)),
            f"{CERT}: {CERT}.pem: CN=minio1 is not valid before 2026-06-02 00:00 UTC",
        ),
        (
            issued(usage=x509.ExtendedKeyUsageOID.CLIENT_AUTH),
            f"{CERT}: {CERT}.pem is not a server certificate",
        ),
        (
            issued(names=["minio2"]),
            f"the certificate in {CERT}: {CERT}.pem does not cover minio1, for which the nodes ask (it covers minio2)",
        ),
        (
            issued(names=()),
            f"the certificate in {CERT}: {CERT}.pem does not cover minio1, for which the nodes ask (it covers nothing)",
        ),
        (issued(by=OTHER), f"{CERT}: {CERT}.pem was signed by CN=minio2, which is not a CA"),
        (
            {KEY: OTHER.secret()},
            f"{KEY}: {KEY}.pem does not match the certificate {CERT}.pem (CN=minio1)",
        ),
        (
            {KEY: HOST.secret(b"a passphrase")},
            f"{KEY}: {KEY}.pem: the private key has a passphrase",
        ),
        (
            {KEY: HOST.secret() + b"\n"},
            f"{KEY}: {KEY}.pem: the key file has more than one key, or lines after the key",
        ),
        (
            {
                KEY: b"-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n"
                + HOST.secret()
            },
            f"{KEY}: {KEY}.pem: the key file has more than one key",
        ),
        (
            {
                KEY: HOST.key.private_bytes(
                    serialization.Encoding.DER,
                    serialization.PrivateFormat.PKCS8,
                    serialization.NoEncryption(),
                )
            },
            f"{KEY}: {KEY}.pem: the file is not in PEM format; convert it with `openssl pkey -inform DER",
        ),
        (
            {CERT: INTERMEDIATE.pem + HOST.pem},
            f"{CERT}: {CERT}.pem begins with the certificate of CN=between; put the host's own certificate first",
        ),
        (
            {CERT: HOST.pem},
            f"{CERT}: {CERT}.pem does not chain to {CA}.pem ({CA}): CN=minio1 was signed by CN=between",
        ),
        (
            {CA: OTHER.pem},
            f"{CERT}: {CERT}.pem does not chain to {CA}.pem ({CA}): CN=between was signed by CN=root",
        ),
        # A CA file with only the intermediate certificate is rejected, because Python and OpenSSL need the root CA.
        (
            {CA: INTERMEDIATE.pem},
            f"{CERT}: {CERT}.pem does not chain to {CA}.pem ({CA}): CN=between was signed by CN=root",
        ),
        (
            {CERT: b"\xef\xbb\xbf" + CHAIN},
            f"{CERT}: {CERT}.pem: the PEM file begins with a byte order mark",
        ),
        (
            {CA: b"\xef\xbb\xbf" + ROOT_CA.pem},
            f"{CA}: {CA}.pem: the PEM file begins with a byte order mark",
        ),
        (
            {CA: b"for Zo\xeb\n" + ROOT_CA.pem},
            f"{CA}: {CA}.pem: the CA file has comments that are not in UTF-8",
        ),
        (
            {CERT: CHAIN.decode().encode("utf-16")},
            f"{CERT}: {CERT}.pem: the PEM file is saved as UTF-16",
        ),
        (
            {CA: ROOT_CA.pem.rstrip() + ROOT_CA.pem},
            f"{CA}: {CA}.pem: line {ROOT_CA.pem.count(10)} lacks a line break",
        ),
        (
            {CERT: ROOT_CA.pem.rstrip() + CHAIN},
            f"{CERT}: {CERT}.pem: line {ROOT_CA.pem.count(10)} lacks a line break",
        ),
        (
            {CA: ROOT_CA.pem + b"\xef\xbb\xbf" + ROOT_CA.pem},
            f"{CA}: {CA}.pem: the CA file has spaces or other",
        ),
        (
            {CERT: b" " + CHAIN},
            f"{CERT}: {CERT}.pem: the certificate file has spaces before -----BEGIN",
        ),
        (
            {CERT: CHAIN + b"# end\n"},
            f"{CERT}: {CERT}.pem: the certificate file has text after the last certificate",
        ),
        (
            {CERT: CHAIN + HOST.secret()},
            f"{CERT}: {CERT}.pem: the certificate file has PEM blocks that are not certificates (PRIVATE KEY)",
        ),
        (
            {CERT: HOST.certificate.public_bytes(serialization.Encoding.DER)},
            f"{CERT}: {CERT}.pem: the file is not in PEM format; convert it with `openssl x509 -inform DER",
        ),
        ({CERT: b"a text"}, f"{CERT}: {CERT}.pem: the file is neither a certificate nor a key"),
        ({CERT: b"\n"}, f"{CERT}: {CERT}.pem: the file is empty"),
        ({CERT: None}, f"{CERT}: {CERT}.pem: the path is not a file on the controller"),
        (
            {CERT: "no vault secrets"},
            f"{CERT}: {CERT}.pem: the file cannot be read: no vault secrets",
        ),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_error_for_an_unusable_certificate_or_key_file_names_its_variable_and_path(
    changed, problem
):
    (found,), warnings = validate(**changed)
    assert found.startswith(problem) and warnings == []
    assert "PRIVATE KEY-----" not in found


@pytest.mark.parametrize(
    "changed",
    [
        {},
        {name: content.replace(b"\n", b"\r\n") for name, content in GOOD.items()},
        {CERT: b"subject=minio1\n" + CHAIN + ROOT_CA.pem + b"\n"},
        {CA: OTHER.pem + ROOT_CA.pem},
        {CERT: ROOT_CA.pem, KEY: ROOT_CA.secret(), "names": ()},
    ],
    ids=[
        "unchanged",
        "CRLF line endings",
        "chain includes the root CA",
        "several CAs",
        "self-signed",
    ],
)
def test_certificate_files_that_minio_accepts_pass_validation(changed):
    assert validate(**changed) == ([], [])


def test_minor_certificate_problems_such_as_near_expiry_are_only_warnings():
    assert validate(NOW + dt.timedelta(240)) == (
        [],
        [f"{CERT}: {CERT}.pem expires on 2027-02-21; replace it soon"],
    )
    assert validate(other_names=["192.0.2.11"])[1] == [
        f"the certificate in {CERT}: {CERT}.pem does not cover 192.0.2.11, where others ask (it covers *.example.com, minio1)"
    ]
    problems, (warning,) = validate(**{CERT: HOST.pem, CA: ROOT_CA.pem + INTERMEDIATE.pem})
    assert problems == [] and warning.endswith(
        "which some clients reject; append CN=between, in this order"
    )


def test_wildcard_certificate_name_matches_exactly_one_dns_label():
    covered = {"*.example.com", "2001:db8::1"}
    assert certificates.covers(covered, "S3.example.com") and certificates.covers(
        covered, "2001:db8:0::1"
    )
    assert not any(
        certificates.covers(covered, name)
        for name in ("example.com", "a.s3.example.com", "192.0.2.1")
    )


def test_certificate_must_cover_the_names_that_peers_and_the_controller_connect_to():
    groups = {"minio_server": ["minio1", "minio2"], "minio_lb": ["lb1"]}
    hostvars = {
        name: {"inventory_hostname": name, "ansible_host": address}
        for name, address in (
            ("minio1", "192.0.2.11"),
            ("minio2", "192.0.2.12"),
            ("lb1", "192.0.2.21"),
        )
    }

    def asked(host, *endpoints, floating="", groups=groups):
        return tuple(
            list(names)
            for names in certificates.asked(
                host, groups, hostvars, "s3.internal", endpoints, floating
            )
        )

    assert asked("minio1", "https://192.0.2.21:9000") == (["minio1", "s3.internal"], [])
    assert asked("lb1", "https://192.0.2.21:9000") == (["192.0.2.21"], [])
    assert asked("lb1", "https://192.0.2.10:9000", floating="192.0.2.10") == (
        ["192.0.2.10"],
        ["192.0.2.21"],
    )
    # The name of an endpoint that is not this host, such as a cloud load balancer, is not required in the host's certificate.
    assert asked("lb1", "https://s3.example.com") == ([], ["192.0.2.21"])
    assert asked(
        "minio1",
        "https://192.0.2.11:9001",
        "https://192.0.2.12:9001",
        groups={"minio_server": ["minio1", "minio2"]},
    ) == (["minio1", "192.0.2.11"], [])


@pytest.mark.parametrize(
    ("covered", "missing"),
    [
        (["s3.example.com", "*.s3.example.com"], []),
        (["*.example.com"], ["*.s3.example.com"]),
        (["*.s3.example.com"], ["s3.example.com"]),
    ],
)
def test_load_balancer_certificate_must_cover_minio_domain_and_its_wildcard(covered, missing):
    groups = {"minio_server": ["minio1"], "minio_lb": ["lb1"]}
    hostvars = {name: {"inventory_hostname": name} for name in ("minio1", "lb1")}
    node, balancer = (
        certificates.asked(host, groups, hostvars, "s3.internal", [], domain="s3.example.com")[0]
        for host in hostvars
    )
    assert list(node) == ["minio1", "s3.internal"]
    problems, _warnings = validate(names=balancer, **issued(names=covered))
    assert [problem.split("does not cover ")[1].split(",")[0] for problem in problems] == missing


@pytest.mark.nightly
@pytest.mark.parametrize("playbook", ["preflight", pytest.param("role", marks=pytest.mark.gate)])
def test_expired_certificate_is_rejected_before_anything_is_installed(playbook, tmp_path):
    """Both preflight and the role minio_tls on its own reject an expired certificate, without connecting to the hosts."""
    made = Signed("minio1", ROOT_CA, ["minio1"], (-200, -100))
    for name, content in {
        "host.crt": made.pem,
        "host.key": made.secret(),
        "ca.crt": ROOT_CA.pem,
    }.items():
        (tmp_path / name).write_bytes(content)
    variables = {
        "minio_master_secret": "kV4v0m7sQp2XzR9cWb1LtY6nHd3FgJ8aUe5i",
        "minio_server_drives": [{"path": "/mnt/minio/drive1", "label": "MINIO1"}],
        "minio_tls_source": "files",
        "minio_tls_cert_file": "host.crt",
        "minio_tls_key_file": "host.key",
        "minio_tls_ca_file": "ca.crt",
        "minio_domain": "s3.example.com",
    }
    inventory, role = tmp_path / "hosts.json", tmp_path / "role.yml"
    hosts = {f"minio{number}": {"ansible_host": f"192.0.2.1{number}"} for number in (1, 2, 3)}
    inventory.write_text(json.dumps({"all": {"vars": variables}, "minio_server": {"hosts": hosts}}))
    role.write_text(
        json.dumps(
            [{"hosts": "minio_server", "gather_facts": False, "roles": ["oracle1.minio.minio_tls"]}]
        )
    )
    done = subprocess.run(
        [
            PLAYBOOK,
            role if playbook == "role" else ROOT / "playbooks/preflight.yml",
            "-i",
            inventory,
        ],
        cwd=tmp_path,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
        env={
            **os.environ,
            "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collections"),
            "ANSIBLE_SSH_EXECUTABLE": "/bin/false",
            "ANSIBLE_NOCOLOR": "1",
            "HOME": str(tmp_path),
        },
    )
    assert (
        done.returncode == 2
        and "host.crt: CN=minio1 expired on 2026-02-21; use a certificate that is valid now"
        in done.stdout + done.stderr
    )
    assert "does not cover *.s3.example.com, a name that clients need" in done.stdout + done.stderr
    assert "host_facts" not in done.stdout and "interpreter" not in done.stdout + done.stderr


@pytest.fixture
def served(tmp_path):
    """The URL of an HTTPS server on loopback. Its CAs have neither a key usage nor key identifiers."""
    host = Signed("localhost", INTERMEDIATE, ["localhost"], days=(-100, 9000))
    for name, content in {
        "host.pem": host.pem + INTERMEDIATE.pem + host.secret(),
        "ca.crt": ROOT_CA.pem,
        "other.crt": OTHER.pem,
    }.items():
        (tmp_path / name).write_bytes(content)
    server = http.server.HTTPServer(("127.0.0.1", 0), http.server.SimpleHTTPRequestHandler)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "host.pem")
    server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield f"https://localhost:{server.server_port}/"
    server.shutdown()
    server.server_close()


def test_health_check_on_localhost_verifies_the_ca_but_not_the_host_name(served, tmp_path):
    trusted, other = (
        probe(served.replace("localhost", "127.0.0.1"), str(tmp_path / name), 5)
        for name in ("ca.crt", "other.crt")
    )
    assert (trusted["ok"], trusted["error"]) == (True, "")
    assert not other["ok"] and "certificate verify failed" in other["error"]


def test_controller_accepts_a_ca_without_a_key_usage_and_still_verifies(served, tmp_path):
    def status(host, **trust):
        with pools(None, 5)["https"](host, urlsplit(served).port, retries=False, **trust) as pool:
            return pool.request("GET", "/").status

    ca = str(tmp_path / "ca.crt")
    assert status("localhost", ca_certs=ca) == 200
    for host, trust in (
        ("127.0.0.1", ca),
        ("localhost", str(tmp_path / "other.crt")),
        ("localhost", None),
    ):
        with pytest.raises(urllib3.exceptions.SSLError, match="certificate verify failed"):
            status(host, ca_certs=trust)


def test_scripts_on_hosts_accept_a_ca_without_a_key_usage(served, tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(ROOT / "plugins/module_utils/_api")
    ca = str(tmp_path / "ca.crt")
    collect = runpy.run_path(ROOT / "roles/minio_prometheus/files/collect.py")
    assert " 200 " in collect["fetch"](served, ca, "localhost")
    backup = runpy.run_path(ROOT / "roles/minio_backup/files/backup.py")
    where = {"endpoint": served, "access_key": "a", "secret_key": "b", "ca_file": ca}
    assert b"Directory listing" in backup["request"](where, "GET", "/")
