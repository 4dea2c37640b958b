# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The private CA, derived from the master secret, and how far hosts are to its next generation.

Nothing is kept on a controller: which generations are trusted, and which one signs, is read from
the hosts' own files.
"""

from __future__ import annotations

import datetime as dt
import functools
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any, Callable

from . import _derive as derive

try:
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization
    from cryptography.hazmat.primitives.asymmetric import ec

    MISSING = ""
except ImportError as error:
    MISSING = (
        f"{error}; install the Python library cryptography, 45 or later, where ansible-playbook "
        "runs"
    )

P384_ORDER = int(
    "FFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF"
    "C7634D81F4372DDF581A0DB248B0A77AECEC196ACCC52973",
    16,
)
# Fixed, because the certificate must be the same to the byte whenever and wherever it is made.
SINCE, UNTIL = dt.datetime(2026, 1, 1), dt.datetime(2049, 12, 31)
PHASES = ("keep", "trust", "issue", "drop")


@dataclass(frozen=True)
class KeyPair:
    """A certificate that signs itself, with its key, as texts in PEM.

    The key identifier is written as it is shown (aa:bb:...).
    """

    certificate: str
    key: str
    identifier: str


@functools.lru_cache(maxsize=16)
def key_pair(master: str, cluster: str, purpose: str, name: str, generation: int) -> KeyPair:
    """A P-384 key and its certificate for `name`; with the purpose `ca` it may sign others."""
    if MISSING:
        raise ValueError(MISSING)
    # FIPS 186-5, A.2.1: from 64 bits more than the order has, no number is likelier than another.
    number = int.from_bytes(derive.octets(master, 56, cluster, purpose, "key", generation), "big")
    key = ec.derive_private_key(number % (P384_ORDER - 1) + 1, ec.SECP384R1())
    identifier = x509.SubjectKeyIdentifier.from_public_key(key.public_key())
    subject = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)])
    signs = purpose == "ca"
    usage = x509.KeyUsage(False, False, False, False, not signs, signs, signs, False, False)
    builder = (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(subject)
        .public_key(key.public_key())
        .serial_number(int.from_bytes(identifier.digest[:19], "big"))
        .not_valid_before(SINCE)
        .not_valid_after(UNTIL)
        .add_extension(x509.BasicConstraints(signs, 0 if signs else None), critical=True)
        .add_extension(usage, critical=True)
        .add_extension(identifier, critical=False)
    )
    certificate = builder.sign(key, hashes.SHA256(), ecdsa_deterministic=True)
    return KeyPair(_pem(certificate), _plain(key), identifier.digest.hex(":"))


def authority(master: str, cluster: str, generation: int) -> KeyPair:
    """One generation of the cluster's CA.

    Each has its own name: of two with the same one some clients take the wrong one.
    """
    return key_pair(
        master,
        cluster,
        "ca",
        f"{cluster} MinIO CA" + (f" {generation}" if generation > 1 else ""),
        generation,
    )


def kept(certificate: str, key: str, passphrase: str) -> KeyPair | None:
    """The CA that release 0.1.0 has left on the controller, if any."""
    certificates = _certificates(certificate)
    if not certificates:
        return None
    if len(certificates) > 1:
        raise ValueError(
            "ca.crt in minio_tls_ca_dir (.pki beside the inventory) holds two CAs, of which one "
            "replaces the other. End that with the release that began it: rotate_ca.yml -e "
            "minio_tls_rotation_until=dropped"
        )
    private = _opened(key, passphrase, "ca.key in minio_tls_ca_dir (.pki beside the inventory)")
    if private.public_key() != certificates[0].public_key():
        raise ValueError(
            "ca.key and ca.crt in minio_tls_ca_dir (.pki beside the inventory) do not belong "
            "together; bring back both from a backup"
        )
    identifier = x509.SubjectKeyIdentifier.from_public_key(private.public_key())
    return KeyPair(_pem(certificates[0]), _plain(private), identifier.digest.hex(":"))


def recipient(
    master: str, cluster: str, generation: int, former: tuple[str, str, str] = ("", "", "")
) -> KeyPair:
    """Who opens the backups.

    `former`: certificate, key and passphrase that release 0.1.0 has left. They stay the first
    generation. Its key may lie in a safe.
    """
    own = key_pair(master, cluster, "backup", f"{cluster} MinIO backups", generation)
    certificate, key, passphrase = former
    if key:
        place = "minio_backup_recipient_key_file (.backup/recipient.key beside the inventory)"
        own = replace(own, key=_plain(_opened(key, passphrase, place)) + own.key)
    return replace(own, certificate=certificate) if certificate and generation == 1 else own


def _opened(key: str, passphrase: str, place: str) -> Any:
    """The private key in this text. Neither it nor the passphrase is part of an error."""
    try:
        return serialization.load_pem_private_key(key.encode(), passphrase.encode() or None)
    except (TypeError, ValueError):
        raise ValueError(
            f"{place} cannot be read: bring it back from a backup, or correct its passphrase"
        ) from None


def _plain(private: Any) -> str:
    text: bytes = private.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    return text.decode()


@dataclass(frozen=True)
class Host:
    """Generations that a host trusts, and the one that issued its certificate.

    `foreign` has the names of CAs that are not ours.
    """

    trusted: frozenset[int]
    issuer: int | None
    foreign: tuple[str, ...]


def host_certificates(
    hosts: Iterable[str], hostvars: Mapping[str, Mapping[str, Any]]
) -> dict[str, Any]:
    """The certificates of each host as this run has last read them, if it has."""
    found = {}
    for host in hosts:
        variables = hostvars[host]
        seen = variables.get("__minio_host_state", variables.get("__minio_preflight_host")) or {}
        if "facts" in seen:
            found[host] = seen["facts"]["certificates"]
    return found


def plan(
    master: str,
    cluster: str,
    generation: int,
    hosts: Mapping[str, Mapping[str, str]] | None = None,
    phase: str = "keep",
    former: KeyPair | None = None,
) -> dict[str, Any]:
    """What hosts should trust and who signs. Documented in plugins/lookup/authority.py.

    `hosts` has the texts `ca` and `certificate` of each host, "" for a file that is not there.
    `former` is generation 0.
    """

    def make(number: int) -> KeyPair:
        return former if former and number == 0 else authority(master, cluster, number)

    seen = {name: _host(files, make, generation) for name, files in (hosts or {}).items()}
    # Whoever asks without the hosts is a client: it trusts both while one follows the other.
    trusted = set().union(*(host.trusted for host in seen.values())) or {
        generation,
        generation if hosts else 0 if former and generation < 3 else max(generation - 1, 1),
    }
    issuers = {host.issuer for host in seen.values() if host.issuer is not None}
    # Everybody trusts the newest that has signed anything, because nothing is signed before that.
    signs = max(issuers or ({generation} if generation in trusted else trusted))
    problems = _problems(seen, cluster, generation, phase)
    if phase == "trust":
        trusted |= {generation}
    elif phase == "issue":
        signs = generation
    elif phase == "drop":
        trusted, signs = {generation}, generation
    late = any(host.issuer != generation for host in seen.values())
    started = any(host.trusted == {generation} for host in seen.values())
    signer = make(signs)
    return {
        "certificate": signer.certificate,
        "key": signer.key,
        "identifier": signer.identifier,
        "bundle": "".join(make(number).certificate for number in sorted(trusted)),
        "trusted": sorted(trusted),
        "signs": signs,
        # A killed run may have installed files that the services have not read. So a phase is
        # repeated until the next one has begun on some host: servers that do not trust the new CA
        # would refuse each other, and load balancers must show its certificates.
        "due": {
            "trust": late or any(generation not in host.trusted for host in seen.values()),
            "issue": late or (bool(seen) and not started),
            "drop": any(host.trusted != {generation} for host in seen.values()),
        },
        "problems": problems,
    }


def _problems(seen: Mapping[str, Host], cluster: str, generation: int, phase: str) -> list[str]:
    found = []
    foreign: dict[str, list[str]] = {}
    for name, host in seen.items():
        for other in host.foreign if not host.trusted else ():
            foreign.setdefault(other, []).append(name)
    for other, names in foreign.items():
        found.append(
            f"{', '.join(names)} trust another CA than this inventory's: {other}. With a new one "
            "every certificate would be replaced, and the nodes would no longer trust each other. "
            f"Correct {derive.MASTER} or {derive.CLUSTER} ({cluster}); for a cluster of release "
            "0.1.0 bring back ca.crt and ca.key into .pki beside the inventory"
        )
    if generation == 1 and phase != "keep" and any(0 in host.trusted for host in seen.values()):
        found.append(
            "the hosts have the CA of release 0.1.0, whose name is that of generation 1, and of "
            "two with one name some clients take the wrong one; set minio_tls_ca_generation: 2 "
            "(it is 1)"
        )
    newest = max((number for host in seen.values() for number in host.trusted), default=0)
    if newest > generation:
        found.append(
            f"the hosts are at generation {newest} of the cluster's CA; set "
            f"minio_tls_ca_generation: {newest} (it is {generation})"
        )
    late = [name for name, host in seen.items() if generation not in host.trusted]
    if phase == "issue" and late:
        found.append(
            f"{', '.join(late)} do not trust generation {generation} of the CA yet, so it must not "
            "sign; run rotate_ca.yml again"
        )
    old = [name for name, host in seen.items() if host.issuer != generation]
    if phase == "drop" and old:
        found.append(
            f"{', '.join(old)} still have certificates of an older CA, so it must stay trusted; "
            "run rotate_ca.yml again"
        )
    return found


def _host(files: Mapping[str, str], make: Callable[[int], KeyPair], newest: int) -> Host:
    trusted, foreign = set(), []
    for certificate in _certificates(files.get("ca")):
        number = _generation(certificate, make)
        if number is not None:
            trusted.add(number)
        else:
            sha256 = certificate.fingerprint(hashes.SHA256()).hex(":").upper()
            foreign.append(f"{certificate.subject.rfc4514_string()} (SHA-256 {sha256})")
    own = _certificates(files.get("certificate"))
    issuer = next(
        (number for number in trusted if own and _signer(own[0]) == make(number).identifier), None
    )
    return Host(frozenset(trusted), issuer, tuple(foreign))


def _generation(certificate: Any, make: Callable[[int], KeyPair]) -> int | None:
    """Which generation of our CA this is; its name says which one it would be, but for 0."""
    if make(0).certificate == _pem(certificate):
        return 0
    names = certificate.subject.get_attributes_for_oid(x509.NameOID.COMMON_NAME)
    named = re.search(r" MinIO CA(?: ([1-9]\d{0,3}))?$", str(names[0].value) if names else "")
    number = int(named.group(1) or 1) if named else 0
    return number if number and make(number).certificate == _pem(certificate) else None


def _signer(certificate: Any) -> str:
    try:
        extension = certificate.extensions.get_extension_for_class(x509.AuthorityKeyIdentifier)
    except x509.ExtensionNotFound:
        return ""
    return (extension.value.key_identifier or b"").hex(":")


def _certificates(text: str | None) -> list[Any]:
    try:
        return x509.load_pem_x509_certificates(str(text or "").encode())
    except ValueError:
        return []


def _pem(certificate: Any) -> str:
    return certificate.public_bytes(serialization.Encoding.PEM).decode()
