# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render the HTML report about a cluster.

Metrics come from Prometheus, using the dashboards' queries. The caller supplies all other data.
"""

from __future__ import annotations

import os
import re
import tempfile
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from html import escape
from typing import Any

from . import charts, panels
from .charts import element
from .prometheus import Prometheus, PrometheusError
from .style import STYLE

POINTS = 180
# Maximum number of series per chart.
MOST = 8
# The report's charts of requests and latency, as (dashboard UID, panel title).
LOAD = (
    ("minio-overview", "Requests by API"),
    ("minio-overview", "Traffic"),
    ("minio-overview", "Time to first byte"),
    ("minio-requests", "Time to first byte by API, p99"),
    ("minio-errors", "5xx by API"),
    ("minio-errors", "4xx by API"),
)
NODES = (("minio-nodes", "CPU"), ("minio-nodes", "Latency of storage calls"))
URGENT = ("critical", "page")
STATE = {"red": "bad", "orange": "warn", "green": "good"}


class Measured:
    """Queries a cluster's metrics for the last `hours` from Prometheus.

    If Prometheus does not respond, for example because its host is down, all queries return no
    series and `silent` contains the error.
    """

    silent = ""

    def __init__(self, prometheus: Prometheus, cluster: str, hours: float, now: float) -> None:
        self.prometheus, self.end, self.start = prometheus, now, now - hours * 3600
        self.step = max((self.end - self.start) / POINTS, 15)
        self.variables = {"cluster": re.escape(cluster), "node": ".*", "bucket": ".*"}

    def _expanded(self, query: str) -> str:
        return panels.expand(query, self.variables, f"{max(int(self.step * 2), 120)}s")

    def _series(self, ask: Callable[..., list[dict[str, Any]]], *asked: Any) -> list[Any]:
        try:
            return [] if self.silent else ask(*asked)
        except PrometheusError as error:
            self.silent = str(error)
            return []

    def now(self, query: str) -> list[tuple[dict[str, str], float]]:
        """Run an instant query, and return the labels and value of each series."""
        return [
            (series["metric"], float(series["value"][1]))
            for series in self._series(self.prometheus.query, self._expanded(query))
        ]

    def over_time(self, panel: panels.Panel) -> dict[str, list[tuple[float, float]]]:
        """Run a panel's queries over the report's time range. Return the points by series name.

        If there are too many series for one chart, those with the highest peaks are kept.
        """
        found: dict[str, list[tuple[float, float]]] = {}
        for legend, query in panel.queries.items():
            asked = (self._expanded(query), self.start, self.end, self.step)
            for series in self._series(self.prometheus.range, *asked):
                points = [
                    (float(at), float(text)) for at, text in series["values"] if text != "NaN"
                ]
                if points:
                    found[_legend(legend, series["metric"])] = points
        highest = {name: max(value for _at, value in points) for name, points in found.items()}
        busy = sorted(found, key=lambda name: -highest[name])
        kept = [name for name in busy if len(found) <= 3 or highest[name] > 0][:MOST]
        return {name: found[name] for name in found if name in kept}


def _legend(template: str, labels: Mapping[str, str]) -> str:
    """Fill a legend template with the series' labels."""
    filled = re.sub(r"{{(\w+)}}", lambda label: labels.get(label[1], ""), template)
    return filled.strip() or "value"


def severity(steps: panels.Steps, value: float) -> str:
    """Rate a value as good, warn or bad by a panel's thresholds, or "" if it has none."""
    colour = "green" if steps else ""
    for limit, name in steps:
        if limit is None or value >= limit:
            colour = name
    return STATE.get(colour, "")


def tiles(measured: Measured) -> tuple[str, list[str]]:
    """Render the Health panels of the overview dashboard as HTML tiles.

    Also returns a message for each tile that is not green.
    """
    shown, problems = [], []
    for panel in panels.OVERVIEW.rows["Health"]:
        ((_legend, query),) = panel.queries.items()
        values = [value for _labels, value in measured.now(query)]
        text, state, said = "–", "warn", "not measured"
        if values:
            number = charts.number(values[0], panel.unit)
            text = said = panel.names.get(f"{values[0]:g}", number)
            state = severity(panel.steps, values[0])
        if state != "good":
            problems.append(f"{panel.title}: {said}. {panel.advice}")
        content = f"<span>{escape(panel.title)}</span><b>{escape(text)}</b>"
        shown.append(element("li", content, class_=f"tile {state}", title=panel.says))
    return element("ul", "".join(shown), class_="tiles"), problems


