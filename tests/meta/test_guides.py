"""Check the commands and variable names of the guides.

Each command must work as printed after the README's third step, and each variable must exist.
"""

from __future__ import annotations

import itertools
import json
import os
import re
import shlex
import subprocess
from functools import cache
from pathlib import Path, PurePosixPath

import pytest
from ansible.cli.adhoc import AdHocCLI
from ansible.cli.galaxy import GalaxyCLI
from ansible.cli.playbook import PlaybookCLI
from ansible.cli.vault import VaultCLI
from ansible.parsing.splitter import parse_kv

from tests.meta import repository
from tests.meta.repository import COLLECTION, agree, faults

GUIDES = [
    path
    for path in repository.under("README.md", "CONTRIBUTING.md", "docs/")
    if path.endswith(".md") and path.count("/") < 2
]
# The guides, and the pages of the reference that are written by hand.
WRITTEN = GUIDES + [
    path
    for path in repository.under("docs/reference/", suffix=".md")
    if "<!-- Written by" not in repository.text(path)
]
# The inventory paths that the guides may use. adopt.yml writes inventories/adopted, and docs/getting_started.md creates inventories/paris and inventory.
INVENTORIES = (
    "inventory",
    *(f"inventories/{name}" for name in ("prod", "backup", "adopted", "paris", "drill")),
)
# move.yml passes this variable to the user's own tasks. No argument spec declares it.
FURTHER = {"minio_move_step"}
GROUPS = {"minio_decommissioned", "minio_exporters", "minio_leaving", "minio_old"}
PART = "minio_configure_manifest_"
# Ansible's commands and their argument parsers.
ANSIBLE = {
    "ansible": AdHocCLI,
    "ansible-playbook": PlaybookCLI,
    "ansible-vault": VaultCLI,
    "ansible-galaxy": GalaxyCLI,
}
# The programs that shell examples in the documentation are allowed to call.
PROGRAMS = {
    *ANSIBLE,
    *"make molecule python python3 pip mc rclone systemctl journalctl systemd-analyze".split(),
    *". apt cd chown cp curl df docker echo eval export find git go grep mkdir mv nft openssl podman rm ssh ssh-add ssh-agent tail tar test printf read".split(),
    *"sudo touch umask umount useradd xfs_growfs".split(),
}
# Red Hat's sudo searches only /sbin, /bin, /usr/sbin and /usr/bin. With -i, it adds /usr/local/sbin, but not /usr/local/bin.
OUTSIDE_SECURE_PATH = {
    "mc": "/usr/local/bin",
    "minio": "/usr/local/bin",
    "promtool": "/usr/local/lib/oracle1-minio/bin",
    "amtool": "/usr/local/lib/oracle1-minio/bin",
}
VARIABLE = re.compile(r"(?<![\w./{$\"-])minio_[a-z0-9_]*[a-z0-9]\b(?![@{\[/.-]\w|_|\()")


@cache
def options() -> frozenset[str]:
    return (
        frozenset(name for role in repository.roles() for name in repository.public_options(role))
        | FURTHER
    )


@cache
def names() -> frozenset[str]:
    """Return all valid names that start with minio_: variables, roles, files, tags and groups."""
    files = {PurePosixPath(path).name.partition(".")[0] for path in repository.files()}
    tags = {tag for task in repository.tasks() for tag in task.data.get("tags") or []}
    return (
        options()
        | set(repository.roles())
        | files
        | tags
        | GROUPS
        | {"minio_server", "minio_lb", "minio_monitoring"}
    )


def code(text: str) -> list[str]:
    """Return the shell lines from code blocks and inline code, with `\\` continuations joined.

    Skips blocks in other languages, such as yaml or text, and lines that set a YAML variable.
    """
    fence = re.compile(r"^ *```(\w*)\n(.*?)^ *```$", re.MULTILINE | re.DOTALL)
    blocks = [body for language, body in fence.findall(text) if language in ("", "sh")]
    prose = fence.sub("", text)
    prose, block = (
        re.sub(r" *\\\n *", " ", fence.sub("", text)),
        re.compile(r"^ {4,}(\S.*)$", re.MULTILINE),
    )
    lines = block.findall(prose)
    lines += [line for body in blocks for line in re.sub(r" *\\\n *", " ", body).splitlines()]
    spans = [span.split() for span in re.findall(r"`([^`]+)`", block.sub("", prose))]
    lines += [" ".join(words) for words in spans if len(words) > 1 and words[0] in PROGRAMS]
    return [line for line in lines if line and not re.match(r"\w+: ", line)]


