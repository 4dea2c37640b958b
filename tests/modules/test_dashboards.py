# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The dashboards' queries against a real Prometheus, the HTML report, and the role minio_grafana."""

from __future__ import annotations

import contextlib
import json
import re
import socket
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Iterable, Iterator
from html.parser import HTMLParser
from pathlib import Path
from typing import Any, Callable

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import (
    prometheus as _prometheus,
)
from docs import dashboards
from docs.dashboards import EVERYTHING, panels
from tests.support import ROOT
from tests.support.collection.modules import execute
from tests.support.collection.nginx import nginx
from tests.support.network import free_port
from tests.support.nodes import Nodes
from tests.support.packages import program
from tests.support.server import Server
from tests.support.waiting import eventually, until
from tests.unit.prometheus.test_tiles import TILES, is_coloured

pytestmark = pytest.mark.nightly

NODES = ["127.0.0.1", "127.0.0.2", "127.0.0.3"]


@contextlib.contextmanager
def scraping(
    directory: Path, addresses: list[str], entry: int | None, *rules: str, web: Path | None = None
) -> Iterator[str]:
    """Run Prometheus with the role's scrape configuration at a 2 s interval, and yield its URL.

    `entry` is the load balancer's port, or None to scrape the cluster metrics from each node.
    `web` is a file with the login and the certificate of Prometheus.
    """
    (directory / "token").write_text("none is asked for")
    config = _prometheus.config(
        {
            "cluster": "oracle1",
            "pace": 2 / 15,
            "interval": 15,
            "servers": NODES,
            "monitors": [],
            "addresses": {name: name for name in NODES},
            "cluster_hosts": NODES[:1] if entry else NODES,
            "ports": {"minio": "minio", "cluster": entry or "minio", "node": 1},
            "tls": False,
            "token_file": f"{directory}/token",
            "web_tls": False,
            "web_user": "",
            "web_password_file": "",
            # The harness writes to `probe`.
            "buckets": ["photos", "backups", "probe"],
            "remote_write": [],
            "rule_files": list(rules),
            "extra_scrape_configs": [],
        }
    )
    config["scrape_configs"] = [
        job for job in config["scrape_configs"] if job["job_name"] != "node"
    ]
    text = yaml.safe_dump(config)
    for name, address in zip(NODES, addresses):
        text = text.replace(f"{name}:minio", address)
    (directory / "prometheus.yml").write_text(text)
    port = free_port()
    with open(directory / "log", "wb") as log:
        process = subprocess.Popen(
            [
                program("prometheus", "prometheus"),
                f"--config.file={directory}/prometheus.yml",
                f"--storage.tsdb.path={directory}/data",
                f"--web.listen-address=127.0.0.1:{port}",
                f"--web.config.file={web or ''}",
            ],
            stdout=log,
            stderr=subprocess.STDOUT,
            stdin=subprocess.DEVNULL,
        )
    try:
        yield f"http://127.0.0.1:{port}"
    finally:
        process.terminate()
        process.wait()


@pytest.fixture(scope="module")
def three(tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[str]]:
    settings = {"MINIO_PROMETHEUS_AUTH_TYPE": "public", "MINIO_SCANNER_SPEED": "fastest"}
    with Nodes(
        tmp_path_factory.mktemp("three"), drives=2, environment=settings, own_addresses=True
    ) as nodes:
        yield [nodes.address(node) for node in nodes.all]