def figures(measured: Measured, names: Iterable[tuple[str, str]]) -> str:
    """Render dashboard panels side by side. `names` contains (dashboard UID, title) pairs."""
    drawn = []
    for uid, title in names:
        panel = panels.find(uid, title)
        series = measured.over_time(panel)
        begin = min((points[0][0] for points in series.values()), default=measured.start)
        none = "None recorded." if panel.seldom else "No data."
        drawn.append(charts.lines(title, panel.unit, series, begin, measured.end, none=none))
    return element("div", "".join(drawn), class_="pair")


def capacity(measured: Measured) -> str:
    """Render the used capacity with a forecast, and the largest buckets."""
    queries = {"used": f"max({panels.TOTAL} - {panels.FREE})", "usable": f"max({panels.TOTAL})"}
    series = measured.over_time(panels.Panel("", "bytes", queries, says=""))
    start, ahead = measured.start, measured.end
    points = series.get("used", [])
    if points:
        start = points[0][0]
    forecast = "forecast"
    # Like the tile "Days until full", the forecast needs an hour of history.
    if points and round(measured.end - start) >= 3600:
        ahead += measured.end - start
        if predicted := charts.trend(points, ahead):
            series[forecast] = predicted
    (query,) = panels.find("minio-capacity", "Largest buckets").queries.values()
    buckets = {labels.get("bucket", ""): value for labels, value in measured.now(query)}
    largest = dict(sorted(buckets.items(), key=lambda item: -item[1])[:MOST])
    title = "Capacity and forecast"
    drawn = charts.lines(title, "bytes", series, start, ahead, dashed=[forecast])
    return element("div", drawn + charts.bars("Largest buckets", "bytes", largest), class_="pair")


def firing(measured: Measured) -> list[tuple[str, str, str]]:
    """Return the severity, name, and node or bucket of each firing alert."""
    rows = []
    for labels, _value in measured.now('ALERTS@all{alertstate="firing",severity!~"none|info"}'):
        where = labels.get("node") or labels.get("bucket", "")
        rows.append((labels.get("severity", ""), labels.get("alertname", ""), where))
    return sorted(rows)


def alerts(measured: Measured) -> str:
    """Render the table of firing alerts."""
    rows = firing(measured)
    classes = ["bad" if row[0] in URGENT else "warn" for row in rows]
    none = "Unknown: no data from Prometheus." if measured.silent else "No alert fires."
    return charts.table(("Severity", "Alert", "Where"), rows, none, classes)


def days_until_expiry(probes: Mapping[str, Mapping[str, Any] | None]) -> dict[str, float]:
    """Return the days until each host's certificate expires, soonest first."""
    left = {
        host: float(seen["certificate"]["days_left"])
        for host, seen in probes.items()
        if seen and seen.get("certificate")
    }
    return dict(sorted(left.items(), key=lambda item: item[1]))


def certificates(probes: Mapping[str, Mapping[str, Any] | None]) -> str:
    """Render the remaining validity of the hosts' certificates."""
    days = days_until_expiry(probes)
    if not days:
        return '<p class="empty">No certificates: TLS is off, or no host answered.</p>'
    classes = {
        host: "bad" if left < 7 else "warn" if left < 30 else "good" for host, left in days.items()
    }
    longest = max([90.0, *days.values()])
    return charts.bars("Days until certificates expire", "d", days, classes, longest)


def drives_table(info: Mapping[str, Any]) -> str:
    """Render the table of offline and healing drives."""
    rows = [
        (
            drive["path"] or drive["endpoint"],
            drive["server"],
            "healing" if drive["healing"] else drive["state"],
        )
        for drive in info.get("drives", [])
        if drive["state"] != "ok" or drive["healing"]
    ]
    heads = ("Drive", "Server", "State")
    return charts.table(heads, rows, "All drives are online.", ["bad"] * len(rows))


def copies_table(info: Mapping[str, Any]) -> str:
    """Render the buckets that would be lost with the cluster. A cache may be one on purpose."""
    gaps = info.get("replication", {}).get("unprotected")
    rows = sorted((gaps or {}).items())
    none = "Replication was not checked." if gaps is None else "Every bucket has a replica."
    return charts.table(("Bucket", "Reason"), rows, none, ["warn"] * len(rows))


def advisories_table(advisories: Sequence[Mapping[str, Any]]) -> str:
    """Render the table of the release's open security advisories."""
    rows, classes = [], []
    for item in advisories:
        covered_by = item.get("covered_by") or ""
        if isinstance(covered_by, list):
            covered_by = ", ".join(covered_by)
        rows.append((item["id"], item["severity"], item["title"], covered_by))
        classes.append("bad" if item["severity"].lower() in ("high", "critical") else "warn")
    heads = ("Advisory", "Severity", "Title", "Covered by")
    return charts.table(heads, rows, "No advisory is open for this release.", classes)


