# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validation of all roles' variables against their argument specs and the extra rules."""

from __future__ import annotations

import re

import pytest
from ansible.errors import AnsibleUndefinedVariable

from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import prometheus
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import (
    options as preflight_options,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import specs
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.values import LENGTHS
from tests.unit.preflight.cluster import mentions

GROUPS = {
    "minio_server": ["minio1", "minio2", "minio3"],
    "minio_lb": ["lb1"],
    "minio_monitoring": ["mon1"],
}
SECRET = "s3cr3t-of-the-test"


def check(host="mon1", **values):
    return preflight_options.check({host: preflight_options.collect(values)}, GROUPS)


def receiver(**channels):
    return {"minio_prometheus_receivers": [{"name": "operators", **channels}]}


BAD = {
    # Invalid variables of the role minio_prometheus.
    "string for an integer": (
        {"minio_prometheus_port": "http"},
        ["minio_prometheus_port is 'http'", "integer", "9090"],
    ),
    "port out of range": (
        {"minio_prometheus_port": 70000},
        ["minio_prometheus_port is 70000", "1 to 65535", "9090"],
    ),
    "boolean for an integer": (
        {"minio_prometheus_interval": True},
        ["minio_prometheus_interval is True", "integer", "15"],
    ),
    "null for an integer": (
        {"minio_prometheus_interval": None},
        ["minio_prometheus_interval is empty", "remove the line"],
    ),
    "zero interval": (
        {"minio_prometheus_interval": 0},
        ["minio_prometheus_interval is 0", "1 or more"],
    ),
    "zero pace": (
        {"minio_prometheus_pace": 0},
        ["minio_prometheus_pace is 0", "0.01 to 100", "1.0"],
    ),
    "percentage above 100": (
        {"minio_prometheus_limits": {"error_percent": 120}},
        ["minio_prometheus_limits.error_percent is 120", "1 to 100"],
    ),
    "negative count": (
        {"minio_prometheus_limits": {"replication_backlog": -1}},
        ["minio_prometheus_limits.replication_backlog is -1", "0 or more"],
    ),
    "critical threshold below warning": (
        {"minio_prometheus_limits": {"capacity_critical_percent": 70}},
        [
            "minio_prometheus_limits.capacity_warning_percent is 80",
            "capacity_critical_percent is 70",
            "less than",
        ],
    ),
    "critical days above warning days": (
        {"minio_prometheus_limits": {"certificate_critical_days": "40"}},
        [
            "minio_prometheus_limits.certificate_critical_days is 40",
            "certificate_warning_days is 30",
            "less than",
        ],
    ),
    "group_wait above group_interval": (
        {"minio_prometheus_group_wait": 900},
        ["minio_prometheus_group_wait is 900", "minio_prometheus_group_interval is 300", "at most"],
    ),
    "word for a boolean": (
        {"minio_grafana_required": "perhaps"},
        ["minio_grafana_required is 'perhaps'", "true or false", "default: true"],
    ),
    "string for a list": (
        {"minio_prometheus_buckets": "photos"},
        ["minio_prometheus_buckets is 'photos'", "use a list"],
    ),
    "invalid bucket name": (
        {"minio_prometheus_buckets": ["My Photos"]},
        ["minio_prometheus_buckets", "3 to 63"],
    ),
    "list for a string": (
        {"minio_prometheus_web_user": ["a"]},
        ["minio_prometheus_web_user is a list", "string"],
    ),
    "user with a colon": (
        {"minio_prometheus_web_user": "a:b"},
        ["minio_prometheus_web_user is 'a:b'", "colons"],
    ),
    "URL without a scheme": (
        {"minio_prometheus_external_url": "prometheus.example.com"},
        ["minio_prometheus_external_url is 'prometheus.example.com'", "https://"],
    ),
    "time without a unit": (
        {"minio_prometheus_retention_time": 30},
        ["minio_prometheus_retention_time is 30", "30d"],
    ),
    "size with an unknown unit": (
        {"minio_prometheus_retention_size": "8 GiB"},
        ["minio_prometheus_retention_size is '8 GiB'", "8GB"],
    ),
    "receiver without a channel": (
        receiver(),
        ["minio_prometheus_receivers", "operators", "email, webhook, slack, pagerduty"],
    ),
    "receiver without a name": (
        {"minio_prometheus_receivers": [{"webhook": {"url": "https://a"}}]},
        ["minio_prometheus_receivers[1] lacks the required key name"],
    ),
    "misspelt channel": (
        receiver(web_hook={"url": "https://a"}),
        ["minio_prometheus_receivers[1]", "web_hook", "webhook?"],
    ),
    "email without a recipient": (
        receiver(email={"from": "a@example.com", "smarthost": "b:25"}),
        ["minio_prometheus_receivers[1].email lacks the required key to"],
    ),
    "duplicate receiver": (
        {
            "minio_prometheus_receivers": 2
            * receiver(webhook={"url": "https://a"})["minio_prometheus_receivers"]
        },
        ["minio_prometheus_receivers", "operators", "more than once"],
    ),
    "route to an unknown receiver": (
        {
            **receiver(webhook={"url": "https://a"}),
            "minio_prometheus_routes": [{"receiver": "on-call"}],
        },
        ["minio_prometheus_routes", "'on-call'", "operators"],
    ),
    "remote write without a URL": (
        {"minio_prometheus_remote_write": [{"name": "x"}]},
        ["minio_prometheus_remote_write[1] lacks url"],
    ),
    "built-in job name": (
        {"minio_prometheus_extra_scrape_configs": [{"job_name": "node"}]},
        ["minio_prometheus_extra_scrape_configs", "job node", "job_name"],
    ),
    "Alertmanager on Prometheus' port": (
        {"minio_prometheus_alertmanager_port": 9090},
        ["minio_prometheus_alertmanager_port", "minio_prometheus_port", "9090 on mon1"],
    ),
    # Invalid variables of the role minio_grafana.
    "Grafana on Prometheus' port": (
        {"minio_grafana_port": 9090},
        ["minio_grafana_port", "minio_prometheus_port", "9090 on mon1", "another port"],
    ),
    "settings without a section": (
        {"minio_grafana_settings": {"enabled": True}},
        ["minio_grafana_settings.enabled", "section"],
    ),
    "relative directory": (
        {"minio_grafana_dashboards_dir": "dashboards"},
        ["minio_grafana_dashboards_dir is 'dashboards'", "absolute path"],
    ),
    # Invalid variables of the roles minio_report and minio_diagnose.
    "report over zero hours": (
        {"minio_report_hours": 0},
        ["minio_report_hours is 0", "0.1 or more"],
    ),
    "directory for a file": (
        {"minio_report_path": "/srv/reports/"},
        ["minio_report_path is '/srv/reports/'", "file"],
    ),
    "Prometheus URL without a scheme": (
        {"minio_grafana_prometheus_url": "mon1:9090"},
        ["minio_grafana_prometheus_url is 'mon1:9090'", "https://"],
    ),
    "fraction for an integer": (
        {"minio_diagnose_hours": 0.5},
        ["minio_diagnose_hours is 0.5", "integer", "24"],
    ),
    # Invalid variables of the remaining roles.
    "unknown limit": (
        {"minio_prometheus_limits": {"capacity_percent": 70}},
        ["minio_prometheus_limits", "capacity_percent", "did you mean"],
    ),
    "unknown backup host": (
        {"minio_backup_host": "minio9"},
        ["minio_backup_host", "minio9", "inventory"],
    ),
    "null VIP": (
        {"minio_lb_address": None},
        ["minio_lb_address is empty", '""'],
    ),
    "CIDR for the VIP": (
        {"minio_lb_address": "192.0.2.0/24"},
        ["minio_lb_address is '192.0.2.0/24'", "IP address"],
    ),
    "VIP in brackets": (
        {"minio_lb_address": "[2001:db8::10]"},
        ["minio_lb_address is '[2001:db8::10]'", "IP address"],
    ),
    "DNS name for the VIP": (
        {"minio_lb_address": "s3.example.com"},
        ["minio_lb_address is 's3.example.com'", "IP address"],
    ),
    "name for a CIDR": (
        {"minio_admin_networks": ["192.0.2.0/24", "office"]},
        ["minio_admin_networks", "'office'", "CIDR"],
    ),
    "prefix too long": (
        {"minio_server_networks": ["192.0.2.0/33"]},
        ["minio_server_networks", "'192.0.2.0/33'", "CIDR"],
    ),
    "DNS name in a rule exception": (
        {"minio_lb_exceptions": {"replication": ["other.example.com"]}},
        ["minio_lb_exceptions.replication", "'other.example.com'", "CIDR"],
    ),
    "word for a key version": (
        {"minio_secret_generations": {"root": "two"}},
        ["minio_secret_generations", "integer"],
    ),
    "trusted proxy 0.0.0.0/0": (
        {"minio_lb_trusted_proxies": ["192.0.2.7", "0.0.0.0/0"]},
        ["minio_lb_trusted_proxies", "/0"],
    ),
    "proxy with a password": (
        {"minio_http_proxy": "http://me:geheim@proxy.example.com:3128"},
        ["minio_http_proxy is 'http://...@proxy.example.com:3128'", "http://NAME:PORT"],
    ),
    "exception from an unknown rule": (
        {"minio_lb_exceptions": {"replicaton": []}},
        ["minio_lb_exceptions", "replicaton", "replication?"],
    ),
    "path for a CA bundle": (
        {"minio_tls_extra_authorities": "/srv/paris.crt"},
        ["minio_tls_extra_authorities is '/srv/paris.crt'", "PEM"],
    ),
    "backup site without a scheme": (
        {"minio_backup_site": {"endpoint": "backup1:9000", "secret_key": "a-secret-key"}},
        ["minio_backup_site.endpoint is 'backup1:9000'", "https://"],
    ),
    "unknown TLS profile": (
        {"minio_lb_tls_profile": "old"},
        ["minio_lb_tls_profile is 'old'", "intermediate, modern"],
    ),
    "renewal period equals validity": (
        {"minio_tls_renew_before_days": 365},
        ["minio_tls_renew_before_days is 365", "minio_tls_validity_days is 365"],
    ),
    "certificate that ends after the year 9999": (
        {"minio_tls_validity_days": 9999999},
        ["minio_tls_validity_days is 9999999", "1 to 999999"],
    ),
    "renewals beyond the year 9999": (
        {"minio_tls_renew_years": 9999},
        ["minio_tls_renew_years is 9999", "0 to 999"],
    ),
    "string for a boolean": (
        {"minio_server_allow_down": "si"},
        ["minio_server_allow_down is 'si'", "true or false", "default: false"],
    ),
    "URL with a password": (
        {"minio_grafana_prometheus_url": f"ftp://me:{SECRET}@a"},
        ["minio_grafana_prometheus_url is 'ftp://...@a'", "https://"],
    ),
}


@pytest.mark.parametrize("name", BAD)
def test_invalid_role_variable_value_is_reported_with_a_suggested_fix(name):
    values, parts = BAD[name]
    problems, _warnings = check(**values)
    assert len(problems) == 1 and mentions(problems[0], *parts), problems


def test_preflight_rejects_null_for_string_variables_that_roles_pass_to_the_length_filter():
    roles = [
        path.read_text(encoding="utf-8")
        for path in specs.ROLES.rglob("*")
        if path.suffix in (".yml", ".j2")
    ]
    asked = {name for text in roles for name in re.findall(r"\b(minio_\w+) \| length", text)}
    texts = {
        name
        for name, option in specs.known().items()
        if option.get("type") == "str" and not option.get("no_log")
    }
    assert asked & texts == LENGTHS


def test_defaults_of_every_role_are_valid():
    options = specs.known()
    # Leave out the defaults in the argument specs that are descriptions instead of values, such as "the root user."
    values = {
        name: option["default"]
        for name, option in options.items()
        if "default" in option and not re.search(r"\{\{| .*[.]$", str(option["default"]))
    }
    assert len(values) > 80 and check(**values) == ([], [])


@pytest.mark.parametrize(
    "values",
    [
        {
            "minio_prometheus_port": "9090",
            "minio_prometheus_pace": "0.5",
            "minio_grafana_required": "yes",
        },
        receiver(
            email={"to": "a@example.com", "from": "b@example.com", "smarthost": "c:25"},
            slack={"url": "https://a", "channel": "#c", "title": "{{ .Status }}"},
        ),
        {
            "minio_prometheus_retention_size": "",
            "minio_prometheus_external_url": "https://mon.example.com/prometheus",
        },
        {
            "minio_api_endpoint": ["https://192.0.2.11:9000", "https://192.0.2.12:9000"],
            "minio_lb_address": "192.0.2.10",
        },
        {
            "minio_tls_extra_authorities": "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"
        },
        {"minio_address": "2001:db8::11", "minio_backup_host": "minio2"},
        {
            "minio_prometheus_limits": {
                "capacity_warning_percent": 50,
                "capacity_critical_percent": "60",
            }
        },
        {"minio_server_heal_timeout": 0, "minio_topology_pool": 0},
        {"minio_grafana_install": False, "minio_grafana_port": 9090},
        {
            "minio_admin_networks": ["192.0.2.7", "2001:db8::/32"],
            "minio_lb_exceptions": {"replication": ["0.0.0.0/0"], "retention": None},
        },
        {"some_other_variable": ..., "minio_configure_manifest_team": {"buckets": []}},
    ],
    ids=str,
)
def test_valid_role_variable_values_cause_no_errors_or_warnings(values):
    assert check(**values) == ([], [])


def test_backup_host_cannot_leave_with_its_pool():
    found = {"minio2": preflight_options.collect({"minio_backup_host": "minio1"})}
    groups = {"minio_server": ["minio2"], "minio_decommissioned": ["minio1"]}
    (problem,), _warnings = preflight_options.check(found, groups)
    assert mentions(problem, "minio_backup_host is minio1", "name a node that stays")


def test_ports_conflict_only_on_hosts_that_run_both_services():
    assert check("lb1", minio_prometheus_node_port=9090) == ([], [])
    (problem,), _warnings = check("lb1", minio_prometheus_node_port=9010)
    assert problem.startswith(
        "the port variables minio_prometheus_node_port and minio_lb_console_port are both 9010 on lb1"
    )


def test_same_invalid_variable_on_several_hosts_is_reported_once():
    found = preflight_options.collect({"minio_prometheus_port": "x"})
    assert (
        len(preflight_options.check(dict.fromkeys(("minio1", "minio2", "mon1"), found), GROUPS)[0])
        == 1
    )


class Templates(dict):
    """Fake host variables: reading any of them raises Ansible's error for an undefined variable."""

    def __getitem__(self, name):
        raise AnsibleUndefinedVariable(self.get(name))


@pytest.mark.parametrize(
    ("error", "problems", "warnings"),
    [
        (
            "'vault_hook' is undefined",
            ["minio_report_path refers to vault_hook"],
            [],
        ),
        (
            "object of type 'dict' has no attribute 'default_ipv4'",
            [],
            ["the variable minio_report_path depends on host facts"],
        ),
        (
            "'ansible_default_ipv4' is undefined",
            [],
            ["the variable minio_report_path depends on host facts"],
        ),
    ],
)
def test_undefined_variable_is_an_error_but_undefined_fact_is_a_warning(error, problems, warnings):
    found = preflight_options.collect(Templates(minio_report_path=error))
    for messages, starts in zip(
        preflight_options.check({"mon1": found}, GROUPS), (problems, warnings)
    ):
        assert len(messages) == len(starts) and all(map(str.startswith, messages, starts))


def test_preflight_accepts_an_undefined_vault_variable_in_minio_awx_notification():
    found = preflight_options.collect(
        Templates(minio_awx_notification="'vault_slack_token' is undefined")
    )
    assert preflight_options.check({"mon1": found}, GROUPS) == ([], [])


def test_variable_validation_messages_never_contain_a_secret():
    secrets = [name for name, option in specs.known().items() if option.get("no_log")]
    assert len(secrets) > 5
    problems, warnings = check(
        **{name: [SECRET] for name in secrets},
        **{
            "minio_prometheus_receivers": [
                {
                    "name": "a",
                    "webhook": {"url": "https://a", "token": [SECRET]},
                    "pagerduty": {"routing_key": {SECRET: 1}},
                }
            ],
            "minio_prometheus_remote_write": {"password": SECRET},
            "minio_prometheus_extra_scrape_configs": [SECRET],
        },
    )
    assert len(problems) >= 8 and SECRET not in str(problems + warnings)


def test_reserved_scrape_job_names_match_the_generated_prometheus_config():
    ports = dict.fromkeys(("minio", "cluster", "node", "prometheus", "alertmanager"), 1)
    inputs = {
        "cluster": "c",
        "pace": 1,
        "interval": 15,
        "servers": ["a"],
        "monitors": ["a"],
        "addresses": {"a": "a"},
        "cluster_hosts": ["a"],
        "ports": ports,
        "tls": False,
        "token_file": "t",
        "web_tls": False,
        "web_user": "u",
        "web_password_file": "p",
        "buckets": ["b"],
        "remote_write": [],
        "rule_files": [],
        "extra_scrape_configs": [],
    }
    assert {job["job_name"] for job in prometheus.config(inputs)["scrape_configs"]} == set(
        prometheus.JOBS
    )
