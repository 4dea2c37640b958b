# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Derive the cluster's private CA from the master secret, and plan the phases of a CA rotation.

A generation is one version of the CA. Nothing is stored on the controller: the files on the hosts
show which generations are trusted, and which one signs.
"""

from __future__ import annotations

import datetime as dt
import functools
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Callable

from .._secrets import derive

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
# The validity period of the CA certificate. The dates are fixed, so that every controller derives a
# byte-identical certificate at any time.
SINCE, UNTIL = dt.datetime(2026, 1, 1), dt.datetime(2049, 12, 31)


@dataclass(frozen=True)
class KeyPair:
    """A self-signed certificate and its private key in PEM, with the key's X.509 identifier."""

    certificate: str
    key: str
    identifier: str


# Returns the CA of a generation.
Maker = Callable[[int], KeyPair]


@functools.lru_cache(maxsize=16)
def key_pair(master: str, cluster: str, purpose: str, name: str, generation: int) -> KeyPair:
    """Derive a P-384 key and a self-signed certificate from the master secret.

    With the purpose `ca`, the certificate is a CA certificate.
    """
    if MISSING:
        raise ValueError(MISSING)
    # Derive 56 bytes for the 48-byte private key. The 64 extra bits make the bias of the modulo
    # below negligible (FIPS 186-5, A.2.1).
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


def derived(master: str, cluster: str, generation: int) -> KeyPair:
    """Derive the cluster's CA. `generation` is the CA's version, which each rotation increases.

    Each generation has its own subject, because some clients confuse two CAs with the same name.
    """
    return key_pair(
        master,
        cluster,
        "ca",
        f"{cluster} MinIO CA" + (f" {generation}" if generation > 1 else ""),
        generation,
    )


def kept(certificate: str, key: str, passphrase: str) -> KeyPair | None:
    """Load the CA that version 0.1.0 of this collection stored on the controller, if any."""
    certificates = _certificates(certificate)
    if not certificates:
        return None
    if len(certificates) > 1:
        raise ValueError(
            "ca.crt in minio_tls_ca_dir (.pki beside the inventory) holds two CAs, so a CA "
            "rotation is unfinished. Finish it with the collection version that started it: "
            "rotate_ca.yml -e minio_tls_rotation_until=dropped"
        )
    private = _opened(key, passphrase, "ca.key in minio_tls_ca_dir (.pki beside the inventory)")
    if private.public_key() != certificates[0].public_key():
        raise ValueError(
            "ca.key and ca.crt in minio_tls_ca_dir (.pki beside the inventory) do not belong "
            "together; restore both from a backup"
        )
    identifier = x509.SubjectKeyIdentifier.from_public_key(private.public_key())
    return KeyPair(_pem(certificates[0]), _plain(private), identifier.digest.hex(":"))


def recipient(secrets: derive.Secrets, former: tuple[str, str, str] = ("", "", "")) -> KeyPair:
    """The certificate that encrypts backups, with all keys that may decrypt one, the newest first.

    `former`: the certificate, key and passphrase that version 0.1.0 of this collection stored. They
    count as generation 1. The key is empty if the operator keeps it offline.
    """
    generation = secrets.generation("backup")
    pairs = [
        key_pair(one.master, one.cluster, "backup", f"{one.cluster} MinIO backups", number)
        for one in (secrets, *secrets.previous)
        for number in secrets.generations_so_far("backup")
    ]
    own = replace(pairs[0], key="".join(pair.key for pair in pairs))
    certificate, key, passphrase = former
    if key:
        place = "minio_backup_recipient_key_file (.backup/recipient.key beside the inventory)"
        own = replace(own, key=_plain(_opened(key, passphrase, place)) + own.key)
    return replace(own, certificate=certificate) if certificate and generation == 1 else own


def _opened(key: str, passphrase: str, place: str) -> Any:
    """Load a PEM private key. Errors contain neither the key nor the passphrase."""
    try:
        return serialization.load_pem_private_key(key.encode(), passphrase.encode() or None)
    except (TypeError, ValueError):
        raise ValueError(
            f"the private key {place} cannot be read: restore it from a backup, or correct its "
            "passphrase"
        ) from None


def _plain(private: Any) -> str:
    text: bytes = private.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    return text.decode()


@dataclass(frozen=True)
class Host:
    """The CA versions that a host trusts, and the version that signed the host's certificate.

    `foreign`: the names of trusted CAs that do not belong to this cluster.
    `is_replaced`: whether the host trusts the CA of a previous master secret.
    """

    trusted: frozenset[int]
    issuer: int | None
    foreign: tuple[str, ...]
    is_replaced: bool