def drift_table(drift: Sequence[Mapping[str, Any]], looked: bool) -> str:
    """Render the drift table: the buckets, users etc. that differ from the manifest."""
    heads = ("Kind", "Name", "What playbooks/configure.yml would do")
    rows = [(item["kind"], item["name"], item["action"]) for item in drift]
    none = "The cluster matches its manifest." if looked else "Drift was not checked."
    return charts.table(heads, rows, none, ["warn"] * len(rows))


def page(measured: Measured, given: Mapping[str, Any]) -> str:
    """Render the whole report. `given` contains the report module's parameters."""
    info, title, advisories = given["info"], given["title"], given["advisories"]
    drift = [item for item in given["drift"] or [] if item.get("changed")]
    shown, problems = tiles(measured)
    if measured.silent:
        problems = [f"Monitoring: {measured.silent}. This report contains no metrics."]
    probes = given["probes"].items()
    away = [host for host, seen in probes if not seen or seen.get("unreachable")]
    if away:
        problems.append(f"Hosts: {', '.join(away)} cannot be reached.")
    ending = [host for host, left in days_until_expiry(given["probes"]).items() if left < 30]
    if ending:
        problems.append(
            f"Certificates: {', '.join(ending)} expire within 30 days. Run playbooks/deploy.yml "
            "with --tags tls."
        )
    if fixable := [one for one in advisories if not (one.get("covered_by") or one.get("no_patch"))]:
        problems.append(
            f"Advisories: {len(fixable)} open for this release of MinIO. docs/patches.md says "
            "what to do about these vulnerabilities."
        )
    if drift:
        problems.append(
            f"Drift: the manifest differs in {len(drift)} of its entries. Run "
            "playbooks/configure.yml --check --diff."
        )
    if problems:
        items = "".join(element("li", escape(text)) for text in problems)
        todo = element("ul", items, class_="todo")
    else:
        todo = ""
    state = "bad" if 'class="tile bad"' in shown else "warn" if problems else "good"
    servers, drives = info.get("servers", []), info.get("drives", [])
    hours = f"{(measured.end - measured.start) / 3600:g}"
    parts = {
        "Health": shown + todo,
        "Topology": charts.topology(given["balancers"], servers, drives) + drives_table(info),
        "Capacity": capacity(measured),
        f"Requests and latency, {hours} hours": figures(measured, LOAD),
        "Nodes": figures(measured, NODES),
        "Alerts": alerts(measured),
        "Buckets without a second copy": copies_table(info),
        "Certificates": certificates(given["probes"]),
        "Open advisories": advisories_table(advisories),
        "Drift": drift_table(drift, looked=given["drift"] is not None),
    }
    facts = [
        f"{len(servers)} servers",
        f"{len(drives)} drives",
        " and ".join(info.get("versions", [])),
    ]
    if info.get("usage"):
        facts.append(f"{info['usage']['buckets']} buckets")
    return _document(title, state, ", ".join(filter(None, facts)), parts, measured.end, hours)


def _document(
    title: str, state: str, facts: str, parts: Mapping[str, str], end: float, hours: str
) -> str:
    said = {"good": "Healthy", "warn": "Needs attention", "bad": "Needs action"}[state]
    when = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(end))
    sections = "".join(
        f'<section aria-labelledby="part{index}"><h2 id="part{index}">{escape(name)}</h2>{body}'
        "</section>"
        for index, (name, body) in enumerate(parts.items())
    )
    return (
        "<!doctype html>\n"
        '<html lang="en"><head><meta charset="utf-8">'
        '<meta name="viewport" content="width=device-width, initial-scale=1">'
        f'<meta name="color-scheme" content="light dark"><title>{escape(title)}: {said}</title>'
        f"<style>{STYLE}</style></head><body>"
        f'<header class="{state}"><div><h1>{escape(title)}</h1><p>{escape(facts)}</p></div>'
        f'<div class="verdict"><b>{said}</b><p>{when}</p></div></header>'
        f"<main>{sections}</main>"
        f"<footer>Measured by Prometheus over {hours} hours, read {when}. Times are UTC.</footer>"
        "</body></html>\n"
    )


def write(path: str, text: str) -> None:
    """Write the file atomically, readable by its owner and group."""
    handle, draft = tempfile.mkstemp(prefix=".report-", dir=os.path.dirname(os.path.abspath(path)))
    try:
        with os.fdopen(handle, "w", encoding="utf-8") as file:
            file.write(text)
        os.chmod(draft, 0o640)
        os.replace(draft, path)
    except OSError:
        os.unlink(draft)
        raise
