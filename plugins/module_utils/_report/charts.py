# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render charts as inline SVG, and format numbers for display.

All functions are pure, and escape the text that they are given.
"""

from __future__ import annotations

import math
import time
from collections.abc import Mapping, Sequence
from html import escape
from typing import Any

from .._common.basics import size

# The data points of one chart series, as (Unix time, value), oldest first.
Points = Sequence[tuple[float, float]]

WIDTH, HEIGHT, LEFT, RIGHT, TOP, BOTTOM = 560, 220, 62, 10, 10, 24
COLOURS = 8
_SUFFIX = {"Bps": "/s", "reqps": "/s", "ops": "/s", "cps": "/s"}


def number(value: float, unit: str = "none") -> str:
    """Format a value to about three significant digits. `unit` is a Grafana unit name."""
    if math.isnan(value) or math.isinf(value):
        return "–"
    if unit in ("bytes", "Bps"):
        return size(value) + _SUFFIX.get(unit, "")
    if unit == "percentunit":
        return f"{value * 100:.3g} %" if abs(value) < 1 else f"{value * 100:.0f} %"
    if unit in ("s", "ms", "µs"):
        return _span(value * {"s": 1, "ms": 1e-3, "µs": 1e-6}[unit])
    if unit == "d":
        return "never" if value >= 3650 else f"{value:.0f} d" if value >= 10 else f"{value:.1f} d"
    return _plain(value) + _SUFFIX.get(unit, "")


def _span(seconds: float) -> str:
    for limit, divisor, name in (
        (1e-3, 1e-6, "µs"),
        (1, 1e-3, "ms"),
        (120, 1, "s"),
        (7200, 60, "min"),
        (172800, 3600, "h"),
    ):
        if abs(seconds) < limit:
            return f"{seconds / divisor:.3g} {name}"
    return f"{seconds / 86400:.3g} d"


def _plain(value: float) -> str:
    for limit, divisor, name in ((1e9, 1e9, "G"), (1e6, 1e6, "M"), (1e4, 1e3, "k")):
        if abs(value) >= limit:
            return f"{value / divisor:.3g} {name}"
    return f"{value:.0f}" if value == int(value) else f"{value:.3g}"


def ticks(top: float, binary: bool = False, wanted: int = 4) -> list[float]:
    """Return evenly spaced, round values for a chart's axis, from 0 to at least `top`."""
    if top <= 0 or math.isinf(top) or math.isnan(top):
        return [0.0, 1.0]
    rough = top / wanted
    if binary:
        base = 1024 ** int(math.log(max(rough, 1), 1024))
        step = next(
            base * factor
            for factor in (1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024)
            if base * factor >= rough
        )
    else:
        base = 10.0 ** math.floor(math.log10(rough))
        step = next(
            base * factor for factor in (1, 2, 2.5, 5, 10) if base * factor >= rough * 0.999999
        )
    return [step * index for index in range(math.ceil(top / step - 1e-9) + 1)]


def element(name: str, content: str | None = None, **attributes: str | int | float) -> str:
    """Render an HTML or SVG element. Attributes are escaped, but the content is not.

    In attribute names, a trailing underscore is dropped (class_) and others become hyphens.
    """
    described = "".join(
        f' {key.rstrip("_").replace("_", "-")}="{escape(str(value))}"'
        for key, value in attributes.items()
    )
    if content is None:
        return f"<{name}{described}/>"
    return f"<{name}{described}>{content}</{name}>"


def figure(title: str, *content: str) -> str:
    """Wrap a chart in a figure with a caption."""
    caption = element("figcaption", escape(title))
    return element("figure", caption + "".join(content), class_="chart")


def _drawing(width: int, height: int, said: str, shapes: Sequence[str]) -> str:
    """Render an SVG image with `said` as its label for screen readers."""
    box = f"0 0 {width} {height}"
    return element("svg", "".join(shapes), viewBox=box, role="img", aria_label=said)


