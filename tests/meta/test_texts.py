"""What people read: no address of somebody, no dead link, nothing left unfinished."""

from __future__ import annotations

import posixpath
import re
import subprocess
from functools import partial

import repository
import rules
import yaml
from packaging.requirements import Requirement
from repository import agree, faults

READ = (".md", ".yml", ".yaml", ".py", ".j2", ".txt", ".json", ".toml", ".cfg", ".sh", ".go")
# The tests of the rules have to name what is forbidden.
TEXTS = [
    path
    for path in repository.files()
    if (path.endswith(READ) or "/" not in path and "." not in path)
    and not path.startswith("tests/meta/")
]
EXAMPLES = [
    path
    for path in repository.under(
        "README.md", "docs/", "inventories/prod/", "roles/", "playbooks/", "plugins/"
    )
    if path.endswith((".md", ".yml", ".py", ".j2"))
]


def test_examples_use_documentation_addresses() -> None:
    agree(faults(EXAMPLES, rules.real_addresses))


def test_nothing_unfinished_or_private_is_left() -> None:
    agree(faults(TEXTS, rules.forbidden_words))


def test_words_are_plain() -> None:
    agree(
        faults(
            [path for path in TEXTS if path != "LICENSE" and not path.endswith(".json")],
            rules.stiff_words,
        )
    )


def test_the_manual_does_not_read_like_a_translation() -> None:
    pages = [path for path in TEXTS if path.endswith(".md") or path.startswith("inventories/")]
    agree(faults(pages, partial(rules.stiff_words, plainer=rules.PLAINER_IN_THE_MANUAL)))


def test_links_lead_somewhere() -> None:
    known = repository.files()
    agree(
        [
            fault
            for path in known
            if path.endswith(".md")
            for fault in faults([path], partial(rules.broken_links, path, known=known))
        ]
    )


def headings(path: str) -> dict[str, str]:
    """Headings of a page by the anchor that GitHub gives them."""
    text = re.sub(r"```.*?```", "", repository.text(path), flags=re.DOTALL)
    return {
        re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-"): title
        for title in re.findall(r"^#+ (.+)$", text, re.MULTILINE)
    }


def test_headings_that_are_mentioned_exist() -> None:
    """In links, and in messages and comments such as: docs/releases.md, "Add a release"."""
    found = []
    for path in TEXTS:
        text = repository.text(path)
        links = (
            re.findall(r"\]\((?!\w+:)([^)#\s]*)#([^)\s]+)\)", text) if path.endswith(".md") else []
        )
        links = [
            (posixpath.normpath(f"{path}/../{to}") if to else path, part) for to, part in links
        ]
        links += re.findall(r"oracle1\.minio/blob/main/([\w./-]+\.md)#([\w-]+)", text)
        found += [f"{path}: {to} has no #{part}" for to, part in links if part not in headings(to)]
        named = re.findall(r"\b(docs/[\w/]+\.md), \"([A-Z][^\"\n]+)\"", text)
        found += [
            f"{path}: {to} has no heading {title!r}"
            for to, title in named
            if title not in headings(to).values()
        ]
    agree(found)


def test_documents_that_are_mentioned_exist() -> None:
    agree(faults(TEXTS, partial(rules.absent_documents, known=repository.files())))


def test_git_ignores_what_playbooks_write_on_the_controller() -> None:
    """Keys and secrets are among it, and a checkout is where people commit."""
    texts = [repository.text(path) for path in repository.under("roles/", suffix=".yml")]
    written = {
        name
        for text in texts
        for name in re.findall(r"\binventory_dir(?: *}}| *~ *['\"])/([\w.-]+)", text)
    }
    assert ".reports" in written, "the search for folders beside the inventory is broken"
    report = yaml.safe_load(
        rules.documentation_blocks(repository.text("plugins/callback/drift.py"))["DOCUMENTATION"]
    )
    paths = [f"inventories/prod/{name}/file" for name in written] + [
        f"{report['options']['directory']['default']}/drift.json"
    ]
    ignored = subprocess.run(
        ["git", "check-ignore", *paths],
        cwd=repository.ROOT,
        capture_output=True,
        text=True,
        check=False,
    ).stdout.split()
    agree(sorted(set(paths) - set(ignored)))


def test_every_setting_of_ansible_stands_in_the_section_where_it_is_read() -> None:
    done = subprocess.run(
        ["ansible-config", "validate", "-t", "all"],
        cwd=repository.ROOT,
        capture_output=True,
        text=True,
        check=False,
    )
    agree([line for line in (done.stdout + done.stderr).splitlines() if "unknown" in line])
    assert done.returncode == 0


def test_galaxy_requirements_and_documents_name_the_same_collections() -> None:
    required = {
        item["name"]: item["version"] for item in repository.load("requirements.yml")["collections"]
    }
    assert required == repository.load("galaxy.yml")["dependencies"]


def test_the_pinned_libraries_are_within_what_the_modules_need() -> None:
    def requirements(path: str) -> list[Requirement]:
        return [
            Requirement(line)
            for line in repository.text(path).splitlines()
            if line.strip() and not line.startswith(("#", "-"))
        ]

    pinned = {
        item.name: next(iter(item.specifier)).version
        for item in requirements("requirements-dev.txt")
    }
    assert requirements("requirements.txt")
    agree(
        [
            str(item)
            for item in requirements("requirements.txt")
            if pinned.get(item.name) not in item.specifier
        ]
    )
    # Otherwise: make lock.
    locked = {
        line.split()[0]
        for line in repository.text(".config/requirements.lock").splitlines()
        if "==" in line
    }
    agree(
        [
            f"{name}=={version}"
            for name, version in pinned.items()
            if f"{name}=={version}" not in locked
        ]
    )


def test_files_on_hosts_link_to_this_repository() -> None:
    named = {
        name
        for path in repository.under("roles/", suffix=".j2")
        for name in re.findall(r"github\.com/oracle1/([\w.]+)", repository.text(path))
    }
    assert named == {repository.COLLECTION}


def test_the_execution_environment_finds_its_files() -> None:
    """ansible-builder reads Python and system packages from a collection, and passes over anything else in silence."""
    dependencies = repository.load("meta/execution-environment.yml")["dependencies"]
    assert set(dependencies) <= {"python", "system"}
    assert set(dependencies.values()) <= set(repository.files())
