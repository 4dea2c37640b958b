"""Each variable belongs to one role, is fully typed, and is defined wherever it is read."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from typing import Any

import pytest
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from jinja2 import Environment, nodes

from tests.meta import repository, rules
from tests.meta.dry_run import Hosts
from tests.meta.repository import agree

# Dictionary variables whose keys the argument specs need not describe: they are free-form, or they hold the manifest, which has
# its own validation.
FREE_FORM = {
    "minio_awx_notification",
    "minio_awx_secrets",
    "minio_configure_manifest",
    "minio_grafana_settings",
    "minio_move_from",
    "minio_prometheus_extra_scrape_configs",
    "minio_prometheus_remote_write",
    "minio_release_extra.build.libraries",
    "minio_secret_generations",
    "minio_server_settings",
}

# Sample values for the required variables, and for Ansible's magic variables and facts.
REQUIRED: dict[str, Any] = {
    "minio_server_drives": [{"path": "/mnt/minio/drive1", "device": "/dev/sdb", "label": "minio1"}],
    "minio_master_secret": "a-master-secret-of-the-sample-0123456789",
}
GROUPS = {
    "minio_server": ["minio1", "minio2", "minio3"],
    "minio_lb": ["lb1"],
    "minio_monitoring": ["monitoring1"],
}
GROUPS["all"] = [host for hosts in GROUPS.values() for host in hosts]
SHARED = "minio_cluster"
DOMAIN = {"minio_domain": "s3.example.com"}
FACTS: dict[str, Any] = {
    "architecture": "x86_64",
    "os_family": "Debian",
    "distribution": "Debian",
    "distribution_major_version": "12",
    "hostname": "minio1",
    "fqdn": "minio1.example.com",
    "processor_vcpus": 2,
    "memtotal_mb": 4096,
    "service_mgr": "systemd",
    "python_version": "3.11.2",
    "default_ipv4": {"address": "192.0.2.11", "interface": "eth0"},
    "all_ipv4_addresses": ["192.0.2.11"],
    "interfaces": ["lo", "eth0"],
    "mounts": [],
    "devices": {},
}
ROCKY = {**FACTS, "os_family": "RedHat", "distribution": "Rocky", "distribution_major_version": "9"}
MAGIC: dict[str, Any] = {
    "groups": GROUPS,
    "inventory_dir": "/inventory",
    "inventory_file": "/inventory/hosts.yml",
    "inventory_hostname_short": "minio1",
    "ansible_facts": FACTS,
    "ansible_check_mode": False,
    "ansible_diff_mode": False,
    "ansible_host": "192.0.2.11",
    "ansible_play_hosts": GROUPS["minio_server"],
    "ansible_play_hosts_all": GROUPS["minio_server"],
    "playbook_dir": "/playbooks",
    "ansible_playbook_python": "/usr/bin/python3",
    "omit": "__omit__",
}

JINJA = Environment()
# Matches one of our variable names in raw text, but not as part of a path, a unit or a longer name.
VARIABLE = re.compile(r"(?<![\w./-])_{0,2}minio_[a-z0-9_]+\b(?![./-])")


def defaults(role: str) -> dict[str, Any]:
    return repository.variables(role, "defaults")


def options(role: str) -> dict[str, Any]:
    return repository.public_options(role)


def strings(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        for item in value.values():
            yield from strings(item)
    elif isinstance(value, list):
        for item in value:
            yield from strings(item)


def reads(value: Any) -> set[str]:
    """Return the names of the variables that the Jinja expressions in a value use."""
    found: set[str] = set()
    for template in strings(value):
        found |= {node.name for node in JINJA.parse(template).find_all(nodes.Name)}
    return found


def trusted(value: Any) -> Any:
    if isinstance(value, str):
        return trust_as_template(value)
    if isinstance(value, dict):
        return {key: trusted(item) for key, item in value.items()}
    return [trusted(item) for item in value] if isinstance(value, list) else value


def render(variable: str, variables: dict[str, Any], host: str) -> Any:
    context = trusted({**MAGIC, "inventory_hostname": host, **REQUIRED, **variables})
    context["hostvars"] = Hosts(
        {
            name: {**context, "inventory_hostname": name, "ansible_host": f"192.0.2.{number}"}
            for number, name in enumerate(GROUPS["all"], start=11)
        }
    )
    return Templar(loader=DataLoader(), variables=context).template(
        trust_as_template("{{ " + variable + " }}")
    )


@pytest.mark.parametrize("role", repository.roles())
def test_defaults_in_argument_specs_equal_the_role_defaults(role: str) -> None:
    agree(rules.defaults_unlike_specs(defaults(role), options(role)))


@pytest.mark.parametrize("role", repository.roles())
def test_argument_specs_declare_a_type_for_every_nested_option(role: str) -> None:
    agree(rules.untyped_options(options(role), FREE_FORM))


def internal(role: str) -> dict[str, Any]:
    """The role's private variables, without the ansible_* settings."""
    found = repository.variables(role, "vars")
    return {name: value for name, value in found.items() if not name.startswith("ansible_")}


