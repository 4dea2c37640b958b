# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate user-supplied certificates and keys by the rules that MinIO applies.

Those rules are in internal/config/certs.go of github.com/minio/minio at 7aac2a2c5b7c.
"""

from __future__ import annotations

import datetime as dt
import ipaddress
import re
from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import urlsplit

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from .._network.addresses import entry_address, peer_address
from .private_ca import MISSING

if not MISSING:
    from cryptography import x509
    from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
    from cryptography.hazmat.primitives import serialization

CERTIFICATE, KEY, CA_BUNDLE = "minio_tls_cert_file", "minio_tls_key_file", "minio_tls_ca_file"
SOON = dt.timedelta(days=30)
_BLOCK = re.compile(
    rb"^-----BEGIN ([A-Z0-9 ]+)-----.*?^-----END \1-----[ \t]*\r?(?:\n|\Z)", re.M | re.S
)


class UnusableFile(ValueError):
    """A certificate, key or CA file is unusable. The message has the reason and the fix."""


def validate(
    files: Mapping[str, tuple[str, bytes | str | None]],
    names: Mapping[str, str],
    other_names: Mapping[str, str] | None = None,
    now: dt.datetime | None = None,
) -> tuple[list[str], list[str]]:
    """Validate a host's TLS certificate, key and CA bundle. Return (problems, warnings).

    `files`: path and content by variable. The content is None for a missing file, or a string with
    the error for an unreadable one.
    `names`: the names that the certificate must cover, each with the reason.
    `other_names`: names whose absence only causes a warning.
    """
    if MISSING:
        return [MISSING], []
    problems: list[str] = []
    read: dict[str, Any] = {}
    for variable, reader in ((CERTIFICATE, _chain), (KEY, _key), (CA_BUNDLE, _ca_bundle)):
        path, content = files[variable]
        try:
            read[variable] = reader(_text(variable, path, content))
        except UnusableFile as error:
            problems.append(f"{variable}: {path}: {error}" if path else f"{variable}: {error}")
    if problems:
        return problems, []
    paths = {variable: path for variable, (path, _content) in files.items()}
    chain, now = read[CERTIFICATE], now or dt.datetime.now(dt.timezone.utc)
    problems += _check_key_pair(paths, chain, read[KEY])
    if problems:
        return problems, []
    own = f"{CERTIFICATE}: {paths[CERTIFICATE]}"
    signers, warnings = _check_chain(paths, chain, read[CA_BUNDLE], problems)
    problems += _check_dates(own, [chain[0], *signers], now)
    problems += _check_usage(own, chain[0])
    covered = _names(chain[0])
    problems += _check_names(own, covered, names)
    warnings += _check_names(own, covered, other_names or {})
    end = min(one.not_valid_after_utc for one in [chain[0], *signers])
    if now < end < now + SOON:
        warnings.append(f"{own} expires on {end:%Y-%m-%d}; replace it soon")
    return problems, warnings


def asked(
    host: str,
    groups: Mapping[str, Sequence[str]],
    hostvars: Mapping[str, Mapping[str, Any]],
    shared: str,
    endpoints: Sequence[str],
    floating: str = "",
    domain: str = "",
) -> tuple[dict[str, str], dict[str, str]]:
    """Return the names that a host's TLS certificate must cover, and those that it should.

    `shared`, `endpoints`, `floating` and `domain` are minio_tls_shared_name, minio_api_endpoint,
    minio_lb_address and minio_domain.
    """
    nodes, balancers, monitors = (
        list(groups.get(name) or ()) for name in ("minio_server", "minio_lb", "minio_monitoring")
    )
    names: dict[str, str] = {}
    others: dict[str, str] = {}
    if host in nodes:
        names[host] = (
            "the host name that the other nodes connect to; get a certificate for that name"
        )
        if balancers or monitors:
            names[shared] = (
                "the name that load balancers and Prometheus expect in a node's certificate; set "
                "minio_tls_shared_name to a name that the certificates of all nodes have"
            )
    if host in (balancers or nodes):
        own = {entry_address(hostvars[host]), peer_address(hostvars[host], True), host, floating}
        for endpoint in endpoints:
            place = urlsplit(str(endpoint)).hostname or ""
            if place in own - {""}:
                names.setdefault(
                    place,
                    "the name that the controller connects to (minio_api_endpoint); get a "
                    "certificate for that name, or set minio_api_endpoint to an https:// URL with "
                    "a name that the certificate has",
                )
        for name in (domain, f"*.{domain}") if domain else ():
            names.setdefault(
                name,
                "a name that clients need for virtual-host style requests (minio_domain); get a "
                "certificate for that name",
            )
    if host in balancers + monitors:
        others[peer_address(hostvars[host])] = (
            "the address that other hosts connect to; unless the certificate has that address, mc "
            "on the nodes or Prometheus will fail to connect"
        )
    return names, {name: why for name, why in others.items() if name not in names}


def _text(variable: str, path: str, content: bytes | str | None) -> bytes:
    """Return a TLS file's content if it is in PEM format. Otherwise raise UnusableFile."""
    if not path:
        raise UnusableFile(
            "the variable is empty; with minio_tls_source: files, set it to a path on the "
            "controller"
        )
    if content is None:
        raise UnusableFile("the path is not a file on the controller; correct the path")
    if isinstance(content, str):
        raise UnusableFile(f"the file cannot be read: {content}")
    if not content.strip():
        raise UnusableFile("the file is empty; copy it again")
    if content.startswith((b"\xff\xfe", b"\xfe\xff")):
        raise UnusableFile("the PEM file is saved as UTF-16; save it as ASCII or UTF-8")
    if content.startswith(b"\xef\xbb\xbf"):
        raise UnusableFile(
            "the PEM file begins with a byte order mark, which MinIO does not read; save it as "
            "UTF-8 without one"
        )
    if b"-----BEGIN " not in content:
        what = "pkey" if variable == KEY else "x509"
        raise UnusableFile(
            f"the file is not in PEM format; convert it with `openssl {what} -inform DER -in "
            f"{path} -out NEW`, or convert a .pfx or .p12 file with `openssl pkcs12 -in {path} "
            "-nodes`"
            if content.startswith(b"\x30")
            else "the file is neither a certificate nor a key; use a PEM file that starts with "
            "-----BEGIN"
        )
    if joined := re.search(rb"-----END [A-Z0-9 ]+-----[ \t]*[^ \t\r\n]", content):
        line = content.count(b"\n", 0, joined.start()) + 1
        raise UnusableFile(
            f"line {line} lacks a line break after its -----END marker, as if two files were "
            "joined; add the line break"
        )
    return content


