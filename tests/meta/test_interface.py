"""Playbooks and inventories written for an earlier release of the collection keep working."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.meta import repository

COMPAT = repository.ROOT / "tests" / "compat"
# Interface changes that compare.py reports but that are allowed, each with the reason. A key is a
# line of compare.py's output, or the first word of that line.
CORRECTED: dict[str, str] = {
    "variable/minio_prometheus_runbook_url": "the default was an address that does not exist",
    **dict.fromkeys(
        (
            "variable/minio_prometheus_external_url",
            "variable/minio_prometheus_alertmanager_external_url",
        ),
        "the same service, by its IP address where browsers may not resolve the inventory name",
    ),
    "variable/minio_server_inline_objects": "the default worked around DATA-5, and still does on servers that have that fault",
    **{
        f"modules/{option}{change}": "cors took only empty values, and still takes them"
        for option in ("bucket/option/cors", "apply/option/manifest/buckets/cors")
        for change in (
            " narrower: raw is list",
            "/allowed_methods needed",
            "/allowed_origins needed",
        )
    },
    'variable/minio_grafana_prometheus_url default: "{{ __minio_scheme }}://127.0.0.1:{{ minio_prometheus_port }}" is '
    '"{{ __minio_grafana_own_prometheus }}"': "the same, unless the certificate, the listen address or the path of Prometheus ruled it out",
    'variable/minio_awx_inventory default: "inventories/prod/hosts.yml" is ""': "templates for staging got the hosts of production",
    "variable/minio_api_endpoint default: \"{{ __minio_entries | map('oracle1.minio.url', __minio_scheme, __minio_entry_port) | list }}\" is "
    "\"{{ [minio_configure_endpoint] if minio_configure_endpoint is defined else __minio_entries | map('oracle1.minio.url', __minio_scheme, "
    '__minio_entry_port) | list }}"': "the same where the inventory has no variable of release 0.1.0",
    "variable/minio_lb_interface default: \"{{ ansible_facts.default_ipv4.interface | default('') }}\" is "
    "\"{{ ansible_facts.default_ipv4.interface | default(ansible_facts.default_ipv6.interface) | default('') }}\"": "hosts without an IPv4 route had none",
}

# Reasons that several entries of BEFORE_1_0_0 share.
SAME = "the same value, from another variable"
ASKED = "preflight asks for a line in the inventory of a cluster that has the old one"
KEPT = "what release 0.1.0 has left on the controller is used"
# Allowed interface changes since release 0.1.0, each with the reason. Removed variables are listed
# in former.yml instead.
BEFORE_1_0_0: dict[str, str] = {
    "filter/authority": "the lookup of that name does it, and the filter's error says so",
    "filter/server_drives/option/mountinfo": "host_facts returns what it held",
    "filter/server_drives/option/results": "host_facts returns what it held",
    "modules/server_state/option/pending": "the option `environment` takes the file that is not written yet",
    "modules/metadata_export": "backup.yml does it, and the module's error says so",
    "modules/replication_resync/option/bucket": "a list of one may be written as a text",
    "requires_ansible/>=2.17.0": "its makers have ended 2.17 and 2.18",
    "roles/minio_client/remove": "the role minio_server removes the client, too",
    "roles/minio_tls/rotate_begin": "a part of rotate_ca.yml",
    "roles/minio_tls/rotate_drop": "a part of rotate_ca.yml",
    "roles/minio_tls/rotate_issue": "a part of rotate_ca.yml",
    "variable/minio_backup_host": SAME,
    "variable/minio_diagnose_path": SAME,
    "variable/minio_grafana_admin_password": KEPT,
    "variable/minio_grafana_port": ASKED,
    "variable/minio_grafana_prometheus_url": SAME,
    "variable/minio_lb_certificate": SAME,
    "variable/minio_lb_certificate_key": SAME,
    "variable/minio_lb_console_port": ASKED,
    "variable/minio_lb_listen_addresses": "clients with IPv6 are served, too",
    "variable/minio_master_secret": "preflight asks for it",
    "variable/minio_prometheus_web_password": KEPT,
    "variable/minio_report_path": SAME,
    "variable/minio_server_api_port": ASKED,
    "variable/minio_server_console_port": ASKED,
    "variable/minio_server_hosts": SAME,
    "variable/minio_server_manage_hosts_file": SAME,
    "variable/minio_server_pools": SAME,
    "variable/minio_tls_ca_file": KEPT,
    "variable/minio_tls_rotation_until": "rotate_ca.yml tells it from the hosts' files",
    "variable/minio_tls_shared_name": SAME,
}
# Options of internal filters that were removed by release 1.1.0. Do not add entries.
BEFORE_1_1_0: dict[str, str] = {
    "filter/lb_layout/option/addresses": "minio_address does it; 1.0.0 still documented the option, and did not take it",
    "filter/server_plan/option/survives_nodes": "it takes the whole topology, and returns rounds",
}
FORMER = repository.text("roles/minio_cluster/files/former.yml")


def name(line: str) -> str:
    """Return the name of the variable, option or plugin in a line of compare.py's output."""
    return line.split()[0].rpartition("/")[2]


