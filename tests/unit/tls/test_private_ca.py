"""Tests for deriving the CA from the master secret, and for which CAs the hosts trust during a CA rotation."""

from __future__ import annotations

import datetime as dt
from typing import Any

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca

MASTER, CLUSTER = "a master secret of the tests, long enough", "oracle1"


def ca(generation: int) -> str:
    return private_ca.derived(MASTER, CLUSTER, generation).certificate


def certificate(generation: int) -> str:
    """Return a host certificate that is signed by the given version (`generation`) of the CA."""
    signer = private_ca.derived(MASTER, CLUSTER, generation)
    key, issuer = (
        ec.generate_private_key(ec.SECP256R1()),
        x509.load_pem_x509_certificate(signer.certificate.encode()),
    )
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "minio1")])
    identifier = x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(
        issuer.extensions.get_extension_for_class(x509.SubjectKeyIdentifier).value
    )
    builder = (
        x509.CertificateBuilder()
        .subject_name(name)
        .issuer_name(issuer.subject)
        .public_key(key.public_key())
        .serial_number(1)
        .not_valid_before(dt.datetime(2026, 1, 1))
        .not_valid_after(dt.datetime(2027, 1, 1))
        .add_extension(identifier, False)
    )
    private = serialization.load_pem_private_key(signer.key.encode(), None)
    return builder.sign(private, hashes.SHA256()).public_bytes(serialization.Encoding.PEM).decode()


def host(trusted: tuple[int, ...], issuer: int | None = None) -> dict[str, str]:
    return {
        "ca": "".join(ca(number) for number in trusted),
        "certificate": certificate(issuer) if issuer else "",
    }


def plan(generation: int, hosts: dict[str, Any], phase: str = "keep") -> dict[str, Any]:
    return private_ca.plan(MASTER, CLUSTER, generation, hosts, phase)


def test_same_master_secret_always_derives_the_same_passwords_and_ca() -> None:
    """If the derived passwords or the CA changed, the credentials of every existing cluster would become invalid."""
    assert derive.secret(MASTER, CLUSTER, "user:ocr") == "eikbgW6ygBLkX7Po3f6y8mP9GexNi5a9GjEmb4r1"
    assert (
        x509.load_pem_x509_certificate(ca(1).encode()).fingerprint(hashes.SHA256()).hex()
        == "56a3e8b5af815d39e1133e3854a70703fb66909d7bd583d8e5d5118d2cb3b7a8"
    )


def test_key_derivation_matches_hkdf() -> None:
    label = b"".join(
        len(part).to_bytes(2, "big") + part for part in (b"oracle1.minio/1", b"a", b"bc")
    )
    for length in (1, 64, 65, 200):
        assert derive.octets(MASTER, length, "a", "bc") == HKDF(
            hashes.SHA512(), length, None, label
        ).derive(MASTER.encode())


def test_derived_secret_differs_per_account_cluster_and_rotation_number() -> None:
    found = {
        derive.secret(MASTER, cluster, name, generation)
        for cluster in ("a", "b")
        for name in ("root", "user:a", "user:b")
        for generation in (1, 2)
    }
    assert len(found) == 12 and {len(secret) for secret in found} == {40}


def test_error_for_a_missing_master_secret_names_the_variable() -> None:
    with pytest.raises(ValueError, match="minio_master_secret is not set"):
        derive.Secrets("", CLUSTER)


