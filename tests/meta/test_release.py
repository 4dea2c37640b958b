"""The release tarball contains only the collection, and works without a checkout."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
import tarfile
from importlib import metadata
from pathlib import Path, PurePosixPath

import pytest

from tests.meta import repository, rules

TOOLS = Path(sys.prefix) / "bin"

RELEASED = {
    "CHANGELOG.md",
    "CODE_OF_CONDUCT.md",
    "CONTRIBUTING.md",
    "FILES.json",
    "LICENSE",
    "MANIFEST.json",
    "README.md",
    "SECURITY.md",
    "changelogs",
    "docs",
    "inventories",
    "meta",
    "patches",
    "playbooks",
    "plugins",
    "requirements.txt",
    "requirements.yml",
    "roles",
}

PLAYBOOKS = [
    f"{repository.COLLECTION}.{PurePosixPath(path).stem}"
    for path in repository.under("playbooks/", suffix=".yml")
    if path.count("/") == 1
]


def run(
    cwd: Path, tool: str, *arguments: str, **variables: str
) -> subprocess.CompletedProcess[str]:
    """Run an Ansible command without this repository's ansible.cfg or any other Ansible settings, as a new user would."""
    env = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(("ANSIBLE_", "PYTHONPATH"))
    }
    env |= {"ANSIBLE_NOCOLOR": "1", "ANSIBLE_HOME": str(cwd / ".ansible"), **variables}
    return subprocess.run(
        [str(TOOLS / tool), *arguments],
        cwd=cwd,
        env=env,
        check=False,
        capture_output=True,
        text=True,
    )


@pytest.fixture(scope="module")
def tarball(tmp_path_factory: pytest.TempPathFactory) -> Path:
    target = tmp_path_factory.mktemp("tarball")
    built = run(
        repository.ROOT,
        "ansible-galaxy",
        "collection",
        "build",
        "--output-path",
        str(target),
        ANSIBLE_HOME=str(target / "home"),
    )
    assert built.returncode == 0, built.stderr
    return next(target.glob("*.tar.gz"))