def commands(text: str) -> list[list[str]]:
    """Split the text's shell lines into commands, without leading environment variables."""
    found = []
    for line in code(text):
        lexer = shlex.shlex(line, posix=True, punctuation_chars="();|&<>")
        lexer.commenters, lexer.whitespace_split = "#", True
        words: list[str] = []
        for word in [*lexer, ";"]:
            if not set(word) <= set("();|&"):
                words.append(word)
            elif words:
                while re.match(r"[A-Z_]+=", words[0]):
                    words.pop(0)
                found.append(words)
                words = []
    return found


@cache
def units() -> frozenset[str]:
    """Return the set of all words in the roles' files, to check that a systemd unit or script named in a guide exists."""
    texts = [
        repository.text(path)
        for path in repository.under("roles/")
        if path.endswith((".yml", ".j2"))
    ]
    return frozenset(
        word.removesuffix(".service") for word in re.findall(r"[\w@.-]+", "\n".join(texts))
    )


def given(extra: str) -> set[str]:
    """Return the names of the variables that an ansible-playbook -e argument sets."""
    if extra.startswith("@"):
        return set()
    return set(json.loads(extra) if extra.startswith("{") else parse_kv(extra))


def check_command(words: list[str]) -> list[str]:
    """Return the reasons why a command from a guide would fail in a clone of this repository, such as an unknown option or a missing file."""
    program, *arguments = words
    program = program.rpartition("/")[2]
    if program not in PROGRAMS:
        return [f"{program} is not listed in PROGRAMS"]
    if program == "sudo":
        command = list(itertools.dropwhile(lambda word: word.startswith("-"), arguments))
        return check_command(command) if command else []
    if program in ("systemctl", "journalctl", "systemd-analyze"):
        named = (
            arguments[1:] if program != "journalctl" else arguments[arguments.index("-u") + 1 :][:1]
        )
        return [
            f"there is no unit {word}"
            for word in named
            if not word.startswith("-") and re.sub("@.*", "@", word) not in units()
        ]
    if program == "make":
        known = re.findall(r"^([a-z -]+):", repository.text("Makefile"), re.MULTILINE)
        return [
            f"make has no target {word}"
            for word in arguments
            if "=" not in word and word not in " ".join(known).split()
        ]
    if program.startswith("python"):
        place = (
            arguments[1].replace(".", "/") + "/__main__.py"
            if arguments[0] == "-m"
            else arguments[0]
        )
        return (
            []
            if arguments[:2] == ["-m", "venv"] or place in repository.files()
            else [f"{place} does not exist"]
        )
    if program not in ANSIBLE:
        return []
    cli = ANSIBLE[program](words)
    cli.init_parser()
    # Parse the command with Ansible's own parser, which raises SystemExit on an unknown option.
    typed = cli.parser.parse_args(arguments)
    if program == "ansible-galaxy":
        return []
    if program == "ansible-vault":
        return [
            f"{path} does not exist"
            for path in typed.args
            if re.sub("^inventories/(paris|adopted)/", "inventories/prod/", path)
            not in repository.files()
        ]
    playbooks = [
        re.sub(rf"^{re.escape(COLLECTION)}\.(\w+)$", r"playbooks/\1.yml", name)
        for name in getattr(typed, "args", [])
        if program != "ansible"
    ]
    found = [f"{path} does not exist" for path in playbooks if path not in repository.files()]
    found += [
        f"the inventory {path} does not exist"
        for path in typed.inventory or ["(none)"]
        if path not in INVENTORIES and not path.endswith(",")
    ]
    found += (
        ["omit the vault password option: the README sets it once"]
        if typed.ask_vault_pass or typed.vault_password_files
        else []
    )
    return found + [
        f"there is no variable {name}"
        for extra in typed.extra_vars
        for name in sorted(given(extra) - options())
    ]


@pytest.mark.parametrize("path", WRITTEN)
def test_commands_in_the_guides_use_only_existing_programs_options_and_files(path: str) -> None:
    agree(
        [
            f"{shlex.join(words)}: {fault}"
            for words in commands(repository.text(path))
            for fault in check_command(words)
        ]
    )


def test_table_of_rescues_uses_only_existing_playbooks_and_variables() -> None:
    table = repository.text("docs/emergencies.md").partition("| what was lost |")[2]
    rows = table.partition("\n\n")[0].splitlines()[2:]
    assert rows
    for row in rows:
        command = re.findall(r"`([^`]+)`", row.split("|")[2])[0]
        words = shlex.split(f"ansible-playbook -i inventories/prod playbooks/{command}")
        agree(check_command(words))