def test_no_variable_is_defined_by_more_than_one_role() -> None:
    """Our variables share the prefix minio_ instead of a role's name, so two roles could define the same one by accident."""
    owners: dict[str, list[str]] = {}
    for role in repository.roles():
        for name in [*options(role), *internal(role)]:
            owners.setdefault(name, []).append(role)
    agree([f"{name} is in {', '.join(roles)}" for name, roles in owners.items() if len(roles) > 1])
    agree(
        [
            f"{role}: {name}"
            for role in repository.roles()
            for name in options(role)
            if not name.startswith("minio_")
        ]
    )
    agree(
        [
            f"{role}: {name}"
            for role in repository.roles()
            for name in internal(role)
            if not re.match("__minio(_|$)", name)
        ]
    )


@pytest.mark.parametrize("role", repository.roles())
def test_role_reads_only_its_own_or_shared_variables(role: str) -> None:
    """Shared variables are those of the role minio_cluster.

    Reading any other role's variable needs `| default`, because that role may not be loaded.
    """
    texts = {
        path: re.sub(r"(^|\s)#(?!jinja2).*", "", repository.text(path))
        for path in repository.under(f"roles/{role}/")
        if "/meta/" not in path
    }
    code = "\n".join(
        text for path, text in texts.items() if not path.endswith((".md", ".py", ".json"))
    )
    given = set(re.findall(r"(?:register|loop_var|index_var): (\w+)", everything()))
    given |= set(re.findall(r"(?:^\s+|vars: {)(_{0,2}minio_\w+):", everything(), re.MULTILINE))
    known = {*options(role), *internal(role), *options(SHARED), *internal(SHARED), *given}
    read = {
        name
        for value in [
            defaults(role),
            internal(role),
            *(text for path, text in texts.items() if path.endswith(".yml") and "/tasks/" in path),
        ]
        for name in (reads(value) if not isinstance(value, str) else set(VARIABLE.findall(value)))
    }
    with_default = set(re.findall(r"(\w+) \| default\(", code))
    names = {name for name in read if re.match(r"_{0,2}minio_", name)} - known - with_default
    # Report only names that some role defines as a variable, because tags, groups and handler topics also start with minio_.
    agree(
        [
            f"{role} reads {name}"
            for name in sorted(names)
            if name in known_variables() or name.startswith("__")
        ]
    )


@cache
def everything() -> str:
    return "\n".join(
        repository.text(path)
        for path in repository.under("roles/", "playbooks/", suffix=".yml")
        if "/meta/" not in path
    )


@cache
def known_variables() -> frozenset[str]:
    return frozenset(name for role in repository.roles() for name in options(role))


