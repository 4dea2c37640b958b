"""Passwords and keys that version 0.1.0 of this collection stored in files stay in use. The folder `released` has samples of those files."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible.template import Templar
from cryptography.hazmat.primitives import serialization

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._operations import restore
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.former import Files
from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca

RELEASED = Path(__file__).parent / "released"
MASTER = "a master secret of the tests, long enough"
HOST = {
    "ca": (RELEASED / ".pki/ca.crt").read_text(),
    "certificate": (RELEASED / "node.crt").read_text(),
}


def secret(name: str, folder: Path = RELEASED, **overrides: Any) -> str:
    """Run the lookup oracle1.minio.secret as if the inventory were in the given folder."""
    variables, templar, loader = inventory(folder, overrides)
    return derive.from_variables(variables, templar, loader).get(name)


def inventory(
    folder: Path, overrides: dict[str, Any]
) -> tuple[dict[str, Any], Templar, DataLoader]:
    loader = DataLoader()
    variables = {"minio_master_secret": MASTER, "inventory_dir": str(folder), **overrides}
    return variables, Templar(loader, variables), loader


def plan(
    hosts: dict[str, Any] | None = None,
    phase: str = "keep",
    generation: int = 1,
    folder: Path = RELEASED,
    **overrides: Any,
) -> dict[str, Any]:
    """Run the lookup oracle1.minio.authority, which returns the cluster's CA, as if the inventory were in the given folder."""
    kept = private_ca.kept(*Files(*inventory(folder, overrides)).ca())
    return private_ca.plan(MASTER, "oracle1", generation, hosts, phase, kept)


def recipient(folder: Path) -> private_ca.KeyPair:
    """Return the key pair that encrypts backups, as if the inventory were in the given folder."""
    former = Files(*inventory(folder, {})).recipient()
    return private_ca.recipient(derive.Secrets(MASTER, "oracle1"), former)


@pytest.mark.parametrize(
    ("name", "file"),
    [
        ("user:ocr", "user-ocr"),
        ("user:jane@example.com", "user-jane@example.com"),
        ("user:a/b", "user-a%2Fb"),
        ("service_account:device-1", "service_account-device-1"),
        ("prometheus", "prometheus-password"),
        ("prometheus-salt", "prometheus-password.salt"),
        ("grafana", "grafana-admin-password"),
    ],
)
def test_password_file_from_release_0_1_0_is_used_until_the_password_is_rotated(
    name: str, file: str
) -> None:
    written = (RELEASED / ".secrets" / file).read_text().strip()
    assert secret(name) == written
    second = secret(name, minio_secret_generations={name: 2})
    assert second == derive.secret(MASTER, "oracle1", name, 2)
    elsewhere = str(RELEASED / ".secrets")
    assert secret(name, Path("/nowhere"), minio_configure_secrets_dir=elsewhere) == written


def test_password_file_from_release_0_1_0_may_be_encrypted_with_ansible_vault(
    tmp_path: Path,
) -> None:
    vault = VaultSecret(b"the password of a vault")
    text = VaultLib([("default", vault)]).encrypt("a secret of the release", vault)
    (tmp_path / ".secrets").mkdir()
    (tmp_path / ".secrets/user-ocr").write_bytes(text)
    variables, templar, loader = inventory(tmp_path, {})
    loader.set_vault_secrets([("default", vault)])
    found = derive.from_variables(variables, templar, loader).get("user:ocr")
    assert found == "a secret of the release"


def test_password_is_derived_from_the_master_secret_if_no_old_password_file_exists(
    tmp_path: Path,
) -> None:
    for name in ("root", "user:new", "vpn:minio1"):
        assert secret(name) == derive.secret(MASTER, "oracle1", name)
    assert secret("user:ocr", tmp_path) == derive.secret(MASTER, "oracle1", "user:ocr")
    own = recipient(tmp_path)
    assert own.certificate == private_ca.recipient(derive.Secrets(MASTER, "oracle1")).certificate


def test_ca_created_by_release_0_1_0_keeps_signing_certificates() -> None:
    found = plan({"minio1": HOST, "minio2": HOST, "new": dict.fromkeys(HOST, "")})
    assert (found["trusted"], found["signs"], found["problems"]) == ([0], 0, [])
    # The CA certificate must be byte-identical to the one that version 0.1.0 of this collection installed, or every host's copy would be rewritten.
    assert found["bundle"] == found["certificate"] == HOST["ca"]
    assert found["identifier"] == private_ca._signer(
        private_ca._certificates(HOST["certificate"])[0]
    )
    key = serialization.load_pem_private_key(found["key"].encode(), None)
    assert key.public_key() == private_ca._certificates(HOST["ca"])[0].public_key()


