# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""verify.yml's check of the public certificate, against a TLS listener, and the reason for a failed order."""

from __future__ import annotations

import contextlib
import datetime
import json
import socket
import ssl
import threading

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from ansible_collections.oracle1.minio.plugins.module_utils._facts import acme
from ansible_collections.oracle1.minio.plugins.module_utils._operations import verify_services
from roles.minio_lb.files.minio_lb_acme import refusals

NAMES = ["s3.example.com", "photos.example.com"]
KEY = ec.generate_private_key(ec.SECP256R1())
PEM = serialization.Encoding.PEM


def issue(path, names, lifetime=90, left=60.5, issuer="public CA"):
    """Write a certificate with its key. Without names, it is the CA's own. Times are days."""
    end = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=left)
    subject, signer = (
        x509.Name.from_rfc4514_string(f"CN={one}") for one in ([*names, issuer][0], issuer)
    )
    usage = (
        x509.SubjectAlternativeName(map(x509.DNSName, names))
        if names
        else x509.BasicConstraints(ca=True, path_length=None)
    )
    made = x509.CertificateBuilder(signer, subject, KEY.public_key(), 1, None, None).add_extension(
        usage, critical=not names
    )
    for extension in (
        x509.SubjectKeyIdentifier(issuer.encode() if not names else b"leaf"),
        x509.AuthorityKeyIdentifier(issuer.encode(), None, None),
        x509.KeyUsage(True, False, False, False, False, not names, False, False, False),
    ):
        made = made.add_extension(extension, critical=False)
    made = made.not_valid_before(end - datetime.timedelta(days=lifetime)).not_valid_after(end)
    key = KEY.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    path.write_bytes(made.sign(KEY, hashes.SHA256()).public_bytes(PEM) + key)
    return path


@contextlib.contextmanager
def serving(certificate):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)

    def serve():
        with contextlib.suppress(OSError):
            while link := server.accept()[0]:
                with contextlib.suppress(OSError), link:
                    context.wrap_socket(link, server_side=True).close()

    with socket.create_server(("127.0.0.1", 0)) as server:
        threading.Thread(target=serve, daemon=True).start()
        yield server.getsockname()[1]
        server.shutdown(socket.SHUT_RDWR)


REFUSED = {"error.txt": "too many certificates"}
# The ordered certificate, files of the ACME script, whether nginx serves that certificate;
# whether the check passes, words of its detail, whether site.yml orders.
CASES = {
    "valid": ({}, {}, True, True, "on lb1: 60 days left or more", False),
    "45 days, about to be renewed": ({"lifetime": 45, "left": 13.9}, {}, True, True, "13 d", False),
    "6 days": ({"lifetime": 6, "left": 3.5}, {}, True, True, "3 days left or more", False),
    "ordered by 1.4.0": ({}, {"ordered.json": ""}, True, True, "60 days left or more", True),
    "staging CA": ({"issuer": "staging"}, {}, True, True, "WARNING: lb1 does not trust", False),
    "one renewal failed": ({"left": 29}, REFUSED, True, True, "WARNING: lb1 has not ren", True),
    "renewal overdue": ({"left": 20}, {}, True, True, "WARNING: lb1 has not renewed", True),
    "about to expire": ({"left": 10}, REFUSED, True, False, "too many certificates", True),
    "expired": ({"left": -1}, {}, True, False, "certificate has expired", True),
    "missing": (None, REFUSED, False, False, "succeeded (the last order failed: too many", True),
    "name added": ({"names": NAMES[:1]}, {}, True, False, f"for {NAMES[1]}: Hostname mis", True),
    "not loaded": ({}, {}, False, False, "nginx serves another certificate", True),
    "new CA refuses": ({}, {"order.json": "new", **REFUSED}, True, False, "earlier order", True),
}


@pytest.mark.parametrize("case", CASES)
def test_state_of_the_public_certificate_decides_the_check_and_the_order(
    case, tmp_path, monkeypatch
):
    ordered, files, is_served, ok, words, due = CASES[case]
    monkeypatch.setenv("SSL_CERT_FILE", str(issue(tmp_path / "ca.crt", [])))
    for name, text in {"order.json": "order", "ordered.json": "order", **files}.items():
        (tmp_path / name).write_text(text)
    if ordered is not None:
        issue(tmp_path / "public.crt", **{"names": NAMES, **ordered})
    # The cluster's own certificate has the public names, too.
    own = issue(tmp_path / "own.crt", NAMES, issuer="private CA")
    with serving(tmp_path / "public.crt" if is_served else own) as port:
        state = acme.state(NAMES, port, str(tmp_path), 10)
    (check,) = verify_services.check_public_names({"lb1": {"acme": state}, "lb2": None}, 14)
    assert (check["ok"], state["order_due"]) == (ok, due), check["detail"]
    assert words in check["detail"] and ("WARNING" in words) == ("WARNING" in check["detail"])


def test_there_is_no_check_without_public_names():
    assert verify_services.check_public_names({"lb1": {"ok": True}}, 14) == []


def test_reason_has_each_detail_of_the_ca_once_and_no_retried_nonce():
    def problem(kind, detail):
        return {"type": f"urn:ietf:params:acme:error:{kind}", "detail": detail}

    failed = {"challenges": [{"type": "http-01", "error": problem("dns", 'no "A" record')}]}
    responses = [problem("badNonce", "bad nonce"), failed, failed, problem("rateLimited", "wait")]
    log = "{cut off\n" + "".join(f"HTTP 400\n\n{json.dumps(one, indent=2)}\n" for one in responses)
    assert refusals(log) == ['no "A" record', "wait"]
