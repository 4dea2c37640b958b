# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for detecting whether this collection installed MinIO or nginx on a host, and for restoring the earlier files on uninstall."""

from __future__ import annotations

import os
import stat
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._facts import ownership
from tests.unit.host.test_converge import run

OURS = """[Unit]
Description=MinIO object storage server of oracle1
Documentation=https://github.com/oracle1/oracle1.minio
"""


@pytest.fixture
def host(tmp_path, monkeypatch) -> Path:
    """Create a temporary directory that stands in for a host's file system, where the tests place MinIO and nginx files."""
    monkeypatch.setattr(ownership, "BEFORE", f"{tmp_path}/before")
    monkeypatch.setattr(ownership, "PACKAGED", f"{tmp_path}/lib")
    monkeypatch.setattr(ownership, "runs", lambda unit: False)
    monkeypatch.setattr(ownership, "changed_settings", lambda *packages: [])
    (tmp_path / "etc/sites").mkdir(parents=True)
    (tmp_path / "lib").mkdir()
    minio, sites = f"{tmp_path}/etc/minio.service", f"{tmp_path}/etc/sites"
    found = {
        "minio": ownership.Program(
            minio,
            "github.com/oracle1/oracle1.minio",
            (minio,),
            (minio, f"{tmp_path}/etc/minio"),
            (f"{tmp_path}/opt",),
        ),
        "nginx": ownership.Program(f"{tmp_path}/drop-in", "", (f"{sites}/*",), (sites,)),
    }
    monkeypatch.setattr(ownership, "PROGRAMS", found)
    return tmp_path


def test_fresh_host_reports_no_existing_minio_or_nginx_installation(host):
    nothing = {"ours": False, "before": False, "used": []}
    assert ownership.state() == {"minio": nothing, "nginx": nothing}


def test_installation_by_an_older_version_of_this_collection_is_recognized(host):
    (host / "etc/minio.service").write_text(OURS)
    (host / "drop-in").write_text("[Service]\n")
    (host / "etc/sites/console").touch()
    ours = {"ours": True, "before": False, "used": []}
    assert ownership.state() == {"minio": ours, "nginx": ours}
    assert ownership.foreign(["minio", "nginx"]) == []


def test_minio_and_nginx_files_not_installed_by_this_collection_are_listed(host):
    (host / "etc/minio.service").write_text("[Unit]\nDescription=MinIO\n")
    # The site "default" comes with the nginx package, so it is not a sign that nginx is in use.
    (host / "etc/sites/default").touch()
    (host / "etc/sites/intranet").touch()
    assert ownership.used("minio") == [f"{host}/etc/minio.service"]
    assert ownership.used("nginx") == [f"{host}/etc/sites/intranet"]


def test_existing_mc_binary_is_reported_if_the_minio_client_would_shadow_it(tmp_path, monkeypatch):
    monkeypatch.setattr(ownership, "CLIENTS", (f"{tmp_path}/ours", f"{tmp_path}/other"))
    assert ownership.hidden_client() == ""
    (tmp_path / "other").touch()
    assert ownership.hidden_client() == f"{tmp_path}/other"
    (tmp_path / "ours").symlink_to("nowhere")
    assert ownership.hidden_client() == ""


def test_preexisting_minio_config_files_are_backed_up_and_can_be_restored(host):
    unit, settings = host / "etc/minio.service", host / "etc/minio"
    unit.write_text("theirs")
    settings.write_text("MINIO_KMS_SECRET_KEY=theirs")
    settings.chmod(0o640)
    (host / "lib/minio.service").touch()
    ownership.keep("minio")
    assert ownership.state()["minio"] == {"ours": True, "before": True, "used": []}

    unit.write_text(OURS)
    settings.unlink()
    assert ownership.foreign(["minio"]) == []
    assert ownership.kept(["minio", "nginx"]) == ["minio"]
    ownership.put_back("minio")
    assert (unit.read_text(), settings.read_text()) == ("theirs", "MINIO_KMS_SECRET_KEY=theirs")
    assert settings.stat().st_mode & 0o777 == 0o640
    assert ownership.kept(["minio"]) == [] and ownership.foreign(["minio"]) == ["minio"]


@pytest.mark.parametrize("there", [None, "lib/minio.service", "opt"])
def test_preexisting_minio_package_or_data_is_marked_to_be_kept_on_uninstall(host, there):
    if there:
        (host / there).mkdir()
    ownership.keep("minio")
    assert ownership.state()["minio"]["before"] is bool(there)


def test_interrupted_backup_of_preexisting_config_files_is_redone(host):
    (host / "before/minio.part/files").mkdir(parents=True)
    (host / "etc/minio.service").write_text("theirs")
    assert ownership.foreign(["minio"]) == ["minio"]
    ownership.keep("minio")
    (host / "etc/minio.service").unlink()
    ownership.put_back("minio")
    assert (host / "etc/minio.service").read_text() == "theirs"


def test_restoring_backed_up_files_does_not_change_the_mode_of_the_root_directory(host):
    before, mask = os.stat("/").st_mode, os.umask(0o077)
    try:
        ownership.keep("minio")
        ownership.put_back("minio")
        assert os.stat("/").st_mode == before
    finally:
        os.umask(mask)
        os.chmod("/", stat.S_IMODE(before))


def test_modified_config_files_are_parsed_from_dpkg_and_rpm_output():
    dpkg = "??5?????? c /etc/nginx/sites-available/default\n??5??????   /usr/share/nginx/a\n"
    rpm = "S.5....T.  c /etc/nginx/nginx.conf\n.......T.  c /etc/nginx/mime.types\nmissing   d /x\n"
    assert ownership.changed(dpkg) == ["/etc/nginx/sites-available/default"]
    assert ownership.changed(rpm) == ["/etc/nginx/nginx.conf"]


def test_existing_minio_installation_is_taken_over_only_with_explicit_permission(host, monkeypatch):
    (host / "etc/minio.service").write_text("theirs")
    told = {"names": ["minio", "nginx"], "state": "kept"}
    refused = run("host_programs", **told)
    assert f"minio is already in use on this host ({host}/etc/minio.service)" in refused["msg"]
    assert ownership.kept(["minio", "nginx"]) == []

    told["used"] = ["minio"]
    for check in (True, False):
        assert run("host_programs", check=check, **told)["names"] == ["minio", "nginx"]
    assert run("host_programs", **told)["changed"] is False
    assert run("host_programs", names=["minio"], state="returned")["names"] == ["minio"]
    assert not ownership.is_ours("minio") and ownership.is_ours("nginx")
