"""Render docs/alerts.md as the self-contained HTML page that Prometheus serves, and that each alert links to."""

from __future__ import annotations

import posixpath
import re
from pathlib import Path

from markdown_it import MarkdownIt

SOURCE = Path(__file__).with_name("alerts.md")
PAGE = Path("roles/minio_prometheus/files/runbook.html")
HEAD = """<!DOCTYPE html>
<!-- Generated from docs/alerts.md by `make reference`. -->
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>MinIO runbook</title>
<style>
body { font: 1rem/1.5 system-ui, sans-serif; max-width: 48rem; margin: auto; padding: 1rem 1rem 80vh; }
pre { overflow-x: auto; }
:target { background: Mark; color: MarkText; }
</style>
"""


def _reference(link: re.Match[str]) -> str:
    """Name a page of the manual instead of linking to it, because the monitoring host has only the runbook."""
    return f"{link[2]} (<code>{posixpath.normpath('docs/' + link[1])}</code>)"


def files() -> dict[Path, str]:
    """Return the page's text, keyed by its path in the repository."""
    body = MarkdownIt().enable("table").render(SOURCE.read_text(encoding="utf-8"))
    body = re.sub(r"<h3>(\w+)", lambda alert: f'<h3 id="{alert[1].lower()}">{alert[1]}', body)
    body = re.sub(r'<a href="(?!#|\w+:)([^"]+)">(.*?)</a>', _reference, body, flags=re.DOTALL)
    return {PAGE: HEAD + body}