@pytest.fixture(scope="module")
def measured(three: list[str], tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """The three-node cluster, reached through an nginx that sends each request to a random node."""
    port, upstream = free_port(), "".join(f"server {address};" for address in three)
    text = (
        f"events {{}} http {{ access_log off; upstream nodes {{ random; {upstream} }} server {{ listen 127.0.0.1:{port}; location / {{ "
        "proxy_set_header Host $http_host; proxy_pass http://nodes; } } }"
    )
    with nginx(tmp_path_factory.mktemp("balancer"), text, port) as server:
        yield server


@pytest.fixture(
    scope="module",
    params=["through a balancer", "from each server"],
)
def prometheus(
    request: pytest.FixtureRequest,
    three: list[str],
    measured: Server,
    tmp_path_factory: pytest.TempPathFactory,
) -> Iterator[str]:
    with scraping(
        tmp_path_factory.mktemp("prometheus"),
        three,
        measured.port if "balancer" in request.param else None,
    ) as url:
        s3, server = measured.boto3(), measured
        for bucket in ("photos", "backups"):
            with contextlib.suppress(s3.exceptions.BucketAlreadyOwnedByYou):
                s3.create_bucket(Bucket=bucket)
        server.mc("quota", "set", "s3/photos", "--size", "1GiB")
        for number in range(20):
            s3.put_object(Bucket="photos", Key=f"a/{number}", Body=b"x" * 10000)
            s3.get_object(Bucket="photos", Key=f"a/{number}")["Body"].read()
            with contextlib.suppress(s3.exceptions.NoSuchKey):
                s3.get_object(Bucket="backups", Key="absent")
            time.sleep(0.2)
        yield url


def wrong(look: Callable[[], Iterable[str]], seconds: float = 120) -> list[str]:
    """Poll `look` until it reports no problems or the timeout expires. Return the last problems."""
    found = [""]
    eventually(lambda: not found.__setitem__(slice(None), look()) and not found, seconds)
    return found


def test_every_dashboard_query_returns_data_from_prometheus(prometheus: str) -> None:
    assert (
        wrong(lambda: dashboards.problems(dashboards.Prometheus(prometheus), "1m", partial=True))
        == []
    )


def test_no_prometheus_series_has_gaps_when_scrapes_hit_different_nodes(prometheus: str) -> None:
    asked = {
        found[0]
        for board in panels.BOARDS
        for panel in board.panels
        for query in panel.queries.values()
        for found in panels.METRIC.finditer(query)
    }
    # MinIO reports the latency of a drive operation only for a minute after its last call.
    asked.remove("minio_node_drive_latency_us@node")
    time.sleep(15)
    now = time.time()
    ended = [
        f"{metric}: {line['metric']}"
        for metric in sorted(asked)
        for line in dashboards.Prometheus(prometheus).range(
            panels.expand(metric, EVERYTHING), now - 15, now, 1
        )
        if len(line["values"]) < now - 1 - line["values"][0][0]
    ]
    assert ended == []


def test_each_drive_has_one_prometheus_series_labelled_with_its_node(prometheus: str) -> None:
    found = dashboards.Prometheus(prometheus).query(
        panels.expand("minio_node_drive_used_inodes@resource", EVERYTHING)
    )
    assert sorted((line["metric"]["node"], line["metric"]["drive"][-8:]) for line in found) == [
        (node, f"{number}-drive{drive}") for number, node in enumerate(NODES, 1) for drive in (1, 2)
    ]


@pytest.mark.parametrize(
    "title",
    [
        "Requests by bucket",
        "Traffic by bucket",
        "Time to first byte by bucket, p99",
        "4xx by bucket",
    ],
)
def test_per_bucket_scrape_gives_the_same_dashboard_values_as_the_scrape_of_all_buckets(
    prometheus: str, title: str
) -> None:
    """Prometheus can scrape bucket metrics for the first 100 buckets at once, or for one named bucket. Both must give the same values."""
    (panel,) = [panel for board in panels.BOARDS for panel in board.panels if panel.title == title]

    def differs() -> Iterator[str]:
        for query in panel.queries.values():
            # Remove rate() from the query and compare the raw counters, because the two Prometheus jobs started scraping at
            # different times.
            both = panels.expand(re.sub(r"rate\((.+?)\[rate\]\)", r"\1", query), EVERYTHING)
            first, named = (
                {
                    line["metric"]["bucket"]: float(line["value"][1])
                    for line in dashboards.Prometheus(prometheus).query(text)
                }
                for text in (both, both.replace('job="minio-bucket"', 'job="none"'))
            )
            if not first or named != pytest.approx(first, rel=0.1):
                yield f"{query}: {first}, {named}"

    assert wrong(differs, 60) == []


def test_dashboard_check_reports_a_syntax_error_and_an_unknown_metric(
    prometheus: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    panel = dashboards.panels.Panel(
        "Wrong", "none", {"a": "sum(minio_absent_total@node)", "b": "sum(up@node"}, "", ""
    )
    monkeypatch.setattr(
        dashboards.panels, "BOARDS", (dashboards.panels.Board("board", "", "", {"": (panel,)}),)
    )
    unknown, broken = dashboards.problems(dashboards.Prometheus(prometheus))
    assert unknown == "board, Wrong: nothing exposes minio_absent_total"
    assert "parse error" in broken


@pytest.mark.nightly
def test_sizes_are_right_with_more_than_100_buckets(tmp_path: Path) -> None:
    def shown(title: str) -> dict[str, float]:
        return {
            line["metric"].get("bucket", legend): float(line["value"][1])
            for legend, query in panels.find("minio-capacity", title).queries.items()
            for line in dashboards.Prometheus(url).query(panels.expand(query, EVERYTHING))
        }

    settings = {"MINIO_PROMETHEUS_AUTH_TYPE": "public", "MINIO_SCANNER_CYCLE": "10s"}
    with (
        Nodes(tmp_path, 1, environment=settings, standalone=["drive"]) as nodes,
        scraping(tmp_path, [nodes.address(1)] * 3, None) as url,
    ):
        for name, size in [*((f"app-{n}", 2000) for n in range(101)), ("videos", 2 << 20)]:
            nodes.put(1, f"/{name}", b"")
            nodes.put(1, f"/{name}/key", bytes(size))
        assert eventually(lambda: shown("Largest buckets").get("videos") == 2 << 20, 240)
        assert eventually(lambda: sum(shown("Objects by size").values()) == 102, 120)


def test_no_dashboard_status_panel_is_green_while_most_nodes_are_down(tmp_path: Path) -> None:
    public = {"MINIO_PROMETHEUS_AUTH_TYPE": "public"}
    with (
        Nodes(tmp_path / "nodes", environment=public) as nodes,
        scraping(tmp_path, [nodes.address(node) for node in nodes.all], None) as url,
    ):

        def green() -> Iterator[str]:
            for name, tile in TILES.items():
                (found,) = dashboards.Prometheus(url).query(is_coloured(tile, "green"))
                yield from [name] * int(found["value"][1])

        def serves() -> bool:
            with contextlib.suppress(dashboards.PrometheusError):
                return {"minio-overview: Cluster", "minio-overview: Versions"} <= set(green())
            return False

        assert eventually(serves, 120)
        nodes.kill(1, 2)
        assert wrong(green, 180) == []
        nodes.stop(3)
        assert wrong(green) == []


PLAY = """
- hosts: localhost
  connection: local
  gather_facts: true
  gather_subset: ['!all', min]
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - ansible.builtin.import_role: {name: oracle1.minio.minio_grafana, tasks_from: TASKS}
"""


def provisioned(
    directory: Path, *arguments: str, tasks: str = "main", **variables: Any
) -> dict[str, Any]:
    """Run the role minio_grafana on localhost, with its files under `directory`. Return Ansible's statistics and output."""
    (directory / "play.yml").write_text(PLAY.replace("TASKS", tasks))
    settings = {
        "minio_grafana_install": False,
        "minio_grafana_provisioning_dir": f"{directory}/provisioning",
        "minio_grafana_dashboards_dir": f"{directory}/dashboards",
        "minio_grafana_group": "root",
        "minio_grafana_service": "",
        "minio_master_secret": "a master secret of these tests alone",
        **variables,
    }
    done = subprocess.run(
        [
            str(Path(sys.executable).with_name("ansible-playbook")),
            "-i",
            "localhost,",
            str(directory / "play.yml"),
            "-e",
            json.dumps(settings),
            *arguments,
        ],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
        env={
            "PATH": f"{Path(sys.executable).parent}:/usr/sbin:/usr/bin:/sbin:/bin",
            "HOME": str(Path.home()),
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_STDOUT_CALLBACK": "ansible.posix.json",
        },
    )
    result = json.loads(done.stdout[done.stdout.index("{") :])
    return {"text": done.stdout + done.stderr, **result["stats"]["localhost"]}


def test_existing_grafana_gets_the_data_source_and_dashboards(tmp_path: Path) -> None:
    ca = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"
    variables = {
        "minio_grafana_prometheus_url": "https://prometheus.example.com:9090",
        "minio_prometheus_web_user": "grafana",
        "minio_prometheus_web_password": "pa$s: word",
        "minio_grafana_prometheus_authority": ca,
    }
    for part in ("dashboards", "datasources"):
        # Create the provisioning directories, as Grafana's package would.
        (tmp_path / "provisioning" / part).mkdir(parents=True)
    foreseen = provisioned(tmp_path, "--check", **variables)
    assert foreseen["failures"] == 0 and not (tmp_path / "dashboards").exists(), foreseen["text"]
    first = provisioned(tmp_path, **variables)
    assert first["failures"] == 0 and first["changed"] > 0 and "pa$s" not in first["text"], first[
        "text"
    ]
    assert len(list((tmp_path / "dashboards").iterdir())) == 7
    (source,) = yaml.safe_load((tmp_path / "provisioning/datasources/minio.yml").read_text())[
        "datasources"
    ]
    # The password's dollar sign must be doubled, because Grafana expands $ in provisioning files.
    assert source["secureJsonData"] == {"basicAuthPassword": "pa$$s: word", "tlsCACert": ca}
    assert (source["type"], source["basicAuth"], source["basicAuthUser"]) == (
        "prometheus",
        True,
        "grafana",
    )
    assert (tmp_path / "provisioning/datasources/minio.yml").stat().st_mode & 0o7 == 0
    (provider,) = yaml.safe_load((tmp_path / "provisioning/dashboards/minio.yml").read_text())[
        "providers"
    ]
    assert provider["options"]["path"] == f"{tmp_path}/dashboards"
    assert provisioned(tmp_path, **variables)["changed"] == 0


def test_two_clusters_share_a_grafana_and_the_first_keeps_its_uid(tmp_path: Path) -> None:
    def run(name: str, tasks: str = "main") -> dict[str, str]:
        cluster = {"minio_cluster_name": name, "minio_grafana_prometheus_url": f"https://{name}"}
        result = provisioned(tmp_path, tasks=tasks, **cluster)
        assert result["failures"] == 0, result["text"]
        found = [yaml.safe_load(file.read_text())["datasources"][0] for file in sources.iterdir()]
        return {source["uid"]: source["url"] for source in found}

    (sources := tmp_path / "provisioning/datasources").mkdir(parents=True)
    (tmp_path / "provisioning/dashboards").mkdir()
    # As 1.3.0 has written it.
    (sources / "minio.yml").write_text(
        'datasources:\n  - uid: minio-prometheus\n    url: "https://berlin"\n'
    )
    both = run("paris")
    assert len(both) == 2 and run("berlin") == both
    assert both.pop("minio-prometheus") == "https://berlin"
    assert run("berlin", "remove") == both and (tmp_path / "dashboards").exists()
    assert run("paris", "remove") == {} and not (tmp_path / "dashboards").exists()


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        ({"minio_grafana_admin_password": "admin123"}, "fewer than 12 characters, is well known"),
        ({"minio_grafana_admin_password": "Admin-and-more-1"}, "contains the user name admin"),
        ({}, "has no Grafana and cannot reach the package repository"),
    ],
)
def test_weak_password_or_unreachable_grafana_repository_fails_with_the_reason(
    tmp_path: Path, variables: dict[str, Any], said: str
) -> None:
    nowhere = "http://127.0.0.1:1/key"
    result = provisioned(
        tmp_path,
        minio_grafana_install=True,
        grafana_apt_key=nowhere,
        grafana_yum_key=nowhere,
        **variables,
    )
    assert (
        result["failures"] == 1
        and said in result["text"].replace("\\n", " ")
        and "admin123" not in result["text"]
    ), result["text"]


