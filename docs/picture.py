"""Take the README's picture: the console of three real nodes on loopback, with the sample manifest.

    PYTHONPATH=.:collections python docs/picture.py

It needs Chromium, and the binaries of `python tests/binaries.py`.
"""

from __future__ import annotations

import base64
import itertools
import tempfile
from pathlib import Path

import yaml

from tests.modules.browser import chromium
from tests.support import ROOT
from tests.support.collection.modules import module
from tests.support.nodes import ROOT_USER, Nodes, must
from tests.support.waiting import until

PICTURE = ROOT / "docs/images/console.png"
SAMPLE = ROOT / "inventories/prod/group_vars/all/manifest.yml"
WINDOW = {"width": 1280, "height": 537, "deviceScaleFactor": 1, "mobile": False}


def fill(nodes: Nodes) -> int:
    """Create the sample buckets, and store the collection's files in them. Return the number of objects."""
    buckets = yaml.safe_load(SAMPLE.read_text())["minio_configure_manifest"]["buckets"]
    module(nodes, "bucket", name="probe", state="absent", force=True)
    module(nodes, "apply", manifest={"buckets": buckets})
    files = [path for folder in ("docs", "roles") for path in (ROOT / folder).rglob("*.*")]
    files = [path for path in files if path.is_file()]
    for bucket, path in zip(itertools.cycle(buckets), files):
        must(nodes.put(1, f"/{bucket['name']}/{path.relative_to(ROOT)}", path.read_bytes()))
    return len(files)


def main() -> None:
    scanner = {"MINIO_SCANNER_SPEED": "fastest"}
    with (
        tempfile.TemporaryDirectory() as folder,
        Nodes(Path(folder, "nodes"), environment=scanner, consoles=True) as nodes,
        chromium(Path(folder, "profile")) as browser,
    ):
        count, console = fill(nodes), f"http://{nodes.consoles[1]}"
        until(
            "the scanner's count",
            lambda: (
                f'"objectsCount":{count},'.encode()
                in nodes.get(1, "/minio/admin/v3/datausageinfo").body.partition(b"bucketsCount")[0]
            ),
            300,
        )
        browser.send("Emulation.setDeviceMetricsOverride", **WINDOW)
        browser.send("Emulation.setScrollbarsHidden", hidden=True)
        browser.open(f"{console}/login")
        browser.type("#accessKey", ROOT_USER[0])
        browser.type("#secretKey", ROOT_USER[1])
        browser.click("#do-login")
        browser.shows("Object Browser")
        browser.open(f"{console}/tools/metrics")
        browser.shows(f"Objects\n{count}")
        # Headless Chromium draws only on demand, so the first picture starts the chart's animation.
        browser.send("Page.captureScreenshot")
        browser.wait(f"performance.now() > {browser.evaluate('performance.now()') + 5000}")
        PICTURE.write_bytes(base64.b64decode(browser.send("Page.captureScreenshot")["data"]))


if __name__ == "__main__":
    main()
