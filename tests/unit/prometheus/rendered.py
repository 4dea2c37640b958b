# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test helper that renders the Prometheus rules template of the role minio_prometheus with the role's defaults."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import yaml
from jinja2 import Environment, StrictUndefined

ROLE = Path(__file__).resolve().parents[3] / "roles" / "minio_prometheus"
TEMPLATE = ROLE / "templates" / "rules.yml.j2"


def text(thresholds: dict[str, float] | None = None, **more: Any) -> str:
    """Render the Prometheus rules file. `more` overrides the role's default variables."""
    header, _, body = TEMPLATE.read_text(encoding="utf-8").partition("\n")
    options = {
        key.strip(): value.strip().strip("'")
        for key, _, value in (
            part.partition(":") for part in header.removeprefix("#jinja2:").split("',")
        )
    }
    environment = Environment(
        trim_blocks=True, undefined=StrictUndefined, keep_trailing_newline=True, **options
    )
    environment.filters["comment"] = lambda value: f"# {value}"
    environment.filters |= {
        "from_yaml": yaml.safe_load,
        "to_json": json.dumps,
        "zip": zip,
        "bool": bool,
    }
    defaults, internal = (
        yaml.safe_load((ROLE / name / "main.yml").read_text(encoding="utf-8"))
        for name in ("defaults", "vars")
    )
    limits = {
        "__minio_prometheus_limits": internal["__minio_prometheus_usual_limits"]
        | (thresholds or {})
    }
    defaults["minio_prometheus_runbook_url"] = "https://git.example.com/docs/alerts.md"
    return environment.from_string(body).render(
        {**defaults, **limits, "__minio_managed": "managed", "minio_drill": False, **more}
    )


def rules(**more: Any) -> list[dict[str, Any]]:
    """Return all Prometheus rules of the rendered file as one list, across rule groups."""
    return [rule for group in yaml.safe_load(text(**more))["groups"] for rule in group["rules"]]