def test_optional_grafana_is_skipped_if_its_repository_is_unreachable(tmp_path: Path) -> None:
    nowhere = "http://127.0.0.1:1/key"
    result = provisioned(
        tmp_path,
        minio_grafana_install=True,
        minio_grafana_required=False,
        grafana_apt_key=nowhere,
        grafana_yum_key=nowhere,
    )
    assert (result["failures"], result["changed"]) == (0, 0), result["text"]
    assert "No Grafana on localhost: its packages cannot be reached." in result["text"]
    assert not (tmp_path / "provisioning").exists()


# A script that starts the Grafana mock, with its files in the given directory.
GRAFANA = """
import pathlib, server, sys
folder = pathlib.Path(sys.argv[1])
server.CONFIG, server.PROVISIONING, server.PASSWORD = folder / "ini", folder / "provisioning", folder / "password"
server.serve()
"""


@pytest.mark.parametrize(
    ("path", "password", "failures", "said"),
    [
        ("", "the password of the test", 0, '"status": "OK"'),
        ("/absent", "the password of the test", 1, "are empty: HTTP Error 404"),
        (
            "",
            "changed in Grafana",
            0,
            "The data source was not checked: Grafana responded with 401",
        ),
    ],
)
def test_role_runs_the_health_check_of_grafanas_data_source(
    prometheus: str, tmp_path: Path, path: str, password: str, failures: int, said: str
) -> None:
    port = free_port()
    (tmp_path / "ini").write_text(
        f"[server]\nhttp_addr = 127.0.0.1\nhttp_port = {port}\nprotocol = http\n"
        f"[security]\nadmin_user = admin\nadmin_password = {password}\n"
    )
    source = {
        "uid": "minio-prometheus",
        "url": prometheus + path,
        "isDefault": True,
        "basicAuthUser": "oracle1",
        "secureJsonData": {"basicAuthPassword": "none is asked for"},
    }
    (tmp_path / "provisioning/datasources").mkdir(parents=True)
    (tmp_path / "provisioning/datasources/minio.yml").write_text(
        json.dumps({"datasources": [source]})
    )
    grafana = subprocess.Popen(
        [sys.executable, "-B", "-c", GRAFANA, tmp_path], cwd=ROOT / "tests/grafana"
    )

    def listens() -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    try:
        assert eventually(listens)
        result = provisioned(
            tmp_path,
            tasks="source",
            minio_tls_source="none",
            minio_grafana_port=port,
            minio_grafana_admin_password="the password of the test",
            __minio_grafana_source_retries=1,
        )
    finally:
        grafana.terminate()
        grafana.wait()
    assert result["failures"] == failures and said in result["text"], result["text"]
    assert "the password of the test" not in result["text"]