@pytest.fixture(scope="module")
def elsewhere(tarball: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Install the collection into an empty directory and copy its sample inventory, as in docs/getting_started.md."""
    place = tmp_path_factory.mktemp("elsewhere")
    done = run(
        place,
        "ansible-galaxy",
        "collection",
        "install",
        str(tarball),
        "--collections-path",
        str(place / "installed"),
        "--no-deps",
        "--offline",
    )
    assert done.returncode == 0, done.stderr
    shutil.copytree(
        place / "installed/ansible_collections/oracle1/minio/inventories/prod", place / "inventory"
    )
    return place


def playbook(place: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    return run(
        place,
        "ansible-playbook",
        "-i",
        str(place / "inventory"),
        *arguments,
        ANSIBLE_COLLECTIONS_PATH=str(place / "installed"),
    )


def test_release_tarball_contains_only_the_collection_files(tarball: Path) -> None:
    with tarfile.open(tarball) as archive:
        members = archive.getmembers()
    assert {member.name.split("/")[0] for member in members} == RELEASED
    assert [member.name for member in members if member.issym() or member.islnk()] == []
    wanted = {
        path
        for path in repository.files()
        if path.split("/")[0] in RELEASED
        and not path.startswith(("inventories/demo/", "patches/tools/", "patches/versions.yml"))
        and not re.fullmatch(r"docs/(.*\.(css|json|py)|coverage\.yml)", path)
    }
    present = {member.name for member in members if member.isfile()} - {
        "FILES.json",
        "MANIFEST.json",
    }
    assert present == wanted


@pytest.fixture(scope="module")
def shipped(tarball: Path) -> dict[str, str]:
    """The text of each file in the tarball, by path."""
    with tarfile.open(tarball) as archive:
        return {
            member.name: file.read().decode(errors="replace")
            for member in archive
            if (file := archive.extractfile(member))
        }


def test_tarball_has_the_manual_without_a_dead_link(shipped: dict[str, str]) -> None:
    assert {"docs/README.md", "docs/alerts.md", "docs/images/report.png"} <= set(shipped)
    repository.agree(
        [
            f"{path}: {fault}"
            for path, text in shipped.items()
            if path.endswith(".md")
            for fault in rules.broken_links(path, text, shipped)
        ]
    )


def test_tarball_has_every_page_that_its_messages_and_comments_name(
    shipped: dict[str, str],
) -> None:
    named = {
        page
        for path, text in shipped.items()
        if path != "changelogs/changelog.yaml"
        for page in re.findall(r"(?<![\w/])docs/[\w/]+\.md", text)
    }
    assert "docs/other_builds.md" in named
    repository.agree(sorted(named - set(shipped)))


def test_tarball_names_the_unpublished_repository_only_as_the_marker_of_our_unit(
    shipped: dict[str, str],
) -> None:
    """Installed clusters are recognized by that line of minio.service, and a change would restart them."""
    assert {path for path, text in shipped.items() if re.search(r"github\S*com/oracle1", text)} == {
        "plugins/module_utils/_facts/ownership.py",
        "roles/minio_server/templates/minio.service.j2",
    }


@pytest.mark.nightly
def test_galaxy_importer_accepts_the_tarball(tarball: Path, tmp_path: Path) -> None:
    # Pass pip's package index settings on to uv, which ignores them. uv installs galaxy-importer separately, because it needs an
    # older attrs than our other tools.
    mirror = {
        new: os.environ[old]
        for old, new in (("PIP_INDEX_URL", "UV_DEFAULT_INDEX"), ("PIP_CERT", "SSL_CERT_FILE"))
        if old in os.environ
    }
    done = run(
        tmp_path,
        "uvx",
        f"--python={sys.executable}",
        "--from=galaxy-importer==0.4.44",
        f"--with=ansible-core=={metadata.version('ansible-core')}",
        *("python", "-m", "galaxy_importer.main", str(tarball)),
        # Skip galaxy-importer's ansible-lint run, because `make lint` already does one.
        GALAXY_IMPORTER_RUN_ANSIBLE_LINT="false",
        **mirror,
    )
    assert done.returncode == 0 and "ERROR" not in done.stdout, done.stdout[-3000:] + done.stderr


@pytest.mark.nightly
def test_collection_installs_from_git(elsewhere: Path, tmp_path: Path) -> None:
    """The test installs the last commit with the command from docs/getting_started.md, so it ignores uncommitted changes."""
    source, target = f"git+file://{repository.ROOT}", tmp_path / "git"
    done = run(
        tmp_path, "ansible-galaxy", "collection", "install", source, "-p", str(target), "--no-deps"
    )
    assert done.returncode == 0, done.stderr
    done = run(
        elsewhere,
        "ansible-playbook",
        "-i",
        str(elsewhere / "inventory"),
        "--syntax-check",
        "oracle1.minio.site",
        ANSIBLE_COLLECTIONS_PATH=str(target),
    )
    assert done.returncode == 0, done.stderr


@pytest.mark.nightly
def test_every_playbook_passes_the_syntax_check_by_its_fqcn(elsewhere: Path) -> None:
    done = playbook(elsewhere, "--syntax-check", *PLAYBOOKS)
    assert done.returncode == 0, done.stderr
    assert str(repository.ROOT) not in done.stdout + done.stderr


@pytest.mark.nightly
def test_option_list_tasks_shows_the_main_roles_of_the_site_playbook(elsewhere: Path) -> None:
    done = playbook(elsewhere, "--list-tasks", "oracle1.minio.site")
    assert done.returncode == 0, done.stderr
    for role in (
        "minio_preflight",
        "minio_tls",
        "minio_server",
        "minio_lb",
        "minio_configure",
        "minio_prometheus",
        "minio_report",
    ):
        assert f"oracle1.minio.{role} : " in done.stdout or f"{role} : " in done.stdout, (
            f"site.yml has no task of {role}"
        )


@pytest.mark.nightly
def test_site_playbook_with_tag_lb_runs_host_and_tls_roles_before_the_load_balancer(
    elsewhere: Path,
) -> None:
    part = "--tags=lb", "--skip-tags=server,watchdog,monitoring,grafana"
    done = playbook(elsewhere, "--list-tasks", *part, "oracle1.minio.site")
    first = [done.stdout.index(f"minio_{role} : ") for role in ("host", "tls", "lb")]
    assert first == sorted(first)


@pytest.mark.nightly
@pytest.mark.parametrize("name", ["oracle1.minio.preflight", "oracle1.minio.site"])
def test_placeholder_master_secret_is_rejected_before_any_host_is_contacted(
    elsewhere: Path, name: str
) -> None:
    """The sample inventory's hosts do not exist, so any connection attempt would show up as "unreachable" in the output."""
    done = playbook(elsewhere, name)
    output = done.stdout + done.stderr
    assert done.returncode == 2, output
    assert "placeholder" in output
    assert "minio_master_secret" in output
    assert "UNREACHABLE" not in output
