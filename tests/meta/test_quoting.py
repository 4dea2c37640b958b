"""Each variable that is written into an nginx, keepalived, systemd or Prometheus file is either quoted correctly, or validated by preflight.

Variables come from the roles' defaults and files from their templates, so new ones are tested, too.
"""

from __future__ import annotations

import copy
import json
import re
import shlex
import subprocess
from collections.abc import Callable, Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template

from ansible_collections.oracle1.minio.plugins.module_utils._common import envfile
from ansible_collections.oracle1.minio.plugins.plugin_utils._host import quoting
from ansible_collections.oracle1.minio.plugins.plugin_utils._model.variables import Variables
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import variables as preflight
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.options import collect
from tests.meta import repository
from tests.meta.dry_run import Hosts
from tests.support.packages import program

MARK = "zqz"
ODD = [*" \t\n\r\x00\x7f\x85;#\"'`\\${}%&|<>()!é😀", "\\n", "%i", "${a}", "{{", "%e; x", ": "]
NODES = ["minio1", "minio2", "minio3"]
GROUPS = {"minio_server": NODES, "minio_lb": NODES, "minio_monitoring": NODES[:1]}
HOSTS = {
    name: {"inventory_hostname": name, "ansible_host": f"192.0.2.1{number}"}
    for number, name in enumerate(NODES, 1)
}
# An inventory that enables every optional part of every template.
INVENTORY: dict[str, Any] = {
    "minio_master_secret": "kV4v0m7sQp2XzR9cWb1LtY6nHd3FgJ8aUe5i",
    "minio_server_drives": [{"path": "/mnt/minio/drive1", "label": "MINIO1"}],
    "minio_server_settings": {"MINIO_DOMAIN": "s3.example.com"},
    "minio_server_encryption": "all",
    "minio_address": "2001:db8::11",
    "minio_lb_address": "2001:db8::10",
    "minio_lb_acme_names": ["s3.example.com"],
    "minio_lb_interface": "eth0",
    "minio_lb_listen_addresses": ["0.0.0.0"],
    "minio_lb_client_requests": 100,
    "minio_lb_trusted_proxies": ["2001:db8::1"],
    "minio_lb_exceptions": {"replication": ["2001:db8::2"]},
    "minio_admin_networks": ["2001:db8::3"],
    "minio_release_corrections": [],
    "minio_prometheus_limits": {"heal_hours": 24},
    "minio_prometheus_heal_hours": 24,
    "minio_prometheus_buckets": ["photos"],
    "minio_prometheus_extra_rule_files": ["/etc/prometheus/own.yml"],
    "minio_prometheus_remote_write": [{"url": "https://example.com/write"}],
    "minio_prometheus_extra_scrape_configs": [{"job_name": "own"}],
    "minio_prometheus_receivers": [{"name": "own", "webhook": {"url": "https://example.com/a"}}],
}
# Sample facts and registered results, which the templates need and a real playbook run would provide.
FOUND = {
    "ansible_facts": {"os_family": "Debian", "distribution": "Debian"},
    "groups": GROUPS,
    "inventory_dir": "/nowhere",
    "__minio_ca": "",
    "__minio_server_seen": {"facts": {"certificates": {"authorities": []}}},
    "ansible_check_mode": False,
    "__minio_move_addresses": {"results": []},
    "__minio_prometheus_web_hash": "hash",
}
DEFINED = {
    name: value
    for role in repository.roles()
    for kind in ("defaults", "vars")
    for name, value in repository.variables(role, kind).items()
}


def nginx(text: str) -> list[Any]:
    """Split an nginx configuration into tokens, following nginx's own parser (ngx_conf_read_token)."""
    word = r"""\#.*|[;{}]|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|(?:\\.|\$\{|[^\s;{\\])+|\S"""
    escapes = {"t": "\t", "r": "\r", "n": "\n"}
    return [
        re.sub(r"""\\(["'\\trn])""", lambda hit: escapes.get(hit[1], hit[1]), bare)
        for found in re.findall(word, text, re.ASCII)
        if not found.startswith("#")
        for bare in [found[1:-1] if found[0] in "\"'" else found]
    ]