class Shape(HTMLParser):
    """An HTML parser that checks the report for unbalanced tags, external references and SVG images without a label."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.open: list[str] = []
        self.faults: list[str] = []
        self.tags: Counter[str] = Counter()
        self.feed(text)
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.tags[tag] += 1
        self.faults += [
            f"{tag} refers to {value}"
            for name, value in attrs
            if name in ("src", "href", "style") and "//" in (value or "")
        ]
        if tag == "svg" and not dict(attrs).get("aria-label"):
            self.faults.append("an svg element has no aria-label")
        if tag not in ("meta", "line", "rect", "path"):
            self.open.append(tag)

    def handle_startendtag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.tags[tag] += 1

    def handle_endtag(self, tag: str) -> None:
        if tag not in ("rect",) and (not self.open or self.open.pop() != tag):
            self.faults.append(f"</{tag}> does not match the open element")


@pytest.fixture(scope="module")
def page(prometheus: str, measured: Server, tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("report") / "report.html"
    given = {
        "path": str(path),
        "title": "MinIO <oracle1>",
        "prometheus_url": prometheus,
        "cluster": "oracle1",
        "hours": 1,
        "balancers": ["lb1"],
        "info": execute("cluster_info", measured.connection, False)["info"],
        "probes": {"minio1": {"ok": True, "certificate": {"days_left": 20}}, "lb1": None},
        "advisories": [{"id": "CVE-2026-0", "severity": "high", "title": "<b>", "covered_by": []}],
        "drift": [
            {"kind": "bucket", "name": "photos", "action": "updated", "changed": True},
            {"kind": "user", "name": "quiet-one", "action": "unchanged", "changed": False},
        ],
    }
    assert execute("report", given, True)["changed"] is True and not path.exists()
    # A new Prometheus has too few samples for the charts.
    until("charts", lambda: execute("report", given, False) and path.read_text().count("<svg") >= 6)
    path.unlink()
    done = execute("report", given, False)
    assert set(done) <= {"changed", "file", "invocation"} and (
        done["changed"],
        done["file"],
    ) == (True, str(path))
    unmeasured = path.with_name("unmeasured.html")
    assert execute(
        "report", {**given, "path": str(unmeasured), "prometheus_url": "http://127.0.0.1:1"}, False
    )["changed"]
    assert (
        "the controller cannot connect to http://127.0.0.1:1" in unmeasured.read_text()
        and "No alert fires" not in unmeasured.read_text()
    )
    return path


def test_cluster_report_is_one_valid_self_contained_html_page(page: Path) -> None:
    text = page.read_text()
    shape = Shape(text)
    assert (
        shape.faults == []
        and shape.open == []
        and not {"script", "link", "img", "iframe"} & shape.tags.keys()
    )
    assert shape.tags["svg"] >= 6
    assert re.findall(r"<h2[^>]*>([^<,]*)", text) == [
        *("Health", "Topology", "Capacity", "Requests and latency", "Nodes", "Alerts"),
        *("Buckets without a second copy", "Certificates", "Open advisories", "Drift"),
    ]
    for said in (
        "MinIO &lt;oracle1&gt;",
        "1 balancer, 3 of 3 servers online, 6 of 6 drives in use",
        "CVE-2026-0",
        "&lt;b&gt;",
        "20 d",
        "photos",
        "Time to first byte",
        "p99",
    ):
        assert said in text, said
    assert "quiet-one" not in text and page.stat().st_mode & 0o7 == 0


def test_report_renders_in_a_browser_in_light_and_dark_mode(page: Path, tmp_path: Path) -> None:
    shots = []
    for scheme in (1, 0):
        shot = tmp_path / f"{scheme}.png"
        done = subprocess.run(
            [
                "chromium",
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--hide-scrollbars",
                f"--user-data-dir={tmp_path}/profile",
                f"--blink-settings=preferredColorScheme={scheme}",
                "--window-size=1240,2400",
                f"--screenshot={shot}",
                page.as_uri(),
            ],
            capture_output=True,
            text=True,
            timeout=60,
            check=False,
        )
        assert done.returncode == 0 and shot.exists(), done.stderr
        shots.append(shot.read_bytes())
    assert all(len(shot) > 50000 for shot in shots) and shots[0] != shots[1]
