# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A headless Chromium that reaches only loopback, driven by its DevTools protocol over a pipe."""

from __future__ import annotations

import contextlib
import itertools
import json
import os
import select
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

SECONDS = 90
# The last enabled element that matches a CSS selector, or shows a text. Dialogs come last in a page.
FIND = """(what => (/^[#[]/.test(what) ? [...document.querySelectorAll(what)]
    : [...document.querySelectorAll('body *')].filter(one => one.checkVisibility() && one.textContent.trim() === what)
).filter(one => !one.disabled).pop())"""


class Browser:
    """One tab. `requests` has the URLs that its pages asked for, unless their own policy blocked them."""

    def __init__(self, process: subprocess.Popen[bytes]) -> None:
        assert process.stdin and process.stdout
        self._commands, self._replies = process.stdin.fileno(), process.stdout.fileno()
        self._numbers, self._unread = itertools.count(1), b""
        self._session: dict[str, str] = {}
        self.requests: dict[str, str] = {}
        tab = self.send("Target.createTarget", url="about:blank")
        self._session = self.send("Target.attachToTarget", flatten=True, **tab)
        self.send("Network.enable")

    def _receive(self) -> dict[str, Any]:
        while b"\0" not in self._unread:
            ready = select.select([self._replies], [], [], SECONDS)[0]
            if not ready or not (data := os.read(self._replies, 1 << 20)):
                raise RuntimeError("Chromium does not respond")
            self._unread += data
        message, _end, self._unread = self._unread.partition(b"\0")
        return dict(json.loads(message))

    def send(self, method: str, **parameters: Any) -> dict[str, Any]:
        """Run a DevTools command. The result is empty if it fails, as it does during a navigation."""
        command = {"id": next(self._numbers), "method": method, "params": parameters}
        os.write(self._commands, json.dumps({**command, **self._session}).encode() + b"\0")
        while (message := self._receive()).get("id") != command["id"]:
            event, details = message.get("method"), message.get("params", {})
            if event == "Network.requestWillBeSent":
                self.requests[details["requestId"]] = details["request"]["url"]
            elif event == "Network.loadingFailed" and details.get("blockedReason") == "csp":
                self.requests.pop(details["requestId"], None)
        return dict(message.get("result", {}))

    def evaluate(self, script: str) -> Any:
        done = self.send("Runtime.evaluate", expression=script, returnByValue=True)
        return done.get("result", {}).get("value")

    def wait(self, script: str) -> Any:
        """Return the script's value, as soon as that is truthy."""
        deadline = time.monotonic() + SECONDS
        while not (value := self.evaluate(script)):
            assert time.monotonic() < deadline, f"{script[-60:]} stays false on {self.text()!r}"
            time.sleep(0.2)
        return value

    def open(self, url: str) -> None:
        self.send("Page.navigate", url=url)

    def text(self) -> str:
        return str(self.evaluate("document.body.innerText"))

    def shows(self, text: str) -> None:
        self.wait(f"document.body.innerText.includes({json.dumps(text)})")

    def _with(self, what: str, action: str) -> Any:
        return self.wait(f"(one => one && ({action}))({FIND}({json.dumps(what)}))")

    def click(self, what: str) -> None:
        self._with(what, "one.click(), true")

    def value(self, what: str) -> str:
        return str(self._with(what, "one.value"))

    def type(self, what: str, text: str) -> None:
        self._with(what, "one.focus(), one.select(), true")
        self.send("Input.insertText", text=text)


@contextlib.contextmanager
def chromium(profile: Path) -> Iterator[Browser]:
    flags = [
        *("--headless", "--no-sandbox", "--disable-gpu", "--window-size=1400,900"),
        *("--remote-debugging-pipe", "--no-proxy-server", f"--user-data-dir={profile}"),
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
    ]
    with subprocess.Popen(
        # Chromium reads commands from descriptor 3, and replies on 4.
        ["sh", "-c", 'exec chromium "$@" 3<&0 4>&1 </dev/null >/dev/null', "-", *flags],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
    ) as process:
        try:
            yield Browser(process)
        finally:
            process.terminate()
