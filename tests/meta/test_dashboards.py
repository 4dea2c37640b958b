"""The Grafana dashboards are up to date, complete and valid for Grafana's schema."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest
from grafana_foundation_sdk.cog.encoder import JSONEncoder
from grafana_foundation_sdk.cog.plugins import register_default_plugins
from grafana_foundation_sdk.models.dashboard import Dashboard

from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring.grafana import source
from docs import dashboards
from docs.dashboards import panels
from tests.meta import repository
from tests.meta.repository import agree

FILES = repository.under(f"{dashboards.FOLDER}/")
PANELS = [(board, panel) for board in panels.BOARDS for panel in board.panels]


def loaded(path: str) -> dict[str, Any]:
    return json.loads(repository.text(path))


def test_committed_grafana_dashboards_match_the_output_of_their_generator_script() -> None:
    wanted = {str(path): text for path, text in dashboards.files().items()}
    assert set(FILES) == set(wanted) and len(FILES) == 7
    agree(
        [
            f"{path} differs: run docs/generate.py"
            for path in FILES
            if repository.text(path) != wanted[path]
        ]
    )


@pytest.mark.parametrize("path", FILES)
def test_dashboard_json_is_unchanged_after_the_grafana_sdk_loads_and_saves_it(path: str) -> None:
    register_default_plugins()
    again = json.loads(json.dumps(Dashboard.from_json(loaded(path)), cls=JSONEncoder))
    assert again == loaded(path), "the dashboard has fields that the SDK's schema drops"


@pytest.mark.parametrize("path", FILES)
def test_dashboard_has_datasource_cluster_node_and_bucket_variables(path: str) -> None:
    board = loaded(path)
    assert [variable["name"] for variable in board["templating"]["list"]] == [
        "datasource",
        "cluster",
        "node",
        "bucket",
    ]
    assert board["templating"]["list"][0]["current"]["value"] == source([], "any", "")["uid"]
    (link,) = board["links"]
    assert (
        link["type"] == "dashboards"
        and set(link["tags"]) <= set(board["tags"])
        and link["includeVars"] is True
    )


def test_dashboard_and_panel_ids_and_titles_are_unique() -> None:
    boards = [loaded(path) for path in FILES]
    assert (
        len({board["uid"] for board in boards})
        == len({board["title"] for board in boards})
        == len(FILES)
    )
    for board in boards:
        assert len({panel["id"] for panel in board["panels"]}) == len(board["panels"])
        titles = [panel["title"] for panel in board["panels"] if panel["type"] != "row"]
        assert len(set(titles)) == len(titles)


@pytest.mark.parametrize("path", FILES)
def test_dashboard_panels_fit_the_grid_and_do_not_overlap(path: str) -> None:
    cells = [
        (x, y)
        for place in (panel["gridPos"] for panel in loaded(path)["panels"])
        for x in range(place["x"], place["x"] + place["w"])
        for y in range(place["y"], place["y"] + place["h"])
    ]
    assert len(set(cells)) == len(cells) and max(cells)[0] < dashboards.GRID


@pytest.mark.parametrize("path", FILES)
def test_graph_panels_set_no_axis_minimum_that_would_hide_negative_values(path: str) -> None:
    for panel in loaded(path)["panels"]:
        if panel["type"] == "timeseries":
            assert "min" not in panel["fieldConfig"]["defaults"], panel["title"]
        if panel["type"] == "table" and panel["fieldConfig"]["defaults"]["thresholds"]["steps"][1:]:
            assert "color-background" in str(panel["fieldConfig"]["overrides"]), panel["title"]


def test_every_panel_has_a_unit_a_description_and_a_query() -> None:
    agree(
        [
            f"{path}: {panel['title']}"
            for path in FILES
            for panel in loaded(path)["panels"]
            if panel["type"] != "row"
            and not (
                panel["fieldConfig"]["defaults"].get("unit")
                and panel["description"]
                and panel["targets"]
            )
        ]
    )


def test_every_panel_with_thresholds_tells_the_operator_what_to_do() -> None:
    agree(
        [
            f"{board.uid}: {panel.title}"
            for board, panel in PANELS
            if panel.steps and not panel.advice
        ]
    )


def test_every_metric_in_a_dashboard_query_has_a_label_filter() -> None:
    """Without a label filter, a metric would be counted once for every Prometheus job that scrapes it."""
    bare = re.compile(
        r"\b(?:oracle1_minio|minio|node|nginx|prometheus|alertmanager)_\w+|\bup\b|\bALERTS\b"
    )
    agree(
        [
            f"{board.uid}: {panel.title}: {query}"
            for board, panel in PANELS
            for query in panel.queries.values()
            if bare.search(
                re.sub(
                    r"\b(?:by|on|without|ignoring) *\([^)]*\)|\([a-z, ]+\)",
                    "",
                    panels.METRIC.sub("", query),
                )
            )
        ]
    )
    agree(
        [
            f"{board.uid}: {panel.title}: {query} has no metric"
            for board, panel in PANELS
            for query in panel.queries.values()
            if not panels.metrics(query)
        ]
    )


def test_placeholders_in_dashboard_queries_expand_to_promql_label_filters_and_intervals() -> None:
    query = 'sum(rate(x_total@node{api="a"}[rate])) / y@all'
    assert panels.expand(query) == (
        'sum(rate(x_total{job="minio-node",cluster=~"$cluster",node=~"$node",api="a"}[$__rate_interval]))'
        ' / y{cluster=~"$cluster"}'
    )
    assert panels.expand(query, {"cluster": "c", "node": ".*"}, "2m") == (
        'sum(rate(x_total{job="minio-node",cluster=~"c",node=~".*",api="a"}[2m])) / y{cluster=~"c"}'
    )
    assert panels.metrics(query) == {"x_total", "y"}