def keepalived(text: str) -> list[Any]:
    lines = (re.split("[#!]", line)[0] for line in text.split("\n"))
    return [re.findall(r'["{}$]|[^\s"{}$]+', line) for line in lines]


def systemd(text: str) -> list[Any]:
    """Split each setting of a systemd unit into words. A specifier or variable that systemd would expand becomes a question mark."""
    found = []
    for line in re.split(r"[\n\r\0]", text.replace("\\\n", " ")):
        key, _, value = line.partition("=")
        if key == "OnCalendar":
            found.append([key, value])
        elif key and not key.startswith("#") and "_REVISION=" not in value:
            special = "[%$]" if key.startswith("Exec") else "%"
            words = shlex.split(re.sub(f"({special})(\\1)?", lambda hit: hit[2] or "?", value))
            # Split the script of `sh -c` separately, because the shell parses it a second time after systemd.
            script = words.pop() if words[1:2] == ["-c"] else ""
            found.append(
                [key, *words, *re.findall(r"""[\s;&|<>()`'"\\]|[^\s;&|<>()`'"\\]+""", script)]
            )
    return found


def environment(text: str) -> Any:
    found = envfile.parse_systemd(text)
    return {**found, "MINIO_OPTS": shlex.split(found["MINIO_OPTS"])}


def reader(path: str) -> Callable[[str], Any] | None:
    """Return the function that parses a template's rendered output, or None if the template is a fragment or its format is not tested."""
    if re.search(r"^\[(Unit|Service)\]$", repository.text(path), re.MULTILINE):
        return systemd
    if path.endswith(".yml.j2") and "/adopt/" not in path:
        return lambda text: yaml.load(text.replace("$$", "$").encode(), yaml.CSafeLoader)
    named = {
        "nginx.conf.j2": nginx,
        "keepalived.conf.j2": keepalived,
        "environment.j2": environment,
    }
    return named.get(Path(path).name)


TEMPLATES = [path for path in repository.under("roles/", suffix=".j2") if reader(path)]


@cache
def names_in(template: str) -> set[str]:
    """Return the names of the variables that a template uses: directly, through others, or through the model."""
    with mock.patch.object(
        Variables, "__getitem__", autospec=True, side_effect=Variables.__getitem__
    ) as spy:
        render(template, {})
    parts = repository.under(template.removesuffix(".conf.j2") + "/")
    texts, found = [repository.text(path) for path in [template, *parts]], set()
    texts += [call.args[1] for call in spy.call_args_list]
    while texts:
        for name in set(re.findall(r"\b_*minio_\w+", texts.pop())) - found:
            found.add(name)
            texts.append(str({**DEFINED, **FOUND}.get(name, "")))
    # Add the variables that only filters and lookups read, because their names do not appear in the templates.
    return (
        found
        | {"minio_address"}
        | ({"minio_prometheus_heal_hours"} if "rules" in template else set())
    )


def trusted(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: trusted(item) for key, item in value.items()}
    if isinstance(value, list):
        return [trusted(item) for item in value]
    return trust_as_template(value) if isinstance(value, str) else value


@cache
def roles_variables() -> dict[str, Any]:
    return trusted({**DEFINED, **FOUND})


def evaluate(expression: str, given: Mapping[str, Any], role: str = "minio_cluster") -> Any:
    own = {**HOSTS["minio1"], **INVENTORY, **given}
    folder = str(repository.ROOT / "roles" / role)
    places = {"role_path": folder, "ansible_search_path": [folder]}
    known = {
        **roles_variables(),
        **own,
        **places,
        "hostvars": Hosts({**HOSTS, "minio1": FOUND | own}),
    }
    return Templar(DataLoader(), variables=known).template(
        trust_as_template(f"{{{{ {expression} }}}}")
    )


def render(template: str, given: Mapping[str, Any]) -> str:
    _, role, _, name = template.split("/", 3)
    # Prometheus, Alertmanager and the exporter share one template.
    is_shared = template == "roles/minio_prometheus/templates/drop-in.conf.j2"
    services = ["prometheus", "alertmanager", "exporter"] if is_shared else [""]
    return "".join(
        evaluate(f"__minio.template('{name}', __minio_service='{one}')", given, role)
        for one in services
    )


