# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the Grafana dashboards from plugins/module_utils/_report/panels.py, and check their queries.

    PYTHONPATH=collections .venv/bin/python docs/dashboards.py http://127.0.0.1:9090

runs every query at that Prometheus. It fails if a query does not parse, returns no data, or uses an unknown
metric. docs/generate.py writes the dashboards to roles/minio_grafana/files/dashboards.
"""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Callable

from grafana_foundation_sdk.builders import (
    bargauge,
    common,
    dashboard,
    prometheus,
    stat,
    table,
    timeseries,
)
from grafana_foundation_sdk.cog.encoder import JSONEncoder
from grafana_foundation_sdk.models import common as kinds
from grafana_foundation_sdk.models import dashboard as models

from ansible_collections.oracle1.minio.plugins.module_utils._report import panels
from ansible_collections.oracle1.minio.plugins.module_utils._report.prometheus import (
    Prometheus,
    PrometheusError,
)

FOLDER = Path("roles/minio_grafana/files/dashboards")
TAG, GRID = "oracle1.minio", 24
SOURCE = models.DataSourceRef(type_val="prometheus", uid="${datasource}")
# Panel type -> (width, height) in Grafana's grid units.
SIZES = {"stat": (4, 4), "graph": (8, 8), "bars": (8, 9), "table": (12, 9)}
# Dashboard variable -> the query that lists the values of its drop-down menu.
VARIABLES = {
    "cluster": "label_values(up, cluster)",
    "node": 'label_values(up{job="minio-node",cluster=~"$cluster"}, node)',
    "bucket": 'label_values(minio_cluster_usage_buckets_total_bytes{cluster=~"$cluster"}, bucket)',
}
JOB = re.compile(r'\bjob="([^"]+)"')
# A value mapping for panels without data. Otherwise Grafana shows them in the colour of the lowest threshold, usually green.
NO_DATA = models.SpecialValueMap(
    models.DashboardSpecialValueMapOptions(
        models.SpecialValueMatch.NULL_AND_NAN,
        models.ValueMappingResult(text="no data", color="#6e6e6e"),
    )
)
EVERYTHING = {name: ".*" for name in VARIABLES}


def _graph() -> timeseries.Panel:
    return (
        timeseries.Panel()
        .line_width(1)
        .fill_opacity(8)
        .show_points(kinds.VisibilityMode.NEVER)
        .axis_soft_min(0)
        .legend(
            common.VizLegendOptions()
            .show_legend(True)
            .display_mode(kinds.LegendDisplayMode.LIST)
            .placement(kinds.LegendPlacement.BOTTOM)
            .calcs([])
        )
        .tooltip(
            common.VizTooltipOptions()
            .mode(kinds.TooltipDisplayMode.MULTI)
            .sort(kinds.SortOrder.DESCENDING)
        )
    )


def _stat() -> stat.Panel:
    return (
        stat.Panel()
        .color_mode(kinds.BigValueColorMode.BACKGROUND)
        .graph_mode(kinds.BigValueGraphMode.NONE)
        .reduce_options(_last())
    )


def _bars() -> bargauge.Panel:
    return (
        bargauge.Panel()
        .orientation(kinds.VizOrientation.HORIZONTAL)
        .display_mode(kinds.BarGaugeDisplayMode.BASIC)
        .min(0)
        .reduce_options(_last())
    )


def _table() -> table.Panel:
    hidden = {
        "Time": True,
        "Value": False,
        **dict.fromkeys(("__name__", "cluster", "alertstate"), True),
    }
    return (
        table.Panel()
        .show_header(True)
        .with_transformation(
            models.DataTransformerConfig(id_val="organize", options={"excludeByName": hidden})
        )
    )


def _last() -> common.ReduceDataOptions:
    return common.ReduceDataOptions().calcs(["lastNotNull"])


MAKERS: dict[str, Callable[[], Any]] = {
    "graph": _graph,
    "stat": _stat,
    "bars": _bars,
    "table": _table,
}


def _panel(row: panels.Panel) -> Any:
    built = (
        MAKERS[row.kind]()
        .title(row.title)
        .description(row.description)
        .unit(row.unit)
        .datasource(SOURCE)
    )
    if row.unit == "d":
        # Grafana would convert days to weeks and years.
        built.unit("suffix:days").decimals(0)
    steps = [models.Threshold(value, colour) for value, colour in row.steps]
    if not row.steps or row.steps[0][0] is not None:
        steps.insert(0, models.Threshold(None, "green" if row.steps else "blue"))
    built.thresholds(dashboard.ThresholdsConfig().mode(models.ThresholdsMode.ABSOLUTE).steps(steps))
    if row.kind == "graph" and row.steps:
        built.thresholds_style(
            common.GraphThresholdsStyleConfig().mode(kinds.GraphTresholdsStyleMode.DASHED)
        )
    if row.kind == "table" and row.steps:
        cells = models.DynamicConfigValue("custom.cellOptions", {"type": "color-background"})
        built.override_by_name("Value", [cells])
    if row.kind != "graph":
        built.color_scheme(dashboard.FieldColor().mode(models.FieldColorModeId.THRESHOLDS))
    names = {value: models.ValueMappingResult(text=text) for value, text in row.names.items()}
    mappings = [models.ValueMap(names)] * bool(names) + [NO_DATA] * (row.kind == "stat")
    if mappings:
        built.mappings(mappings)
    for letter, (legend, query) in zip("ABCDEFGH", row.queries.items()):
        target = (
            prometheus.Dataquery()
            .expr(panels.expand(query))
            .legend_format(legend or "__auto")
            .ref_id(letter)
        )
        # All panels except graphs use instant queries. With a range query, they would keep showing the last value from before an outage.
        if row.kind != "graph":
            target.instant().format(
                prometheus.prometheus.PromQueryFormat.TABLE
                if row.kind == "table"
                else prometheus.prometheus.PromQueryFormat.TIME_SERIES
            )
        built.with_target(target)
    return built


def _variable(name: str, query: str) -> Any:
    return (
        dashboard.QueryVariable(name)
        .label(name.capitalize())
        .query(query)
        .datasource(SOURCE)
        .multi(name != "cluster")
        .refresh(models.VariableRefresh.ON_TIME_RANGE_CHANGED)
        .sort(models.VariableSort.ALPHABETICAL_ASC)
        .include_all(True)
        .all_value(".*")
        .current(models.VariableOption(selected=True, text="All", value="$__all"))
    )


def _places(board: panels.Board) -> Iterator[models.GridPos]:
    """Yield the grid position of each row title and panel.

    The SDK's own layout lets panels overflow the last column.
    """
    bottom = 0
    for row in board.rows.values():
        left, top = 0, bottom
        for width, height in [(GRID, 1), *(SIZES[panel.kind] for panel in row)]:
            if left + width > GRID:
                left, top = 0, bottom
            yield models.GridPos(h=height, w=width, x=left, y=top)
            left, bottom = left + width, max(bottom, top + height)


def build(board: panels.Board) -> models.Dashboard:
    result = (
        dashboard.Dashboard(board.title)
        .uid(board.uid)
        .description(board.says)
        .tags([TAG])
        .refresh("30s")
        .time("now-6h", "now")
        .timezone("browser")
        .tooltip(models.DashboardCursorSync.CROSSHAIR)
        .readonly()
        # Preselect the data source that minio_grafana provisions, because an existing Grafana may have another default.
        .with_variable(
            dashboard.DatasourceVariable("datasource")
            .label("Prometheus")
            .type("prometheus")
            .current(
                models.VariableOption(
                    selected=True, text="MinIO Prometheus", value="minio-prometheus"
                )
            )
        )
        .link(
            dashboard.DashboardLink("MinIO")
            .type(models.DashboardLinkType.DASHBOARDS)
            .tags([TAG])
            .as_dropdown(True)
            .include_vars(True)
            .keep_time(True)
        )
    )
    for name, query in VARIABLES.items():
        result.with_variable(_variable(name, query))
    for title, row in board.rows.items():
        result.with_row(dashboard.Row(title))
        for panel in row:
            result.with_panel(_panel(panel))
    built = result.build()
    for number, (panel, place) in enumerate(zip(built.panels, _places(board)), start=1):
        panel.id_val, panel.grid_pos = number, place
    return built


def written(board: models.Dashboard) -> str:
    """Serialize a dashboard with one panel per line, title first, so that diffs show which panels changed."""

    def line(value: Any) -> str:
        return json.dumps(value, cls=JSONEncoder, ensure_ascii=False)

    rows = ",\n".join(line({"title": panel.title, **panel.to_json()}) for panel in board.panels)
    parts = {name: line(value) for name, value in board.to_json().items() if name != "panels"}
    parts["panels"] = f"[\n{rows}\n]"
    return "{\n" + ",\n".join(f'"{name}": {text}' for name, text in parts.items()) + "\n}\n"


def files() -> dict[Path, str]:
    """Return the JSON text of each Grafana dashboard, keyed by its path in the repository."""
    return {FOLDER / f"{board.uid}.json": written(build(board)) for board in panels.BOARDS}


def problems(prometheus: Prometheus, rate: str = "1m", partial: bool = False) -> Iterator[str]:
    """Run every dashboard query on the given Prometheus server. Yield a message for each query that fails or unexpectedly returns no data.

    The cluster must have served every kind of request for a while. With `partial`, queries for jobs that this
    Prometheus does not scrape must parse, but need no data.
    """
    known = set(prometheus.ask("label/__name__/values")) | panels.SELDOM.keys()
    jobs = set(prometheus.ask("label/job/values"))
    for board, panel, query in (
        (board, panel, query)
        for board in panels.BOARDS
        for panel in board.panels
        for query in panel.queries.values()
    ):
        place, expanded = f"{board.uid}, {panel.title}", panels.expand(query, EVERYTHING, rate)
        try:
            found = prometheus.query(expanded)
        except PrometheusError as error:
            yield f"{place}: {error}: {query}"
            continue
        unknown = sorted(panels.metrics(query) - known)
        if panel.seldom or found or partial and not set(JOB.findall(expanded)) <= jobs:
            continue
        yield (
            f"{place}: nothing exposes {', '.join(unknown)}"
            if unknown
            else f"{place}: no data: {query}"
        )


def main(arguments: list[str]) -> int:
    if len(arguments) != 1:
        print(__doc__, file=sys.stderr)
        return 2
    found = list(problems(Prometheus(arguments[0])))
    print(
        "\n".join(found)
        or f"{sum(len(panel.queries) for board in panels.BOARDS for panel in board.panels)} queries have data"
    )
    return 1 if found else 0


if __name__ == "__main__":
    raise SystemExit(main(sys.argv[1:]))