def _certificates(content: bytes) -> list[Any]:
    if b"-----BEGIN PKCS7-----" in content:
        raise UnusableFile(
            "the file is in PKCS #7 format; convert it to PEM with `openssl pkcs7 -print_certs`"
        )
    try:
        return x509.load_pem_x509_certificates(content)
    except ValueError as error:
        raise UnusableFile(
            f"the file has no readable certificate ({error}); copy the file again from its source"
        ) from None


def _chain(content: bytes) -> list[Any]:
    blocks = list(_BLOCK.finditer(content))
    others = {str(block[1], "ascii") for block in blocks} - {"CERTIFICATE"}
    if others:
        raise UnusableFile(
            "the certificate file has PEM blocks that are not certificates "
            f"({join(sorted(others))}); remove those blocks"
        )
    found = _certificates(content)
    if len(blocks) != len(found):
        raise UnusableFile(
            "the certificate file has spaces before -----BEGIN; remove them, because MinIO skips "
            "such a line"
        )
    if content[blocks[-1].end() :].strip():
        raise UnusableFile(
            "the certificate file has text after the last certificate, which MinIO rejects; "
            "remove that text"
        )
    return found


def _key(content: bytes) -> Any:
    if b"ENCRYPTED" in content:
        raise UnusableFile(
            "the private key has a passphrase, which MinIO cannot prompt for; remove the "
            "passphrase with `openssl pkey`"
        )
    blocks = list(_BLOCK.finditer(content))
    if len(blocks) != 1 or content[blocks[0].end() :]:
        raise UnusableFile(
            "the key file has more than one key, or lines after the key, which MinIO rejects; "
            "keep only the block from -----BEGIN to -----END of the private key"
        )
    try:
        return serialization.load_pem_private_key(content, None)
    except (ValueError, TypeError, UnsupportedAlgorithm):
        raise UnusableFile(
            "the key file has no readable private key; copy the file again from its source"
        ) from None


def _ca_bundle(content: bytes) -> list[Any]:
    try:
        content.decode()
    except UnicodeDecodeError:
        # The CA bundle is passed to modules as a string, so it must be valid UTF-8.
        raise UnusableFile(
            "the CA file has comments that are not in UTF-8; keep only the blocks from -----BEGIN "
            "to -----END"
        ) from None
    found = _certificates(content)
    if len(found) > sum(block[1].endswith(b"CERTIFICATE") for block in _BLOCK.finditer(content)):
        raise UnusableFile(
            "the CA file has spaces or other characters before -----BEGIN or -----END; remove "
            "them, because MinIO skips such a certificate"
        )
    return found