def lines(
    title: str,
    unit: str,
    series: Mapping[str, Points],
    start: float,
    end: float,
    dashed: Sequence[str] = (),
    none: str = "No data.",
) -> str:
    """Render a line chart with a legend. `dashed` names the series that are forecasts."""
    measured = [
        value for points in series.values() for moment, value in points if not math.isnan(value)
    ]
    if not measured:
        return figure(title, element("p", escape(none), class_="empty"))
    marks = ticks(max(measured), unit in ("bytes", "Bps"))

    def x(moment: float) -> float:
        return LEFT + (moment - start) / max(end - start, 1) * (WIDTH - LEFT - RIGHT)

    def y(value: float) -> float:
        return HEIGHT - BOTTOM - max(value, 0) / marks[-1] * (HEIGHT - TOP - BOTTOM)

    shapes = []
    for mark in marks:
        at = f"{y(mark):.1f}"
        shapes.append(element("line", class_="grid", x1=LEFT, x2=WIDTH - RIGHT, y1=at, y2=at))
        text = escape(number(mark, unit))
        low = f"{y(mark) + 4:.1f}"
        shapes.append(element("text", text, class_="axis", x=LEFT - 6, y=low, text_anchor="end"))
    pattern = "%H:%M" if end - start <= 2 * 86400 else "%d %b"
    for part in range(5):
        moment = start + (end - start) * part / 4
        text = time.strftime(pattern, time.gmtime(moment))
        at, anchor = f"{x(moment):.1f}", {0: "start", 4: "end"}.get(part, "middle")
        shapes.append(element("text", text, class_="axis", x=at, y=HEIGHT - 6, text_anchor=anchor))
    for index, (name, points) in enumerate(series.items()):
        colour = f"c{index % COLOURS}"
        for run in _runs(points):
            path = "M" + " L".join(f"{x(moment):.1f} {y(value):.1f}" for moment, value in run)
            if len(series) == 1:
                first, last = x(run[0][0]), x(run[-1][0])
                closed = f"{path} L{last:.1f} {y(0):.1f} L{first:.1f} {y(0):.1f}Z"
                shapes.append(element("path", class_=f"area {colour}", d=closed))
            style = f"line {colour} dashed" if name in dashed else f"line {colour}"
            shapes.append(element("path", class_=style, d=path))

    legend, said = [], []
    for index, (name, points) in enumerate(series.items()):
        if points:
            now = number(points[-1][1], unit)
            most = number(max(value for _moment, value in points), unit)
            swatch = element("i", "", class_=f"swatch c{index % COLOURS}")
            legend.append(f"<li>{swatch}{escape(name)} <b>{escape(now)}</b></li>")
            said.append(f"{name}: now {now}, at most {most}")
    return figure(
        title,
        _drawing(WIDTH, HEIGHT, f"{title}. {'; '.join(said)}", shapes),
        element("ul", "".join(legend), class_="legend"),
    )


