# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import re

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._release import catalogue
from ansible_collections.oracle1.minio.plugins.module_utils._release.argspec import ARGUMENT_SPEC
from ansible_collections.oracle1.minio.plugins.plugin_utils._server.releases import (
    advisories,
    builds,
)
from tests.unit.release.release_support import RELEASE, ROOT, VERSION


def shipped():
    return yaml.safe_load((ROOT / "roles/minio_cluster/files/releases.yml").read_text())[
        "catalogue"
    ]


@pytest.mark.parametrize(
    "raw", shipped(), ids=lambda raw: f"{raw['component']}-{raw['distribution']}-{raw['release']}"
)
class TestEveryShippedEntry:
    def test_every_known_release_can_be_built_or_downloaded(self, raw):
        assert catalogue.parse_entry(raw).offers()

    def test_release_name_matches_the_version_timestamp(self, raw):
        assert raw["release"] == "RELEASE." + raw["version"].replace(":", "-")

    def test_go_module_version_of_a_release_matches_its_commit_and_timestamp(self, raw):
        if "build" not in raw:
            assert raw["downloads"]
            return
        digits = re.sub(r"\D", "", raw["version"])
        assert raw["build"]["version"] == f"v0.0.0-{digits}-{raw['commit']}"

    def test_release_download_has_its_own_https_url_and_checksum_per_architecture(self, raw):
        offered = {item["architecture"]: item for item in raw.get("downloads", [])}
        assert sorted(offered) in ([], ["amd64", "arm64"])
        for arch, item in offered.items():
            assert all(
                raw["release"] in url and arch in url and url.startswith("https://")
                for url in item["urls"]
            )
            assert bool(item.get("member")) == item["urls"][0].endswith(".tar.gz")
        assert len({item["sha256"] for item in offered.values()}) == len(offered)

    def test_release_without_a_git_tag_has_a_note_about_its_commit(self, raw):
        assert raw["tagged"] or "commit" in raw["note"]

    def test_releases_refer_only_to_documented_security_advisories(self, raw, role):
        described = {item["id"] for item in role["releases"]["advisories"]}
        assert set(raw["advisories"]) <= described
        assert len(set(raw["advisories"])) == len(raw["advisories"])


def test_default_server_and_client_releases_are_in_the_list_of_known_releases(role):
    known = catalogue.parse(shipped())
    defaults = role["defaults"]
    assert catalogue.resolve(known, "server", defaults["minio_release"]).build
    assert catalogue.resolve(known, "client", defaults["minio_release_client"]).build


def test_release_names_are_unique():
    assert len(catalogue.parse(shipped())) == len(shipped())


def test_every_security_advisory_has_all_required_fields(role):
    entries = builds(shipped(), role["defaults"]["minio_release"])["entries"]
    used = {name for raw in entries for name in raw["advisories"]}
    for item in role["releases"]["advisories"]:
        assert set(item) - {"no_patch"} == {
            "id",
            "aliases",
            "severity",
            "title",
            "fixed_in",
            "covered_by",
        }
        assert item["severity"] in ("critical", "high", "medium", "low", "unrated")
        assert len(item["title"]) <= 70, "the table must fit a terminal"
        assert re.fullmatch(r"(CVE-\d{4}-\d{4,}|(SN|ORACLE1)-\d{4}-\d{3})", item["id"])
        assert item["id"] in used


def test_security_advisories_and_the_nginx_rules_that_mitigate_them_refer_to_each_other(role):
    rules = yaml.safe_load((ROOT / "roles/minio_lb/files/rules.yml").read_text())
    closes = {
        (name, f"the load balancer's rule {rule['name']}")
        for rule in rules
        for name in rule["closes"]
    }
    described = role["releases"]["advisories"]
    named = {(item["id"], cover) for item in described for cover in item["covered_by"]}
    assert closes == {pair for pair in named if "rule" in pair[1]}


def test_every_nginx_security_rule_has_an_option_in_minio_lb_exceptions():
    rules = yaml.safe_load((ROOT / "roles/minio_lb/files/rules.yml").read_text())
    specs = yaml.safe_load((ROOT / "roles/minio_lb/meta/argument_specs.yml").read_text())
    options = specs["argument_specs"]["main"]["options"]["minio_lb_exceptions"]["options"]
    told = {name: option["description"] for name, option in options.items()}
    assert told == {rule["name"]: rule["refuses"] for rule in rules}


def test_vulnerability_fixed_upstream_is_not_listed_for_later_releases(role):
    entries = shipped()
    for item in role["releases"]["advisories"]:
        for fixed in item["fixed_in"]:
            distribution, name = fixed.split()[:2]
            later = [
                raw
                for raw in entries
                if raw["component"] == "server"
                and raw["distribution"] == distribution
                and raw["release"].removeprefix("RELEASE.") >= name.removeprefix("RELEASE.")
            ]
            assert all(item["id"] not in raw["advisories"] for raw in later)


def test_role_and_module_accept_the_same_fields_for_a_release_definition():
    """Compares the sub-options of the role variables minio_release_extra and minio_release_files with those of the module `release`."""

    def options_of(role, entry):
        return yaml.safe_load((ROOT / "roles" / role / "meta" / "argument_specs.yml").read_text())[
            "argument_specs"
        ][entry]["options"]

    def shape(options):
        return {
            name: (
                option["type"],
                option.get("elements"),
                option.get("required", False),
                option.get("default"),
                shape(option.get("options", {})),
            )
            for name, option in options.items()
        }

    assert shape(options_of("minio_cluster", "cluster")["minio_release_extra"]["options"]) == shape(
        ARGUMENT_SPEC["catalogue"]["options"]
    )
    assert shape(options_of("minio_server", "main")["minio_release_files"]["options"]) == shape(
        ARGUMENT_SPEC["files"]["options"]
    )


