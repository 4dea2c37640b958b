"""Sphinx configuration for `make docs`, which builds a searchable site from the repository's Markdown files."""

from __future__ import annotations

import os.path
import re
from pathlib import Path

from sphinx.application import Sphinx

ROOT = Path(__file__).resolve().parents[1]
HOSTED = "https://github.com/oracle1/oracle1.minio"

project = "oracle1.minio"
author = "The oracle1.minio maintainers"
extensions = ["myst_parser", "sphinx_copybutton"]
root_doc = "README"
include_patterns = [
    "README.md",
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
html_theme_options = {"source_repository": HOSTED, "source_branch": "main", "source_directory": ""}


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


def adapt(app: Sphinx, page: str, source: list[str]) -> None:
    """Keep links between pages inside the site, and point links to code at GitHub."""

    def target(found: re.Match[str]) -> str:
        path, _, anchor = found[1].partition("#")
        there = os.path.normpath(os.path.join(os.path.dirname(page), path))
        return (
            found[0]
            if path.endswith((".md", ".png"))
            else f"]({HOSTED}/blob/main/{there}{'#' + anchor if anchor else ''})"
        )

    text = re.sub(rf"{HOSTED}/blob/main/(\S+?\.md)", r"/\1", source[0])
    text = re.sub(r"https://raw\.githubusercontent\.com/oracle1/oracle1\.minio/main/", "/", text)
    source[0] = re.sub(r"\]\((?!\w+:|#|/)([^)\s]+)\)", target, text) + (
        f"\n\n{menu()}\n" if page == root_doc else ""
    )


def setup(app: Sphinx) -> None:
    app.connect("source-read", adapt)