@pytest.mark.parametrize(
    ("variable", "changed", "expected"),
    [
        (
            "__minio.report.probe_url",
            {"minio_lb_health_path": "/alive", "minio_lb_port": 443},
            "https://127.0.0.1:443/alive",
        ),
        ("minio_prometheus_runbook_url", {}, "https://192.0.2.11:9090/user/runbook.html"),
        (
            "minio_prometheus_alertmanager_external_url",
            {"ansible_host": "2001:db8::1"},
            "https://[2001:db8::1]:9093",
        ),
        (
            "minio_prometheus_external_url",
            {"inventory_hostname": "a.example.com"},
            "https://a.example.com:9090",
        ),
        (
            "minio_prometheus_external_url",
            {"inventory_hostname": "a", "minio_tls_source": "files"},
            "https://a:9090",
        ),
        # AWX deletes a job's files when the job ends, so reports are copied to a persistent
        # directory. Outside AWX, no copy is made.
        ("minio_report_keep_dir", {}, ""),
        ("minio_report_keep_dir", {"awx_job_id": 7}, "/var/lib/oracle1-minio/reports"),
        # No pod settings are expected if AWX's instance group is not a container group, because jobs then do not run in pods.
        (
            "__minio_awx_pods",
            {"__minio_awx_found": {"groups": [{"name": "default", "is_container_group": False}]}},
            {},
        ),
        (
            "__minio_awx_pods",
            {"__minio_awx_found": {"groups": [{"name": "default", "is_container_group": True}]}},
            {"name": "default", "is_container_group": True},
        ),
        ("minio_grafana_prometheus_url", {}, "https://127.0.0.1:9090"),
        (
            "minio_grafana_prometheus_url",
            {
                "minio_prometheus_listen_address": "[2001:db8::13]",
                "minio_prometheus_external_url": "https://example.com/prometheus/",
            },
            "https://[2001:db8::13]:9090/prometheus",
        ),
        ("minio_grafana_prometheus_url", {"minio_tls_source": "files"}, "https://192.0.2.14:9090"),
        ("__minio.ca_file", {"minio_tls_dir": "/srv/certs"}, "/srv/certs/CAs/ca.crt"),
        ("minio_api_endpoint", {}, ["https://192.0.2.14:9000"]),
        ("minio_api_endpoint", {"minio_lb_address": "192.0.2.10"}, ["https://192.0.2.10:9000"]),
        (
            "__minio.lb.listens",
            {"minio_lb_listen_addresses": ["192.0.2.21"]},
            ["192.0.2.21", "127.0.0.1"],
        ),
        (
            "__minio.lb.listens",
            {"minio_lb_listen_addresses": ["0.0.0.0", "[::]"]},
            ["0.0.0.0", "[::]"],
        ),
        (
            "minio_lb_interface",
            {"ansible_facts": {**FACTS, "default_ipv4": {}, "default_ipv6": {"interface": "ens3"}}},
            "ens3",
        ),
        (
            "minio_lb_interface",
            {"ansible_facts": {**FACTS, "default_ipv4": {}, "default_ipv6": {}}},
            "",
        ),
        (
            "minio_lb_listen_addresses",
            {"ansible_facts": {**FACTS, "all_ipv6_addresses": ["fe80::1"]}},
            ["0.0.0.0", "[::]"],
        ),
        (
            "minio_api_endpoint",
            {"minio_api_proxy_command": "ssh -W %h:%p minio1", "minio_address": "2001:db8::1"},
            ["https://[2001:db8::1]:9000"],
        ),
        ("__minio.monitoring.bin", {}, "/usr/bin"),
        ("__minio.monitoring.bin", {"ansible_facts": ROCKY}, "/usr/local/lib/oracle1-minio/bin"),
        (
            "__minio.monitoring.plan.archives | map(attribute='url') | list",
            {"ansible_facts": ROCKY},
            [
                "https://github.com/prometheus/node_exporter/releases/download/v1.9.1/node_exporter-1.9.1.linux-amd64.tar.gz"
            ],
        ),
        (
            "__minio.lb.domains",
            {"minio_server_settings": {"MINIO_DOMAIN": "s3.example.com,s3.example.net"}},
            ["s3.example.com", "s3.example.net"],
        ),
        ("__minio.lb.domains", {}, []),
        ("__minio.lb.domains", DOMAIN, ["s3.example.com"]),
        ("__minio.system.certificate_names | select('search', 's3')", {}, []),
        (
            "__minio.system.certificate_names | select('search', 's3')",
            DOMAIN,
            ["DNS:*.s3.example.com", "DNS:s3.example.com"],
        ),
    ],
)
def test_computed_role_variables_have_the_expected_values_for_given_inventory_settings(
    variable: str, changed: dict[str, Any], expected: Any
) -> None:
    every = {
        name: value
        for role in repository.roles()
        for name, value in {**defaults(role), **internal(role)}.items()
    }
    assert render(variable, {**every, **changed}, "lb1") == expected