def test_ca_created_by_release_0_1_0_can_be_rotated_to_a_new_ca() -> None:
    first = plan({"a": HOST}, phase="trust")
    assert ["minio_tls_ca_generation: 2" in problem for problem in first["problems"]] == [True]
    found = plan({"a": HOST}, phase="trust", generation=2)
    assert (found["trusted"], found["signs"], found["problems"]) == ([0, 2], 0, [])
    both = {"ca": found["bundle"], "certificate": HOST["certificate"]}
    found = plan({"a": both}, phase="issue", generation=2)
    assert (found["trusted"], found["signs"], found["problems"]) == ([0, 2], 2, [])


def test_client_ca_bundle_keeps_the_ca_from_release_0_1_0_until_the_second_rotation() -> None:
    for generation, trusted in ((1, [0, 1]), (2, [0, 2]), (3, [2, 3])):
        found = plan(generation=generation)
        assert found["trusted"] == trusted


def test_cluster_with_a_new_ca_does_not_revert_to_the_ca_from_release_0_1_0() -> None:
    own = {"ca": private_ca.derived(MASTER, "oracle1", 1).certificate, "certificate": ""}
    found = plan({"a": own})
    assert (found["trusted"], found["signs"], found["problems"]) == ([1], 1, [])


def test_invalid_ca_files_from_release_0_1_0_are_rejected(
    tmp_path: Path,
) -> None:
    folder = tmp_path / ".pki"
    folder.mkdir()
    (folder / "ca.crt").write_text(HOST["ca"])
    with pytest.raises(ValueError, match=r"ca\.key .* cannot be read"):
        plan(folder=tmp_path)
    (folder / "ca.key").write_text(private_ca.derived(MASTER, "oracle1", 1).key)
    with pytest.raises(ValueError, match="do not belong together"):
        plan(folder=tmp_path)
    (folder / "ca.crt").write_text(HOST["ca"] * 2)
    with pytest.raises(ValueError, match="minio_tls_rotation_until=dropped"):
        plan(folder=tmp_path)


def test_ca_key_is_decrypted_with_its_passphrase(tmp_path: Path) -> None:
    plain = serialization.load_pem_private_key((RELEASED / ".pki/ca.key").read_bytes(), None)
    (tmp_path / "ca.crt").write_text(HOST["ca"])
    (tmp_path / "ca.key").write_bytes(
        plain.private_bytes(
            serialization.Encoding.PEM,
            serialization.PrivateFormat.PKCS8,
            serialization.BestAvailableEncryption(b"a passphrase"),
        )
    )
    overrides = {"minio_tls_ca_dir": str(tmp_path), "minio_tls_ca_passphrase": "a passphrase"}
    assert plan(**overrides)["trusted"] == [0, 1]


def test_backup_encrypted_by_release_0_1_0_can_still_be_decrypted(tmp_path: Path) -> None:
    archive, found = str(RELEASED / "cluster.tar.cms"), recipient(RELEASED)
    assert found.certificate == (RELEASED / ".backup/recipient.crt").read_text()
    assert restore.opened(archive, found.key, None).about["cluster"] == "oracle1"
    # A backup from collection version 0.1.0 needs that version's key file. If the file is not in
    # the inventory's folder, the user can pass it as `key_path`.
    own = recipient(tmp_path)
    with pytest.raises(NotPossible, match="the key is wrong"):
        restore.opened(archive, own.key, None)
    params = {"key": None, "key_path": str(RELEASED / ".backup/recipient.key")}
    assert restore.opened(archive, restore._keys(params), None).about["cluster"] == "oracle1"


def test_backup_key_is_read_from_another_place_with_its_passphrase(tmp_path: Path) -> None:
    plain = serialization.load_pem_private_key(recipient(RELEASED).key.encode(), None)
    locked = serialization.BestAvailableEncryption(b"a passphrase")
    pem, pkcs8 = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8
    (tmp_path / "key").write_bytes(plain.private_bytes(pem, pkcs8, locked))
    overrides = {
        "minio_backup_recipient_file": str(RELEASED / ".backup/recipient.crt"),
        "minio_backup_recipient_key_file": str(tmp_path / "key"),
        "minio_backup_recipient_passphrase": "a passphrase",
    }
    former = Files(*inventory(tmp_path, overrides)).recipient()
    key = private_ca.recipient(derive.Secrets(MASTER, "oracle1"), former).key
    assert (
        restore.opened(str(RELEASED / "cluster.tar.cms"), key, None).about["cluster"] == "oracle1"
    )