GOOD = {"component": "server", "release": RELEASE, "version": VERSION}
SUM = "0" * 64


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"component": "console"}, "component must be one of server, client"),
        ({"component": None}, "(no component)"),
        ({"release": ""}, "release must be a name"),
        ({"release": "../../etc"}, "release must be a name"),
        ({"release": ".hidden"}, "release must be a name"),
        ({"version": None}, "is not a timestamp such as"),
        ({"version": RELEASE}, "is not a timestamp such as"),
        ({"build": {"module": "m", "version": "v1.0.0"}}, "needs the commit"),
        (
            {"commit": "c", "build": {"module": "", "version": "v1.0.0"}},
            "a build needs module and version",
        ),
        (
            {"commit": "c", "build": {"module": "m", "version": "master"}},
            "'master' is not a Go module version",
        ),
        (
            {"downloads": [{"architecture": "amd64", "urls": [], "sha256": SUM}]},
            "at least one URL",
        ),
        (
            {"downloads": [{"architecture": "amd64", "urls": ["ftp://x/y"], "sha256": SUM}]},
            "'ftp://x/y' is not an http",
        ),
        (
            {"downloads": [{"architecture": "amd64", "urls": ["https://x/y"], "sha256": "abc"}]},
            "sha256 'abc' is not 64",
        ),
        (
            {"downloads": [{"architecture": "amd64", "urls": ["https://x/y"], "sha256": "A" * 64}]},
            "lower-case hexadecimal",
        ),
        (
            {"downloads": [{"architecture": "sparc", "urls": ["https://x/y"], "sha256": SUM}]},
            "architecture 'sparc' is not supported",
        ),
        (
            {
                "downloads": [
                    {"architecture": arch, "urls": ["https://x/y"], "sha256": SUM}
                    for arch in ("amd64", "x86_64")
                ]
            },
            "two downloads for amd64",
        ),
    ],
)
def test_malformed_release_definition_is_rejected_with_the_reason(change, message):
    with pytest.raises(catalogue.ReleaseError) as error:
        catalogue.parse_entry({**GOOD, **change})
    assert message in str(error.value)


def test_later_release_definition_replaces_an_earlier_one_of_the_same_name():
    known = catalogue.parse([{**GOOD, "advisories": ["CVE-1"]}, {**GOOD, "advisories": []}])
    assert catalogue.resolve(known, "server", RELEASE).advisories == ()


def test_unknown_release_error_lists_the_known_releases():
    known = catalogue.parse([GOOD, {**GOOD, "component": "client", "release": "RELEASE.client"}])
    with pytest.raises(catalogue.ReleaseError) as error:
        catalogue.resolve(known, "server", "RELEASE.client")
    assert f"unknown server release 'RELEASE.client'; known: {RELEASE}." in str(error.value)
    assert "minio_release_extra" in str(error.value)


@pytest.mark.parametrize(
    ("name", "expected"),
    [("x86_64", "amd64"), ("amd64", "amd64"), ("aarch64", "arm64"), ("arm64", "arm64")],
)
def test_architecture_names_are_converted_to_go_names(name, expected):
    assert catalogue.architecture(name) == expected


DESCRIBED = [
    {
        "id": "CVE-2026-1",
        "aliases": ["GHSA-a"],
        "severity": "high",
        "title": "first",
        "fixed_in": ["silo 2"],
        "covered_by": [],
    },
    {
        "id": "SN-2026-2",
        "aliases": [],
        "severity": "unrated",
        "title": "second",
        "fixed_in": [],
        "covered_by": ["rule x"],
    },
]
OPEN = [{**GOOD, "advisories": ["CVE-2026-1", "SN-2026-2", "CVE-2026-3"]}]


@pytest.mark.parametrize(
    ("accepted", "left"),
    [
        ([], ["CVE-2026-1", "SN-2026-2", "CVE-2026-3"]),
        (["CVE-2026-1"], ["SN-2026-2", "CVE-2026-3"]),
        (["GHSA-a"], ["SN-2026-2", "CVE-2026-3"]),
        (["CVE-2026-3", "SN-2026-2", "CVE-2026-1"], []),
        (["CVE-2020-0"], ["CVE-2026-1", "SN-2026-2", "CVE-2026-3"]),
    ],
)
def test_security_advisory_is_reported_until_the_user_accepts_it(accepted, left):
    assert [
        item["id"] for item in advisories(OPEN, "server", RELEASE, DESCRIBED, accepted)["open"]
    ] == left


def test_security_advisory_table_shows_severity_and_mitigation_in_aligned_columns():
    assert advisories(OPEN, "server", RELEASE, DESCRIBED)["lines"] == [
        "id          severity  covered by  what",
        "CVE-2026-1  high      nothing     first",
        "CVE-2026-3  unrated   nothing     not described in the catalogue",
        "SN-2026-2   unrated   rule x      second",
    ]


def test_listing_security_advisories_fails_for_an_unknown_release():
    with pytest.raises(Exception, match="unknown server release 'nope'"):
        advisories(OPEN, "server", "nope", DESCRIBED)
