"""Sphinx configuration for `make docs`, which builds a searchable site from the repository's Markdown files."""

from __future__ import annotations

import os.path
import re
from pathlib import Path

from sphinx.application import Sphinx

ROOT = Path(__file__).resolve().parents[1]

project = "oracle1.minio"
author = "The oracle1.minio maintainers"
extensions = ["myst_parser", "sphinx_copybutton"]
root_doc = "README"
include_patterns = [
    "README.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "SECURITY.md",
    "docs/**.md",
    "patches/README.md",
    "roles/*/README.md",
]
exclude_patterns = [".*", "build", "collections", "playbooks/collections"]
myst_heading_anchors = 4
# Ignore syntax highlighting warnings: the highlighter fails on code blocks that hold plain output, or YAML with Jinja.
suppress_warnings = ["misc.highlighting_failure"]
html_theme = "furo"
html_title = "oracle1.minio"
html_static_path = ["site.css"]
html_css_files = ["site.css"]
html_copy_source = html_show_sourcelink = html_show_copyright = False


def menu() -> str:
    """Build the navigation from the headings and links in docs/README.md. Sphinx rejects a page that is not listed."""
    index = (ROOT / "docs/README.md").read_text().partition("\n## Playbooks")[0]
    parts = {"Manual": ["docs/README"]}
    for part in index.split("\n## ")[1:]:
        caption, _, pages = part.partition("\n")
        parts[caption] = [
            os.path.normpath(os.path.join("docs", page))
            for page in re.findall(r"\]\(([^)#]+)\.md\)", pages)
        ]
    parts["Modules and roles"] = ["docs/reference/*/*", "roles/*/README"]
    return "\n\n".join(
        f"```{{toctree}}\n:hidden:\n:glob:\n:caption: {caption}\n\n" + "\n".join(pages) + "\n```"
        for caption, pages in parts.items()
    )


def add_menu(app: Sphinx, page: str, source: list[str]) -> None:
    if page == root_doc:
        source[0] += f"\n\n{menu()}\n"


def setup(app: Sphinx) -> None:
    app.connect("source-read", add_menu)