@pytest.mark.parametrize(
    ("generation", "hosts", "trusted", "signs", "due"),
    [
        (1, {"a": host(()), "b": host(())}, [1], 1, "trust issue drop"),
        (1, {"a": host((1,), 1), "b": host((1,), 1)}, [1], 1, ""),
        # A new host joins an existing cluster.
        (1, {"a": host((1,), 1), "b": host(())}, [1], 1, "trust issue drop"),
        # The inventory asks for a newer CA. Only rotate_ca.yml rotates the CA, so a new host gets the old one.
        (2, {"a": host((1,), 1), "b": host(())}, [1], 1, "trust issue drop"),
        # A CA rotation was interrupted while distributing the new CA. Servers may not have loaded the new bundle, even if all hosts have it.
        (2, {"a": host((1, 2), 1), "b": host((1,), 1)}, [1, 2], 1, "trust issue drop"),
        (2, {"a": host((1, 2), 1), "b": host((1, 2), 1)}, [1, 2], 1, "trust issue drop"),
        # A CA rotation was interrupted while issuing certificates. Load balancers may not have loaded their new certificates.
        (2, {"a": host((1, 2), 1), "b": host((1, 2), 2)}, [1, 2], 2, "trust issue drop"),
        (2, {"a": host((1, 2), 2), "b": host((1, 2), 2)}, [1, 2], 2, "issue drop"),
        # A CA rotation was interrupted while removing the old CA from the bundles.
        (2, {"a": host((2,), 2), "b": host((1, 2), 2)}, [1, 2], 2, "drop"),
        (2, {"a": host((2,), 2), "b": host((2,), 2)}, [2], 2, ""),
    ],
)
def test_run_without_ca_rotation_does_not_change_which_cas_the_hosts_trust(
    generation: int, hosts: dict[str, Any], trusted: list[int], signs: int, due: str
) -> None:
    found = plan(generation, hosts)
    assert (found["trusted"], found["signs"], found["problems"]) == (trusted, signs, [])
    assert [phase for phase, something in found["due"].items() if something] == due.split()
    assert found["bundle"] == "".join(ca(number) for number in trusted) and found[
        "certificate"
    ] == ca(signs)


def test_ca_rotation_trusts_the_new_ca_then_reissues_certificates_then_drops_the_old_ca() -> None:
    hosts = {"a": host((1,), 1), "b": host((1,), 1)}
    first = plan(2, hosts, "trust")
    assert (first["trusted"], first["signs"], first["problems"]) == ([1, 2], 1, [])
    assert "a, b do not trust generation 2" in plan(2, hosts, "issue")["problems"][0]
    hosts = {"a": host((1, 2), 1), "b": host((1, 2), 1)}
    second = plan(2, hosts, "issue")
    assert (second["trusted"], second["signs"], second["problems"]) == ([1, 2], 2, [])
    assert "still have certificates of an older CA" in plan(2, hosts, "drop")["problems"][0]
    third = plan(2, {"a": host((1, 2), 2), "b": host((2,), 2)}, "drop")
    assert (third["trusted"], third["signs"], third["problems"]) == ([2], 2, [])


def test_client_ca_bundle_contains_the_current_and_the_previous_ca() -> None:
    assert plan(1, {})["trusted"] == [1] and plan(3, {})["trusted"] == [2, 3]


def test_host_that_trusts_only_a_ca_from_another_master_secret_is_reported() -> None:
    foreign = private_ca.derived(
        "another master secret, as long as the first", CLUSTER, 1
    ).certificate
    (problem,) = plan(1, {"a": {"ca": foreign, "certificate": ""}, "b": host(())})["problems"]
    assert (
        problem.startswith("the hosts a trust another CA")
        and "CN=oracle1 MinIO CA" in problem
        and "minio_master_secret" in problem
    )
    # It is no error if a host's CA bundle also contains a third-party CA.
    assert plan(1, {"a": {"ca": foreign + ca(1), "certificate": certificate(1)}})["problems"] == []


def test_configuring_an_older_ca_than_the_hosts_already_use_is_rejected() -> None:
    assert (
        "set minio_tls_ca_generation: 2 (it is 1)" in plan(1, {"a": host((2,), 2)})["problems"][0]
    )


def test_ca_of_a_previous_master_secret_is_replaced_by_a_whole_run_only() -> None:
    new = private_ca.derived("the next master secret", CLUSTER, 2).certificate
    hosts = {"old": host((1, 2), 2), "new": {"ca": new, "certificate": ""}}
    given = "the next master secret", CLUSTER, 2, hosts
    result = private_ca.plan(*given, previous=[MASTER], may_replace=True)
    assert (result["bundle"], result["replaced"], result["problems"]) == (new, ["old"], [])
    assert "run site.yml" in private_ca.plan(*given, previous=[MASTER])["problems"][0]
    assert "trust another CA" in private_ca.plan(*given, may_replace=True)["problems"][0]


def test_backups_of_earlier_key_versions_and_master_secrets_keep_their_key() -> None:
    first = private_ca.recipient(derive.Secrets(MASTER, CLUSTER))
    later = private_ca.recipient(derive.Secrets("next", CLUSTER, {"backup": 2}, previous=[MASTER]))
    assert first.key in later.key and first.certificate != later.certificate