def outside_secure_path(text: str) -> list[str]:
    """Return a fault for each command that root runs on a host, and that Red Hat's sudo does not find."""
    programs = "|".join(OUTSIDE_SECURE_PATH)
    patterns = (
        rf"\bsudo +(?:-u +\S+ +|-(?!u )[\w-]+ +)*({programs})(?![\w.-])",
        # An ad hoc command with become.
        rf"\bansible .* -b .*-a +[\"']({programs}) ",
        # Only root on a node has the alias that is named after the cluster.
        r"(?:^ *|`)(mc) [^`\n]*\boracle1\b",
    )
    return [
        f"Red Hat's sudo does not find {name}: write sudo {OUTSIDE_SECURE_PATH[name]}/{name}"
        for pattern in patterns
        for name in re.findall(pattern, text, re.MULTILINE)
    ]


def test_commands_for_root_on_a_host_are_found_by_red_hats_sudo() -> None:
    messages = [
        path
        for path in repository.under("playbooks/", "roles/", "plugins/")
        if path.endswith((".md", ".yml", ".py", ".j2"))
    ]
    agree(faults([*WRITTEN, *messages], outside_secure_path))


def test_guide_commands_pass_the_bash_syntax_check() -> None:
    lines = [
        re.sub(r"<[^<>|&]+>", "X", line) for path in WRITTEN for line in code(repository.text(path))
    ]
    done = subprocess.run(
        ["bash", "-n"], input="\n".join(lines), capture_output=True, text=True, check=False
    )
    assert done.returncode == 0 and not done.stderr, done.stderr


@pytest.mark.nightly
def test_documented_commands_change_the_ansible_vault_password(tmp_path: Path) -> None:
    """The test runs the commands from docs/credentials.md while ANSIBLE_VAULT_PASSWORD_FILE still names the old password file."""
    guide = repository.text("docs/credentials.md").partition("This changes it:")[2]
    password, vault = (
        tmp_path / ".minio-vault",
        tmp_path / "inventories/prod/group_vars/all/vault.yml",
    )
    before = tmp_path / "before"
    vault.parent.mkdir(parents=True)
    vault.write_text("vault_smtp_password: one")
    for path in (password, before):
        path.write_text("the first password")

    def typed(lines: str, file: Path = password) -> subprocess.CompletedProcess[str]:
        place = {"HOME": str(tmp_path), "ANSIBLE_VAULT_PASSWORD_FILE": str(file)}
        return subprocess.run(
            ["bash", "-ec", lines],
            cwd=tmp_path,
            env={**os.environ, **place},
            capture_output=True,
            text=True,
            check=False,
        )

    assert typed(f"ansible-vault encrypt {vault}").returncode == 0
    done = typed(guide.partition("\n## ")[0])
    assert done.returncode == 0, done.stderr
    assert typed(f"ansible-vault view {vault}").stdout.strip() == "vault_smtp_password: one"
    assert typed(f"ansible-vault view {vault}", before).returncode != 0


def unknown(text: str) -> list[str]:
    return [
        f"there is no variable {name}"
        for name in sorted(set(VARIABLE.findall(text)) - names())
        if not name.startswith(PART)
    ]


def test_every_variable_named_in_docs_comments_or_messages_exists() -> None:
    texts = [
        path
        for path in repository.under(
            "README.md", "docs/", "inventories/", "playbooks/", "roles/", "plugins/"
        )
        if path.endswith((".md", ".yml", ".py"))
        and path not in ("docs/reference/downtime.md", "plugins/module_utils/_report/panels.py")
        # These give examples of unknown names.
        and path not in ("docs/reference/checks.md", "plugins/plugin_utils/_preflight/names.py")
    ]
    agree(faults(texts, unknown))
    panels = repository.text("plugins/module_utils/_report/panels.py")
    agree(unknown("\n".join(re.findall(r"(?:advice|says)=(.*?)\n {12}", panels, re.DOTALL))))


def test_identifiers_named_in_the_contributor_docs_exist_in_the_code() -> None:
    code = "\n".join(
        repository.text(path)
        for path in repository.files()
        if path.endswith((".py", ".yml", ".j2", ".cfg")) and path != "tests/meta/test_guides.py"
    )
    words = set(re.findall(r"\w+", code)) | {
        PurePosixPath(path).stem for path in repository.files()
    }
    pages = repository.under("docs/contributing/", suffix=".md")
    agree(
        faults(
            pages,
            lambda text: [
                f"there is no {name}"
                for name in sorted(set(re.findall(r"`([a-z]+(?:_[a-z0-9]+)+)`", text)) - words)
            ],
        )
    )


def test_readme_counts_upstreams_faults_that_the_patches_fix() -> None:
    releases = repository.load("roles/minio_cluster/files/releases.yml")
    count = len(releases["integrity_faults"]) - len(releases["catalogue"][0]["fixed_faults"])
    assert f" {count} data integrity faults" in repository.text("README.md")