def compare(old: Path, new: Path) -> list[str]:
    done = subprocess.run(
        [sys.executable, str(COMPAT / "compare.py"), str(old), str(new)],
        check=False,
        capture_output=True,
        text=True,
    )
    assert done.returncode in (0, 1) and not done.stderr, done.stderr
    return done.stdout.splitlines()


@pytest.fixture(scope="module")
def current(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Write this checkout's public interface to a file, only once because ansible-doc is slow."""
    path = tmp_path_factory.mktemp("interface") / "current.txt"
    command = [sys.executable, str(COMPAT / "interface.py"), str(repository.ROOT)]
    path.write_bytes(subprocess.check_output(command))
    return path


@pytest.mark.parametrize("release", sorted(COMPAT.glob("*.txt")), ids=lambda path: path.stem)
def test_public_interface_is_backward_compatible_with_every_earlier_release(
    release: Path, current: Path
) -> None:
    known = {*CORRECTED, *(BEFORE_1_0_0 if release.stem == "0.1.0" else ())}
    known |= {*BEFORE_1_1_0} if release.stem in ("0.1.0", "1.0.0") else set()
    repository.agree(
        [
            line
            for line in compare(release, current)
            if not known & {line, line.split()[0]}
            and not (
                re.fullmatch(r"variable/.* gone", line) and re.search(rf"\b{name(line)}\b", FORMER)
            )
        ]
    )


def test_backward_compatibility_check_also_covers_internal_plugins(
    tmp_path: Path, current: Path
) -> None:
    """An undocumented filter option counts as present if the filter's function accepts it."""
    old = tmp_path / "old"
    old.write_text(
        'filter/url {"": {}, "option/port": {}, "option/path": {}}\nfilter/absent {"": {}}\n'
    )
    missed = [line for line in compare(old, current) if line.endswith(" gone")]
    assert missed == ["filter/absent gone", "filter/url/option/path gone"]
    for release in COMPAT.glob("*.txt"):
        assert all(
            f"\n{name} " in release.read_text() for name in ("filter/topology", "modules/release")
        )


def test_compatibility_check_reports_removed_options_and_changed_defaults(tmp_path: Path) -> None:
    old, new = tmp_path / "old", tmp_path / "new"
    old.write_text(
        'modules/bucket {"": {}, "option/quota": {"type": "str"}, "option/name": {"type": "str"}}\n'
        'playbooks/heal.yml {"": {}}\nvariable/minio_lb_port {"": {"default": 9000, "type": "int"}}\n'
    )
    new.write_text(
        'modules/bucket {"": {}, "option/name": {"type": "str"}, "option/region": {"required": true, "type": "str"}}\n'
        'variable/minio_lb_port {"": {"default": 443, "type": "int"}}\n'
    )
    assert compare(old, new) == [
        "modules/bucket/option/quota gone",
        "modules/bucket/option/region needed",
        "playbooks/heal.yml gone",
        "variable/minio_lb_port default: 9000 is 443",
    ]
