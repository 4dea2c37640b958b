# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make and open backups with the FIPS provider of Debian 13's OpenSSL, and with this machine's OpenSSL."""

from __future__ import annotations

import fcntl
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._operations import restore
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.derive import Secrets
from ansible_collections.oracle1.minio.plugins.plugin_utils._tls import private_ca
from tests.support import ROOT
from tests.support.packages import CACHE

pytestmark = pytest.mark.nightly
RELEASED = ROOT / "tests/unit/former/released"
PACKAGES = "openssl,openssl-provider-fips"
CONFIG = """\
openssl_conf = init
.include {module}
[init]
providers = providers
alg_section = algorithms
[providers]
fips = fips_sect
base = base
[base]
activate = 1
[algorithms]
default_properties = fips=yes
"""
# backup.py with an IAM export that needs no server.
BACKUP = """\
import sys, backup
backup.collect = lambda settings: {"iam.zip": b"accounts"}
sys.exit(backup.main())
"""
Environment = dict[str, str]


def debian13() -> Path:
    """Unpack Debian 13's OpenSSL into the cache, with the C library that it needs. Return the directory."""
    target = CACHE / "openssl-fips"
    CACHE.mkdir(parents=True, exist_ok=True)
    with open(target.with_suffix(".lock"), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not target.exists():
            part = target.with_suffix(".part")
            shutil.rmtree(part, ignore_errors=True)
            subprocess.run(
                ["mmdebstrap", "--variant=extract", f"--include={PACKAGES}", "trixie", part],
                check=True,
            )
            part.rename(target)
    return target


@pytest.fixture(scope="module")
def modes(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Environment]:
    """The environments `system`, `fips`, and `enforced`, in which OPENSSL_CONF cannot end FIPS mode."""
    root = debian13()
    (provider,) = root.glob("usr/lib/*/ossl-modules/fips.so")
    libraries = provider.parents[1]
    (loader,) = libraries.glob("ld-linux*")
    command = [str(loader), "--library-path", str(libraries), str(root / "usr/bin/openssl")]
    folder = tmp_path_factory.mktemp("fips")
    module, config = folder / "module.cnf", folder / "openssl.cnf"
    subprocess.run(
        [*command, "fipsinstall", "-pedantic", "-module", provider, "-out", module], check=True
    )
    config.write_text(CONFIG.format(module=module))
    found = {"system": {}, "fips": {"OPENSSL_CONF": str(config)}, "enforced": {}}
    for name, forced in (("fips", ""), ("enforced", f"OPENSSL_CONF={config}")):
        script = folder / name / "openssl"
        script.parent.mkdir()
        script.write_text(
            f'#!/bin/sh\n{forced} OPENSSL_MODULES={provider.parent} exec {" ".join(command)} "$@"\n'
        )
        script.chmod(0o755)
        found[name]["PATH"] = f"{script.parent}:{os.environ['PATH']}"
    return found


@pytest.fixture(params=["ec", "rsa"])
def recipient(request: pytest.FixtureRequest, tmp_path: Path) -> Path:
    """The default recipient's certificate, or an RSA one. The private key is beside it."""
    if request.param == "rsa":
        return RELEASED / ".backup/recipient.crt"
    pair = private_ca.recipient(Secrets("a master secret of this test", "oracle1"))
    (tmp_path / "recipient.key").write_text(pair.key)
    (tmp_path / "recipient.crt").write_text(pair.certificate)
    return tmp_path / "recipient.crt"


def made(folder: Path, recipient: Path, mode: Environment) -> Path:
    settings = {"name": "cluster", "cluster": "oracle1", "keep": 1, "keep_days": 1}
    modules = f"{ROOT}/roles/minio_backup/files:{ROOT}/plugins/module_utils/_api"
    # Python keeps this machine's OpenSSL configuration: only `openssl` has the provider.
    switch = f"import os, hashlib, ssl; os.environ.update({mode!r})\n"
    done = subprocess.run(
        [sys.executable, "-Bc", switch + BACKUP, "-"],
        input=json.dumps({**settings, "directory": str(folder), "recipient": str(recipient)}),
        env={**os.environ, "PYTHONPATH": modules},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return folder / str(json.loads(done.stdout)["archive"])


def opened(archive: Path, recipient: Path, mode: Environment) -> restore.Archive:
    with pytest.MonkeyPatch.context() as patch:
        for name, value in mode.items():
            patch.setenv(name, value)
        return restore.opened(str(archive), recipient.with_suffix(".key").read_text(), None)


def unpacked(archive: Path, recipient: Path, mode: Environment) -> bytes:
    """Decrypt with the command of docs/backup_settings.md."""
    command = "openssl cms -decrypt -binary -inform DER -in".split()
    return subprocess.check_output(
        [*command, archive, "-inkey", recipient.with_suffix(".key")], env={**os.environ, **mode}
    )


def made_by_1_3_0(folder: Path, recipient: Path) -> Path:
    """A backup that is encrypted with the command of version 1.3.0."""
    archive = made(folder, recipient, {})
    command = "openssl cms -encrypt -binary -aes-256-gcm -outform DER".split()
    plain = unpacked(archive, recipient, {})
    archive.write_bytes(subprocess.check_output([*command, recipient], input=plain))
    return archive


@pytest.mark.parametrize("maker", ["system", "enforced"])
def test_backup_opens_with_and_without_fips_mode(
    tmp_path: Path, recipient: Path, modes: dict[str, Environment], maker: str
) -> None:
    archive = made(tmp_path, recipient, modes[maker])
    for mode in modes.values():
        found = opened(archive, recipient, mode)
        assert (found.files, found.warnings) == ({"iam.zip": b"accounts"}, ())
        assert b"accounts" in unpacked(archive, recipient, mode)


@pytest.mark.parametrize("recipient", ["ec"], indirect=True)
def test_backup_with_a_sha1_kdf_opens_outside_fips_mode_or_the_error_says_how(
    tmp_path: Path, recipient: Path, modes: dict[str, Environment]
) -> None:
    archive = made_by_1_3_0(tmp_path, recipient)
    assert opened(archive, recipient, modes["system"]).warnings == ()
    (warning,) = opened(archive, recipient, modes["fips"]).warnings
    assert "decrypted outside FIPS mode" in warning
    with pytest.raises(NotPossible, match="from a controller without FIPS mode"):
        opened(archive, recipient, modes["enforced"])
    with pytest.raises(NotPossible, match="the key is wrong"):
        opened(archive, RELEASED / ".backup/recipient.crt", modes["fips"])


def test_backup_of_release_0_1_0_opens_in_fips_mode(modes: dict[str, Environment]) -> None:
    found = opened(RELEASED / "cluster.tar.cms", RELEASED / ".backup/recipient.crt", modes["fips"])
    assert found.about["cluster"] == "oracle1"