def read(template: str, given: Mapping[str, Any]) -> Any:
    return reader(template)(render(template, given)) if given else read_as_usual(template)


@cache
def read_as_usual(template: str) -> Any:
    return read(template, INVENTORY)


@cache
def preflight_defaults() -> dict[str, Any]:
    names = preflight.VARIABLES.values()
    return {name: evaluate(name, {}) for name in names if name in DEFINED}


def problems(given: Mapping[str, Any]) -> list[str]:
    values = {**preflight_defaults(), **INVENTORY, **given}
    if given.keys() & {"minio_server_drives", "minio_server_hosts"}:
        values["minio_server_pools"] = evaluate("minio_server_pools", given)
    if "minio_prometheus_heal_hours" in given:
        del values["minio_prometheus_limits"]
    host = {"host": "minio1", "drives": values["minio_server_drives"]}
    secrets = {"host": "minio1", "options": collect(values)}
    return preflight.check_all([host], [secrets], GROUPS)["problems"]


def changed(value: Any, tail: str) -> Iterator[Any]:
    """Return variants of a nested value. Each has the suffix `tail` appended to one of its strings or numbers."""
    if isinstance(value, (dict, list)):
        for key in value if isinstance(value, dict) else range(len(value))[:1]:
            for item in changed(value[key], tail):
                whole = copy.deepcopy(value)
                whole[key] = item
                yield whole
    else:
        yield f"{'' if value is None else value}{tail}"


def comparable(parsed: Any, mark: str = MARK) -> str:
    """Serialize a parsed config file for comparison. Put `mark` in place of the test's placeholder text, and drop escaping backslashes."""
    text = json.dumps(parsed, ensure_ascii=False).replace(
        MARK, json.dumps(mark, ensure_ascii=False)[1:-1]
    )
    return text.replace("\\\\", "")


REACHING = sorted(
    name
    # The directives are nginx's own syntax, and are passed unchanged.
    for name in {*DEFINED, *INVENTORY} - {"minio_lb_directives", "minio_server_directives"}
    if name.startswith("minio_") and any(name in names_in(template) for template in TEMPLATES)
)


def test_sample_inventory_passes_preflight() -> None:
    assert problems({}) == []
    assert {"minio_backup_dir", "minio_lb_access_log", "minio_prometheus_external_url"} < {
        *REACHING
    }


def test_every_role_template_is_covered_by_the_quoting_tests_or_exempt() -> None:
    others = r"/(nginx|adopt)/|\.(json|nft|rules|xml)\.j2$|/hosts\.j2$|logrotate"
    unread = set(repository.under("roles/", suffix=".j2")) - set(TEMPLATES)
    repository.agree(
        [f"{path}: add it to reader()" for path in unread if not re.search(others, path)]
    )


def accepted(having: Callable[[str], dict[str, Any]]) -> list[str]:
    """Return a few strings of the special characters that preflight allows in this variable. The test appends them to the variable's value."""
    tails: list[str] = []
    for odd in (f"{odd}x" for odd in ODD if not problems(having(f"{odd}x"))):
        if tails and not problems(having(tails[-1] + odd)):
            tails[-1] += odd
        else:
            tails.append(odd)
    return tails + [end for end in ("\n", "\\") if not problems(having(end))]