def plan(
    master: str,
    cluster: str,
    generation: int,
    hosts: Mapping[str, Mapping[str, str]] | None = None,
    phase: str = "keep",
    former: KeyPair | None = None,
    previous: Iterable[str] = (),
    may_replace: bool = False,
) -> dict[str, Any]:
    """Decide which versions of the CA the hosts must trust, and which one signs certificates.

    plugins/lookup/authority.py documents the result.
    `hosts`: the PEM texts `ca` and `certificate` of each host, "" for a missing file.
    `former`: the CA of release 0.1.0, which counts as generation 0.
    `previous`: the previous master secrets. Their CAs are never trusted again.
    """

    def make(number: int) -> KeyPair:
        return former if former and number == 0 else derived(master, cluster, number)

    earlier = [functools.partial(derived, one, cluster) for one in previous]
    seen = {name: _host(files, make, earlier) for name, files in (hosts or {}).items()}
    replaced = [name for name, host in seen.items() if host.is_replaced]
    # The CA versions to trust: those that the hosts trust now, or else the configured version. A
    # call without hosts builds the CA bundle for clients. That bundle also has the previous
    # version, in case a rotation is in progress.
    trusted = set().union(*(host.trusted for host in seen.values())) or {
        generation,
        generation if hosts else 0 if former and generation < 3 else max(generation - 1, 1),
    }
    issuers = {host.issuer for host in seen.values() if host.issuer is not None}
    # Sign with the newest CA that has already issued a host's certificate. That is safe, because a
    # CA issues certificates only after all hosts trust it.
    signs = max(issuers or ({generation} if generation in trusted else trusted))
    problems = _problems(seen, cluster, generation, phase)
    if replaced and not may_replace:
        problems.append(
            f"the hosts {', '.join(replaced)} still have the CA of a previous master secret. Only "
            "a whole run replaces it, because MinIO stops meanwhile: run site.yml, without --limit "
            "and --tags. If a node is down and cannot return, add -e minio_server_allow_down=true"
        )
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
        # `due` says which phases of a CA rotation must still run. An interrupted run can leave
        # files that the services have not loaded yet, so a phase is repeated until the next phase
        # has started on some host. Otherwise servers could reject each other's certificates, or
        # load balancers could still present old ones.
        "due": {
            "trust": late or any(generation not in host.trusted for host in seen.values()),
            "issue": late or (bool(seen) and not started),
            "drop": any(host.trusted != {generation} for host in seen.values()),
        },
        "replaced": replaced,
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
            f"the hosts {', '.join(names)} trust another CA than this inventory's: {other}. "
            "Continuing would replace every certificate, and the nodes would no longer trust each "
            f"other. Correct {derive.MASTER} or {derive.CLUSTER} ({cluster}); for a cluster of "
            "collection release 0.1.0, restore ca.crt and ca.key to .pki beside the inventory. If "
            f"you are changing the master secret, put the old one into {derive.PREVIOUS}. If it is "
            "lost, see docs/emergencies.md#the-vault-is-lost"
        )
    if generation == 1 and phase != "keep" and any(0 in host.trusted for host in seen.values()):
        found.append(
            "the hosts have the CA of release 0.1.0 of this collection, which has the same name "
            "as the new CA (generation 1), and some clients confuse two CAs with the same name; "
            "set minio_tls_ca_generation: 2 (it is 1)"
        )
    newest = max((number for host in seen.values() for number in host.trusted), default=0)
    if newest > generation:
        found.append(
            f"the hosts are at generation {newest} of the cluster's CA, which is newer than the "
            f"inventory's; set minio_tls_ca_generation: {newest} (it is {generation})"
        )
    late = [name for name, host in seen.items() if generation not in host.trusted]
    if phase == "issue" and late:
        found.append(
            f"{', '.join(late)} do not trust generation {generation} of the CA yet, so that CA "
            "must not sign certificates; run rotate_ca.yml again"
        )
    old = [name for name, host in seen.items() if host.issuer != generation]
    if phase == "drop" and old:
        found.append(
            f"{', '.join(old)} still have certificates of an older CA, so that CA must stay "
            "trusted; run rotate_ca.yml again"
        )
    return found


def _host(files: Mapping[str, str], make: Maker, earlier: Sequence[Maker]) -> Host:
    trusted, foreign, is_replaced = set(), [], False
    for certificate in _certificates(files.get("ca")):
        number = _generation(certificate, make)
        if number is not None:
            trusted.add(number)
        elif any(_generation(certificate, one) for one in earlier):
            is_replaced = True
        else:
            sha256 = certificate.fingerprint(hashes.SHA256()).hex(":").upper()
            foreign.append(f"{certificate.subject.rfc4514_string()} (SHA-256 {sha256})")
    own = _certificates(files.get("certificate"))
    issuer = next(
        (number for number in trusted if own and _signer(own[0]) == make(number).identifier), None
    )
    return Host(frozenset(trusted), issuer, tuple(foreign), is_replaced)


def _generation(certificate: Any, make: Maker) -> int | None:
    """Which version of the cluster's CA this certificate is, or None for an unrelated CA."""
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
