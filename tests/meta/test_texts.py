"""Checks of the repository's texts: no real IP addresses, no dead links and no unfinished notes."""

from __future__ import annotations

import posixpath
import re
import subprocess
from functools import partial

import yaml
from packaging.requirements import Requirement

from tests.meta import repository, rules
from tests.meta.repository import agree, faults

READ = (".md", ".yml", ".yaml", ".py", ".j2", ".txt", ".json", ".toml", ".cfg", ".sh", ".go")
# The files whose text is checked. tests/meta is exempt, because its tests use the forbidden words as examples.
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


def test_examples_use_only_ip_addresses_reserved_for_documentation() -> None:
    agree(faults(EXAMPLES, rules.real_addresses))


def test_repository_contains_no_todo_notes_or_developer_machine_paths() -> None:
    agree(faults(TEXTS, rules.forbidden_words))


def test_markdown_links_are_not_broken() -> None:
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
    """Return a page's headings by their GitHub anchor."""
    text = re.sub(r"```.*?```", "", repository.text(path), flags=re.DOTALL)
    return {
        re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-"): title
        for title in re.findall(r"^#+ (.+)$", text, re.MULTILINE)
    }


def test_doc_headings_named_in_links_and_messages_exist() -> None:
    """Checks Markdown links, and references in messages and comments such as: docs/other_builds.md, "Add a release"."""
    found = []
    for path in TEXTS:
        text = repository.text(path)
        links = (
            re.findall(r"\]\((?!\w+:)([^)#\s]*)#([^)\s]+)\)", text) if path.endswith(".md") else []
        )
        links = [
            (posixpath.normpath(f"{path}/../{to}") if to else path, part) for to, part in links
        ]
        links += re.findall(r"(?<![\w/])(docs/[\w/]+\.md)#([a-z0-9-]+)", text)
        found += [f"{path}: {to} has no #{part}" for to, part in links if part not in headings(to)]
        named = re.findall(r"\b(docs/[\w/]+\.md), \"([A-Z][^\"\n]+)\"", text)
        found += [
            f"{path}: {to} has no heading {title!r}"
            for to, title in named
            if title not in headings(to).values()
        ]
    agree(found)


def test_doc_files_named_anywhere_in_the_repository_exist() -> None:
    agree(faults(TEXTS, partial(rules.absent_documents, known=repository.files())))


def test_git_ignores_files_that_playbooks_write_on_the_controller() -> None:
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


def test_ansible_cfg_has_no_unknown_or_misplaced_settings() -> None:
    done = subprocess.run(
        ["ansible-config", "validate", "-t", "all"],
        cwd=repository.ROOT,
        capture_output=True,
        text=True,
        check=False,
    )
    agree([line for line in (done.stdout + done.stderr).splitlines() if "unknown" in line])
    assert done.returncode == 0


def test_requirements_yml_matches_the_dependencies_in_galaxy_yml() -> None:
    required = {
        item["name"]: item["version"] for item in repository.load("requirements.yml")["collections"]
    }
    assert required == repository.load("galaxy.yml")["dependencies"]


def test_every_installation_bounds_ansible_core_as_the_collection_does() -> None:
    bound = repository.load("meta/runtime.yml")["requires_ansible"].partition(",")[2]
    assert bound.startswith("<")
    assert re.search(rf"^ansible-core\S+,{bound};", repository.text("requirements.txt"), re.M)
    for page in ("README.md", "docs/getting_started.md", "docs/update.md"):
        for line in re.findall(r"pip install .*\bansible\b(?![/_]).*", repository.text(page)):
            assert "requirements.txt" in line or f"ansible-core{bound}" in line


def test_pinned_python_library_versions_satisfy_requirements_txt() -> None:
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
    # The library versions in the lock file. If this test fails because they are outdated, run `make lock`.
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


def test_execution_environment_dependency_files_exist() -> None:
    """ansible-builder reads only a collection's `python` and `system` dependencies, and silently ignores other keys."""
    dependencies = repository.load("meta/execution-environment.yml")["dependencies"]
    assert set(dependencies) <= {"python", "system"}
    assert set(dependencies.values()) <= set(repository.files())