@pytest.mark.parametrize("name", REACHING)
def test_special_characters_in_a_variable_cannot_alter_other_config_file_settings(
    name: str,
) -> None:
    usual = evaluate(f"{name} | default('')", {})
    templates = [template for template in TEMPLATES if name in names_in(template)]
    for place, marked in enumerate(changed(usual, MARK)):

        def having(tail: str, place: int = place) -> dict[str, Any]:
            return {name: list(changed(usual, tail))[place]}

        tails = accepted(having)
        for template in templates if tails else ():
            plain = read(template, {})
            # The parsed file to compare with. For a number, the only suffix that preflight allows is a newline, which must leave
            # the file unchanged.
            expected = read(template, {name: marked}) if tails != ["\n"] else plain
            for tail in tails if expected != plain or tails == ["\n"] else ():
                allowed = [comparable(expected, tail), *[comparable(plain)] * tail.isspace()]
                assert comparable(read(template, having(tail))) in allowed, (template, having(tail))


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("minio_lb_access_log", "/var/log/$host.log"),
        ("minio_lb_certificate", "/etc/ssl/$a.crt"),
        ("minio_backup_schedule", "daily\nUnit=other.service"),
        ("minio_backup_dir", "backups"),
        ("minio_lb_interface", "eth0 }"),
        ("minio_lb_listen_addresses", ["0.0.0.0; foo"]),
        ("minio_prometheus_runbook_url", "https://example.com/{{"),
        ("minio_cluster_name", "oracle1\n"),
    ],
)
def test_preflight_rejects_a_variable_that_cannot_be_quoted_in_a_config_file(
    name: str, value: Any
) -> None:
    assert any(problem.startswith(f"{name} is ") for problem in problems({name: value}))


@pytest.mark.parametrize(
    "given",
    [
        {"minio_lb_access_log": "/srv/my logs/access;1.log"},
        {"minio_lb_access_log": ""},
        {"minio_backup_dir": "/mnt/Backup Disk/c$/é"},
        {"minio_backup_schedule": "Mon..Fri *-*~03 00/6:30 America/Port-au-Prince\n"},
        {"minio_lb_certificate": "/etc/ssl/*.example.com/$ssl_server_name.crt"},
        {"minio_lb_interface": "bond0.100"},
        {"minio_lb_listen_addresses": ["192.0.2.21", "[2001:db8::21]"]},
        {"minio_lb_health_path": "/-/lb.health"},
        {"minio_lb_worker_connections": "8000\n"},
        {"minio_server_listen_address": "[::]", "minio_prometheus_listen_address": "localhost"},
        {"minio_tls_dir": "/srv/tls+1/é@minio"},
        {"minio_prometheus_runbook_url": "https://example.com/a%20b?c={{$labels.cluster}}"},
    ],
    ids=str,
)
def test_preflight_accepts_paths_with_spaces_and_special_characters(given: dict[str, Any]) -> None:
    assert problems(given) == []


@pytest.mark.parametrize(("status", "lines"), [("enabled", 0), ("disabled", 1)])
def test_keepalived_unit_omits_no_new_privileges_under_selinux(status: str, lines: int) -> None:
    facts = {"ansible_facts": {"os_family": "RedHat", "selinux": {"status": status}}}
    unit = render("roles/minio_lb/templates/address.service.j2", facts)
    assert unit.count("NoNewPrivileges=") == lines


def quoted(word: object, syntax: str) -> str:
    return quoting.quoted(word, syntax)


WORDS = ["a b", "a;#{b}", "a\"b'c", "a\\n\\b\\", "a%ib%", "é"]


def test_string_quoted_for_nginx_is_read_back_unchanged_by_nginx(tmp_path: Path) -> None:
    logs = tmp_path / "logs"
    logs.mkdir()
    lines = "".join(f"error_log {quoted(logs / word, 'nginx')};" for word in WORDS)
    (tmp_path / "nginx.conf").write_text(f"pid {tmp_path}/pid; events {{}} {lines}")
    command = [program("nginx", "nginx"), "-t", "-e", "stderr", "-c", tmp_path / "nginx.conf"]
    subprocess.run(command, check=True)
    assert {path.name for path in logs.iterdir()} == set(WORDS)


@pytest.mark.parametrize("word", WORDS)
def test_string_quoted_for_systemd_is_read_back_unchanged_by_systemd(
    tmp_path: Path, word: str
) -> None:
    unit = tmp_path / "quoted.service"
    unit.write_text(f"[Service]\nExecStart=/bin/true\nReadWritePaths={quoted(word, 'systemd')}\n")
    done = subprocess.run(
        ["systemd-analyze", "verify", unit], capture_output=True, text=True, check=False
    )
    # systemd must have read the string unchanged. Its warning about a relative path shows the string as it was parsed.
    assert f"ignoring: {word}\n" in done.stderr, done.stderr