def test_per_distribution_variables_cover_debian_and_red_hat() -> None:
    both = {"Debian", "RedHat"}
    families = {
        name: value
        for role in repository.roles()
        for name, value in internal(role).items()
        if isinstance(value, dict) and both & value.keys()
    }
    assert len(families) > 3
    # Only the Prometheus package list may lack a Red Hat entry, because Red Hat hosts install Prometheus from upstream's
    # archives.
    assert {
        name: both - value.keys() for name, value in families.items() if both - value.keys()
    } == {"__minio_prometheus_packages": {"RedHat"}}


def switches(options: dict[str, Any], prefix: str = "") -> Iterator[str]:
    for name, option in options.items():
        if option["type"] == "bool":
            yield prefix + name
        yield from switches(option.get("options") or {}, f"{prefix}{name}.")


SWITCHES = {name for role in repository.roles() for name in switches(options(role))}


def evaluate_nested(name: str, value: Any) -> Any:
    """Pass `value` for a nested boolean option, such as minio_server_drives.format, to the Python code that reads it, and return the result."""
    # Import here, because Ansible's collection loader must be initialised first.
    from ansible_collections.oracle1.minio.plugins.module_utils._release import argspec
    from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import prometheus
    from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import drive_plan

    if name == "minio_server_drives.format":
        drive = {"path": "/mnt/minio/drive1", "device": "/dev/sdb", "format": value}
        blank = {"exists": True, "signature": "", "fstype": "", "uuid": "", "mounted_at": []}
        boot = {
            "lines": [],
            "names_drive": None,
            "uuid": "",
            "by_uuid": True,
            "other_mounter": False,
        }
        found = {
            "path": drive["path"],
            "mounted": False,
            "mount": None,
            "device": blank,
            "boot": boot,
        }
        return drive_plan.plan_drives([drive], [found])
    if name == "minio_release_extra.tagged":
        entry = {"component": "server", "release": "r", "version": "v", "tagged": value}
        return (
            ArgumentSpecValidator(argspec.ARGUMENT_SPEC)
            .validate({"wanted": [], "catalogue": [entry]})
            .validated_parameters
        )
    given = {
        "pace": 1,
        "secrets_dir": "/secrets",
        "group_wait": 1,
        "group_interval": 1,
        "repeat_interval": 1,
    }
    email = {"to": "a@example.com", "from": "b@example.com", "smarthost": "mail.example.com:25"}
    if name == "minio_prometheus_receivers.email.require_tls":
        return prometheus.alertmanager(
            {
                **given,
                "receivers": [{"name": "a", "email": {**email, "require_tls": value}}],
                "routes": [],
            }
        )
    assert name == "minio_prometheus_routes.continue", f"add a case for {name} to this function"
    return prometheus.alertmanager(
        {
            **given,
            "receivers": [{"name": "a", "email": email}],
            "routes": [{"receiver": "a", "continue": value}],
        }
    )


def test_boolean_variables_accept_the_strings_true_and_false() -> None:
    """AWX surveys pass booleans as strings, so Jinja must apply `| bool`, and Python code must convert them too."""
    top = {name for name in SWITCHES if "." not in name}
    assert len(top) > 20, "the walk over the argument specs is broken"
    found = []
    for path in repository.under("roles/", "playbooks/", suffix=(".yml", ".j2")):  # type: ignore[arg-type]
        if "/meta/" not in path:
            content = repository.text(path) if path.endswith(".j2") else repository.load(path)
            found += [f"{path}: {fault}" for fault in rules.unconverted_switches(content, top)]
    agree(found)
    for name in SWITCHES - top:
        assert (
            evaluate_nested(name, "false")
            == evaluate_nested(name, False)
            != evaluate_nested(name, True)
            == evaluate_nested(name, "true")
        ), name