def _check_key_pair(paths: Mapping[str, str], chain: Sequence[Any], key: Any) -> list[str]:
    fits = [one for one in chain if one.public_key() == key.public_key()]
    if not fits:
        return [
            f"{KEY}: {paths[KEY]} does not match the certificate {paths[CERTIFICATE]} "
            f"({_name(chain[0])}); use the key that belongs to that certificate"
        ]
    if fits[0] != chain[0]:
        return [
            f"{CERTIFICATE}: {paths[CERTIFICATE]} begins with the certificate of "
            f"{_name(chain[0])}; put the host's own certificate first, then the one that signed "
            "it, and so on"
        ]
    return []


def _signed(one: Any, by: Any) -> bool:
    try:
        one.verify_directly_issued_by(by)
    except (ValueError, TypeError, InvalidSignature, UnsupportedAlgorithm):
        return False
    return True


def _may_sign(certificate: Any) -> bool:
    try:
        return certificate.extensions.get_extension_for_class(x509.BasicConstraints).value.ca
    except x509.ExtensionNotFound:
        return certificate.version == x509.Version.v1


def _check_chain(
    paths: Mapping[str, str], chain: Sequence[Any], trusted: Sequence[Any], problems: list[str]
) -> tuple[list[Any], list[str]]:
    """Follow the host certificate's issuers up to a trusted root CA. Return (issuers, warnings)."""
    signers: list[Any] = []
    last = chain[0]
    while not (last in trusted and _signed(last, last)):
        signer = next(
            (one for one in [*trusted, *chain[1:]] if one not in signers and _signed(last, one)),
            None,
        )
        if signer is None or signer == last:
            problems.append(
                f"{CERTIFICATE}: {paths[CERTIFICATE]} does not chain to {paths[CA_BUNDLE]} "
                f"({CA_BUNDLE}): {_name(last)} was signed by {_name(last, 'issuer')}; add that "
                "issuer's certificate to the certificate file if it is an intermediate CA, or to "
                "the CA file if it is a root CA"
            )
            return signers, []
        if not _may_sign(signer):
            problems.append(
                f"{CERTIFICATE}: {paths[CERTIFICATE]} was signed by {_name(signer)}, which is "
                "not a CA (it lacks CA:TRUE), so every client rejects it; reissue the signing "
                "certificate with openssl's basicConstraints=critical,CA:TRUE"
            )
            return signers, []
        signers.append(signer)
        last = signer
    sent = [one for one in signers if one != last]
    if sent == list(chain[1 : len(sent) + 1]):
        return signers, []
    return signers, [
        f"{CERTIFICATE}: {paths[CERTIFICATE]} lacks an intermediate certificate, or has the "
        "chain in the wrong order, which some clients reject; append "
        f"{join(_name(one) for one in sent)}, in this order"
    ]


def _check_dates(place: str, certificates: Sequence[Any], now: dt.datetime) -> list[str]:
    found = []
    for one in certificates:
        if one.not_valid_after_utc < now:
            found.append(f"{place}: {_name(one)} expired on {one.not_valid_after_utc:%Y-%m-%d}")
        elif one.not_valid_before_utc > now:
            found.append(
                f"{place}: {_name(one)} is not valid before "
                f"{one.not_valid_before_utc:%Y-%m-%d %H:%M} UTC"
            )
    return [f"{text}; use a certificate that is valid now" for text in found]


def _check_usage(place: str, certificate: Any) -> list[str]:
    try:
        usage = certificate.extensions.get_extension_for_class(x509.ExtendedKeyUsage).value
    except x509.ExtensionNotFound:
        return []
    allowed = {
        x509.ExtendedKeyUsageOID.SERVER_AUTH,
        x509.ExtendedKeyUsageOID.ANY_EXTENDED_KEY_USAGE,
    }
    if allowed & set(usage):
        return []
    return [f"{place} is not a server certificate; get one with the extended key usage serverAuth"]


def _names(certificate: Any) -> set[str]:
    """The certificate's subject alternative names. Clients ignore its common name."""
    try:
        found = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return set()
    return {name.lower() for name in found.get_values_for_type(x509.DNSName)} | {
        str(address) for address in found.get_values_for_type(x509.IPAddress)
    }


def covers(covered: set[str], name: str) -> bool:
    """Whether a certificate with the names `covered` is valid for this name or address."""
    try:
        return str(ipaddress.ip_address(name)) in covered
    except ValueError:
        plain = name.lower().rstrip(".")
        return plain in covered or f"*.{plain.partition('.')[2]}" in covered


def _check_names(place: str, covered: set[str], names: Mapping[str, str]) -> list[str]:
    return [
        f"the certificate in {place} does not cover {name}, {why} (it covers "
        f"{join(sorted(covered)) or 'nothing'})"
        for name, why in names.items()
        if not covers(covered, name)
    ]


def _name(certificate: Any, part: str = "subject") -> str:
    return str(getattr(certificate, part).rfc4514_string()) or "a certificate without a name"