def _runs(points: Points) -> list[list[tuple[float, float]]]:
    """Split the points into segments at gaps in the data."""
    steps = sorted(later[0] - earlier[0] for earlier, later in zip(points, points[1:]))
    gap = 3 * steps[len(steps) // 2] if steps else 0
    result: list[list[tuple[float, float]]] = []
    for moment, value in points:
        if math.isnan(value):
            continue
        if not result or moment - result[-1][-1][0] > gap:
            result.append([])
        result[-1].append((moment, value))
    return result


def trend(points: Points, until: float) -> list[tuple[float, float]]:
    """Extrapolate the linear trend of the points, from the last point to the time `until`.

    Returns an empty list for fewer than three points.
    """
    if len(points) < 3:
        return []
    middle, mean = sum(p[0] for p in points) / len(points), sum(p[1] for p in points) / len(points)
    spread = sum((moment - middle) ** 2 for moment, _value in points)
    slope = (
        sum((moment - middle) * (value - mean) for moment, value in points) / spread
        if spread
        else 0.0
    )
    last, value = points[-1]
    return [(last, value), (until, max(value + slope * (until - last), 0.0))]


def bars(
    title: str,
    unit: str,
    values: Mapping[str, float],
    classes: Mapping[str, str] | None = None,
    top: float | None = None,
) -> str:
    """Render horizontal bars in the given order. `classes` maps names to good, warn or bad."""
    if not values:
        return figure(title, element("p", "No data.", class_="empty"))
    longest = top or max(*values.values(), 1e-9)
    rows = []
    for name, value in values.items():
        percent = min(max(value / longest, 0), 1) * 100
        colour = (classes or {}).get(name, "c0")
        filled = element("i", "", class_=colour, style=f"width:{percent:.1f}%")
        rows.append(
            "<li>"
            + element("span", escape(name), class_="name")
            + element("span", filled, class_="track")
            + f"<b>{escape(number(value, unit))}</b></li>"
        )
    return figure(title, element("ul", "".join(rows), class_="bars"))


DRIVES_PER_ROW = 8
SERVER_WIDTH = 160


def topology(
    balancers: Sequence[str],
    servers: Sequence[Mapping[str, Any]],
    drives: Sequence[Mapping[str, Any]],
) -> str:
    """Draw the load balancers, connected to the servers and their drives below.

    `servers` and `drives` come from the cluster_info module.
    """
    width = max(180 * max(len(servers), 1), 560)
    own = {
        server["endpoint"]: [drive for drive in drives if drive["server"] == server["endpoint"]]
        for server in servers
    }
    rows = [math.ceil(len(held) / DRIVES_PER_ROW) for held in own.values()]
    height = 168 + 20 * max([1, *rows])
    tops = _spread(len(balancers), width)
    places = _spread(len(servers), width)
    shapes = [
        element("path", class_="wire", d=f"M{top:.0f} 48 C{top:.0f} 80 {at:.0f} 64 {at:.0f} 96")
        for top in tops
        for at in places
    ]
    for at, name in zip(tops, balancers):
        shapes.append(
            element("rect", class_="box", x=f"{at - 70:.0f}", y=8, width=140, height=40, rx=8)
        )
        shapes.append(element("text", escape(name), class_="label", x=f"{at:.0f}", y=33))
    for at, server in zip(places, servers):
        shapes += _server(server, own[server["endpoint"]], at, height - 104)
    online = sum(server["state"] == "online" for server in servers)
    usable = sum(drive["state"] == "ok" for drive in drives)
    said = (
        f"{len(balancers)} balancer{'s' if len(balancers) != 1 else ''}, {online} of "
        f"{len(servers)} servers online, {usable} of {len(drives)} drives in use"
    )
    drawing = _drawing(width, height, said, shapes)
    return element("figure", drawing + element("figcaption", escape(said)), class_="topology")


def _spread(count: int, width: int) -> list[float]:
    """Return the x centres of `count` equally wide columns."""
    return [(index + 0.5) * width / count for index in range(count)]


def _server(
    server: Mapping[str, Any], drives: Sequence[Mapping[str, Any]], at: float, height: int
) -> list[str]:
    """Draw a server's box centred at `at`, with a square for each drive."""
    colour = "good" if server["state"] == "online" else "bad"
    left = f"{at - SERVER_WIDTH / 2:.0f}"
    name = server["endpoint"].rpartition(":")[0] or server["endpoint"]
    state = f"{server['state']}, pool {server['pool'] + 1}"
    shapes = [
        element(
            "rect", class_=f"box {colour}", x=left, y=96, width=SERVER_WIDTH, height=height, rx=8
        ),
        element("text", escape(name), class_="label", x=f"{at:.0f}", y=120),
        element("text", escape(state), class_="small", x=f"{at:.0f}", y=138),
    ]
    for index, drive in enumerate(drives):
        row, column = divmod(index, DRIVES_PER_ROW)
        in_row = min(len(drives) - row * DRIVES_PER_ROW, DRIVES_PER_ROW)
        x, y = f"{at - in_row * 9 + column * 18:.0f}", 150 + row * 20
        state = "healing" if drive["healing"] else drive["state"]
        colour = {"healing": "warn", "ok": "good"}.get(state, "bad")
        title = element("title", escape(f"{drive['path'] or drive['endpoint']}: {state}"))
        shapes.append(
            element("rect", title, class_=f"drive {colour}", x=x, y=y, width=14, height=14, rx=3)
        )
    return shapes


def table(
    heads: Sequence[str], rows: Sequence[Sequence[str]], none: str, classes: Sequence[str] = ()
) -> str:
    """Render a table, or the text `none` if it is empty. `classes` colours each row."""
    if not rows:
        return f'<p class="empty good">{escape(none)}</p>'
    head = "".join(f'<th scope="col">{escape(text)}</th>' for text in heads)
    body = "".join(
        f'<tr class="{classes[index] if index < len(classes) else ""}">'
        + "".join(f"<td>{escape(str(cell))}</td>" for cell in row)
        + "</tr>"
        for index, row in enumerate(rows)
    )
    return (
        f'<div class="scroll"><table><thead><tr>{head}</tr></thead><tbody>{body}</tbody></table>'
        "</div>"
    )
