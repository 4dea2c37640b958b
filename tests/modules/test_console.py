# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The admin console in Chromium, through the load balancer, with three nodes, OIDC and Prometheus."""

from __future__ import annotations

import json
import os
import re
import time
import urllib.parse
import zipfile
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timezone
from functools import partial
from pathlib import Path
from typing import Any

import bcrypt
import pytest
import requests
import urllib3

from tests.modules.browser import Browser, chromium
from tests.modules.test_dashboards import NODES, scraping
from tests.modules.test_sso import (  # noqa: F401
    CLIENT_SECRET,
    PASSWORD,
    READERS,
    Provider,
    entrance,
    fill,
    provider,
)
from tests.releases import installed
from tests.support.collection.modules import runner
from tests.support.collection.nginx import nginx, rendered
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.ldap import certificates
from tests.support.network import free_port, listens
from tests.support.nodes import Nodes
from tests.support.server import Server
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly

MANIFEST = {
    "buckets": [{"name": "reports"}, {"name": "others", "versioning": "enabled"}],
    "policies": [READERS],
    "users": [{"name": "reader", "secret_key": PASSWORD, "policies": ["readers"]}],
}


@dataclass
class Site:
    """`s3` and `console` are the two ports of the load balancer."""

    nodes: Nodes
    s3: Server
    console: str


@pytest.fixture(scope="module")
def site(
    tmp_path_factory: pytest.TempPathFactory,
    provider: Provider,  # noqa: F811
    entrance: int,  # noqa: F811
) -> Iterator[Site]:
    folder, port = tmp_path_factory.mktemp("console"), free_port()
    openid = {
        "CONFIG_URL": provider.config_url,
        "CLIENT_ID": "minio",
        "CLIENT_SECRET": CLIENT_SECRET,
        "DISPLAY_NAME": "the company",
        "CLAIM_NAME": "groups",
        "REDIRECT_URI_DYNAMIC": "on",
    }
    environment = {f"MINIO_IDENTITY_OPENID_{name}": value for name, value in openid.items()}
    # Nothing listens there, so every node has an error in its log.
    environment["MINIO_AUDIT_WEBHOOK_ENABLE"] = "on"
    environment["MINIO_AUDIT_WEBHOOK_ENDPOINT"] = f"http://127.0.0.1:{free_port()}/audit"
    nodes = Nodes(folder / "nodes", environment=environment, consoles=True)
    text = rendered(folder, [f"{name}:1" for name in NODES], port, installed())
    text = text.replace(
        re.findall(r"listen 127\.0\.0\.1:\d+", text)[1], f"listen 127.0.0.1:{entrance}"
    )
    for name, node in zip(NODES, nodes.all):
        text = text.replace(f"server {name}:1 ", f"server {nodes.address(node)} ")
        text = text.replace(f"server {name}:9011 ", f"server {nodes.consoles[node]} ")
    with nodes, nginx(folder, text, port) as s3:
        fill(s3)
        assert not runner(s3)("apply", {"manifest": MANIFEST}).get("failed")
        yield Site(nodes, s3, f"http://127.0.0.1:{entrance}")


@pytest.fixture
def browser(tmp_path: Path) -> Iterator[Browser]:
    """A browser without a session. The test fails if a page has asked for an outside host."""
    with chromium(tmp_path / "profile") as started:
        yield started
        hosts = {urllib.parse.urlsplit(url).hostname for url in started.requests.values()}
        assert hosts - {None, "localhost"} == {"127.0.0.1"}


def log_in(browser: Browser, site: Site, name: str, password: str) -> None:
    browser.open(f"{site.console}/login")
    browser.click("Other Authentication Methods")
    browser.click("Use Credentials")
    browser.type("#accessKey", name)
    browser.type("#secretKey", password)
    browser.click("#do-login")
    browser.shows("Object Browser")


def create_access_key(browser: Browser, site: Site) -> tuple[str, str]:
    browser.open(f"{site.console}/access-keys/new-account")
    key = browser.value("#accessKey"), browser.value("#secretKey")
    browser.click("#create-sa")
    browser.shows("New Access Key Created")
    return key


def session(console: str, name: str, password: str) -> requests.Session:
    web, login = requests.Session(), {"accessKey": name, "secretKey": password}
    web.trust_env = False
    until("the console", lambda: listens(console.removeprefix("http://")))
    until("the login", lambda: web.post(f"{console}/api/v1/login", json=login, timeout=60).ok)
    return web


def test_login_limit_counts_passwords_and_not_views_of_the_login_page(site: Site) -> None:
    session(site.console, *ROOT_USER)
    url, wrong = f"{site.console}/api/v1/login", {"accessKey": "reader", "secretKey": "mistyped"}
    # A client address of its own leaves the other tests their logins.
    with urllib3.PoolManager(source_address=("127.0.0.2", 0), retries=False, timeout=60) as web:
        assert {web.request("GET", url).status for _ in range(30)} == {200}
        statuses = [web.request("POST", url, json=wrong).status for _ in range(30)]
    assert statuses[:10] == [401] * 10 and 429 in statuses


def test_administrator_creates_a_user_whose_access_key_works(browser: Browser, site: Site) -> None:
    log_in(browser, site, *ROOT_USER)
    browser.open(f"{site.console}/identity/users/add-user")
    browser.type("#accesskey-input", "newcomer")
    browser.type("#standard-multiline-static", PASSWORD)
    browser.click("[value=readers]")
    browser.click("#save-user")
    browser.wait("location.pathname === '/identity/users'")
    browser.click("Sign Out")
    browser.shows("Other Authentication Methods")
    log_in(browser, site, "newcomer", PASSWORD)
    s3 = site.s3.boto3(*create_access_key(browser, site))
    assert s3.get_object(Bucket="reports", Key="a")["Body"].read() == b"content"
    with pytest.raises(s3.exceptions.ClientError, match="AccessDenied"):
        s3.get_object(Bucket="others", Key="a")


def test_bucket_change_is_drift_and_the_manifest_undoes_it(browser: Browser, site: Site) -> None:
    log_in(browser, site, *ROOT_USER)
    browser.open(f"{site.console}/buckets/others/admin/summary")
    browser.click("Versioned")
    browser.click("#activateVersioning")
    browser.click("#saveTag")
    browser.shows("Suspended")
    web = session(site.console, *ROOT_USER)
    user = {"accessKey": "unlisted", "secretKey": PASSWORD, "groups": [], "policies": []}
    assert web.post(f"{site.console}/api/v1/users", json=user, timeout=60).ok

    def drift(**options: Any) -> set[str]:
        found = runner(site.s3)("apply", {"manifest": MANIFEST, **options}, check=True)
        return {entry["name"] for entry in found["results"] if entry["changed"]}

    assert drift() == {"others"}
    assert drift(prune=["users"]) >= {"others", "unlisted"}
    runner(site.s3)("apply", {"manifest": MANIFEST})
    assert site.s3.boto3().get_bucket_versioning(Bucket="others")["Status"] == "Enabled"
    assert site.s3.signs("unlisted", PASSWORD)


def test_deleting_all_versions_spares_similar_names(browser: Browser, site: Site) -> None:
    s3, similar = site.s3.boto3(), ["1.pdf", "101", "11"]
    for key in ["1", *similar] * 2:
        s3.put_object(Bucket="others", Key=key, Body=b"content")
    log_in(browser, site, *ROOT_USER)
    browser.open(f"{site.console}/browser/others/1")
    browser.click("#delete-element-click")
    browser.click("#delete-versions")
    browser.click("#confirm-ok")

    def versions() -> list[str]:
        return [
            one["Key"] for one in s3.list_object_versions(Bucket="others", Prefix="1")["Versions"]
        ]

    assert eventually(lambda: "1" not in versions(), 60)
    assert versions() == sorted(similar * 2)


def test_zip_follows_rewind_and_shows_its_failure(
    browser: Browser, site: Site, tmp_path: Path
) -> None:
    def download(*ticks: str) -> None:
        for name in ticks:
            browser.click(f'[type=checkbox][value="{name}"]')
            time.sleep(1)
        browser.click("Download")

    def unzipped() -> dict[str, bytes]:
        assert eventually(lambda: any(tmp_path.glob("*.zip")), 60), browser.text()
        with zipfile.ZipFile(next(tmp_path.glob("*.zip")).replace(tmp_path / "opened")) as archive:
            return {name: archive.read(name) for name in archive.namelist()}

    s3, bucket, good = site.s3.boto3(), site.nodes.bucket(versioned=True)[1:], os.urandom(1 << 20)
    versions = [
        s3.put_object(Bucket=bucket, Key=key, Body=good) for key in ("a", "b", "old/c", "old/d")
    ]
    log_in(browser, site, *ROOT_USER)
    browser.send("Page.setDownloadBehavior", behavior="allow", downloadPath=str(tmp_path))
    browser.open(f"{site.console}/browser/{bucket}")
    browser.click("#rewind-objects-list")  # The dialog offers this moment.
    browser.wait("!!document.querySelector('#rewind-apply-button')")
    time.sleep(2)
    for key in ("a", "b", "old/c", "old/new"):
        s3.put_object(Bucket=bucket, Key=key, Body=b"ruined")
    s3.delete_object(Bucket=bucket, Key="old/d")
    browser.click("#rewind-apply-button")
    browser.shows("Object Date")
    download("old/")
    assert unzipped() == {"old/c": good, "old/d": good}
    download("old/", "a", "b")
    assert unzipped() == {"a": good, "b": good}
    s3.delete_object(Bucket=bucket, Key="b", VersionId=versions[1]["VersionId"])
    download()
    browser.shows("One of them cannot be read")
    browser.open(f"{site.console}/browser/{bucket}")
    download("a", "old/")
    assert unzipped() == dict.fromkeys(("a", "old/c", "old/new"), b"ruined")


def test_panel_shares_and_previews_the_version_of_rewind(browser: Browser, site: Site) -> None:
    def put(body: bytes) -> str:
        return s3.put_object(Bucket=bucket, Key="a.png", Body=body, ContentType="image/png")[
            "VersionId"
        ]

    def shared() -> bytes:
        browser.click("Share")
        link = browser.wait(
            "[...document.querySelectorAll('body *')].map(one => one.textContent).filter(text => /^http.*X-Amz-Signature=/.test(text)).pop()"
        )
        browser.click("#close")
        return urllib3.request("GET", link).data

    s3, bucket = site.s3.boto3(), site.nodes.bucket(versioned=True)[1:]
    old = put(b"good")
    log_in(browser, site, *ROOT_USER)
    browser.open(f"{site.console}/browser/{bucket}")
    browser.shows("a.png")
    time.sleep(2)
    browser.click("#rewind-objects-list")  # The dialog offers this moment.
    browser.wait("!!document.querySelector('#rewind-apply-button')")
    time.sleep(2)
    put(b"ruined")
    browser.click("#rewind-apply-button")
    browser.shows("Object Date")
    browser.click("a.png")
    browser.shows("Object Info")
    assert shared() == b"good"
    browser.click("Preview")
    assert browser.wait("document.querySelector('img[src*=preview]').src").endswith(old)
    browser.open(f"{site.console}/browser/{bucket}/a.png")
    browser.shows("Object Info")
    assert shared() == b"ruined"


def test_retention_dialog_starts_with_the_mode_of_the_object(browser: Browser, site: Site) -> None:
    bucket, end = site.nodes.bucket(locked=True)[1:], datetime(2099, 1, 1, tzinfo=timezone.utc)
    default = {
        "ObjectLockEnabled": "Enabled",
        "Rule": {"DefaultRetention": {"Mode": "GOVERNANCE", "Days": 1}},
    }
    site.s3.boto3().put_object_lock_configuration(Bucket=bucket, ObjectLockConfiguration=default)
    site.s3.boto3().put_object(
        Bucket=bucket, Key="contract", ObjectLockMode="COMPLIANCE", ObjectLockRetainUntilDate=end
    )
    log_in(browser, site, *ROOT_USER)
    browser.open(f"{site.console}/browser/{bucket}")
    browser.click("contract")
    browser.shows("Compliance")
    browser.click("Retention")
    browser.wait("!!document.querySelector('.checked[for=option-type-compliance]')")


def test_share_link_opens_on_the_s3_port_without_a_login(browser: Browser, site: Site) -> None:
    log_in(browser, site, "reader", PASSWORD)
    browser.open(f"{site.console}/browser/reports/a")
    browser.click("Share")
    link = browser.wait("document.body.innerText.match(/http:\\S+Signature=\\S+/)?.[0]")
    assert link.startswith(f"{site.s3.url}/reports/a?")
    assert requests.get(link, timeout=60).content == b"content"


def test_oidc_user_logs_in_and_creates_an_access_key(browser: Browser, site: Site) -> None:
    browser.open(f"{site.console}/login")
    browser.click("Log in with the company")
    for field, text in (("login", "alice"), ("password", PASSWORD)):
        browser.type(f"[name={field}]", text)
        browser.evaluate("document.activeElement.form.requestSubmit()")
    browser.shows("Object Browser")
    s3 = site.s3.boto3(*create_access_key(browser, site))
    assert s3.get_object(Bucket="reports", Key="a")["Body"].read() == b"content"


def test_admin_pages_work_while_any_one_node_is_down(browser: Browser, site: Site) -> None:
    log_in(browser, site, *ROOT_USER)
    for node in site.nodes.all:
        site.nodes.kill(node)
        try:
            for page, text in (
                ("identity/users", "reader"),
                ("identity/groups", "Create Group"),
                ("policies", "readers"),
                ("buckets/reports/admin/events", "Subscribe to Event"),
                ("settings/event-destinations", "Add Event Destination"),
                ("settings/configurations/region", "Server Location"),
                ("tools/metrics", site.nodes.address(node)),
            ):
                browser.open(f"{site.console}/{page}")
                browser.shows(text)
            assert re.search(r"Servers\s+2\s+Online\s+1\s+Offline", browser.text())
            browser.open(f"{site.console}/tools/logs")
            browser.click("Start Logs")
            browser.shows("/audit")
        finally:
            site.nodes.start(node)
    # The help's entries name pictures on upstream's hosts.
    browser.open(f"{site.console}/browser")
    browser.click("#object_browser")
    browser.click("Video")
    browser.shows("Visit MinIO Videos")


def test_dialog_disables_an_access_key_or_says_why_not(browser: Browser, site: Site) -> None:
    log_in(browser, site, *ROOT_USER)
    key = create_access_key(browser, site)
    browser.open(f"{site.console}/access-keys")
    browser.click(key[0])
    browser.wait("document.querySelector('#saStatus')?.checked")
    browser.click("#saStatus")
    browser.type("#name", "1 is no valid name")
    browser.click("#save-sa-policy")
    browser.shows("name must contain only")
    browser.type("#name", "retired")
    browser.click("#save-sa-policy")
    assert eventually(lambda: not site.s3.signs(*key), 60)


@pytest.mark.parametrize("name", ["reader", None])
def test_account_without_admin_permissions_can_do_no_admin_action(site: Site, name: str) -> None:
    web = session(site.console, name, PASSWORD) if name else requests.Session()
    target = {"accessKey": ROOT_USER[0], "secretKey": ROOT_USER[1], "useTLS": False}
    user = {"accessKey": "intruder", "secretKey": PASSWORD, "groups": [], "policies": []}
    for method, path, body in (
        ("GET", "users", None),
        ("POST", "users", user),
        ("POST", "user/newcomer/service-accounts", {"policy": ""}),
        ("POST", "groups", {"group": "intruders", "members": ["reader"]}),
        ("POST", "policies", {"name": "own", "policy": '{"Version": "2012-10-17"}'}),
        (
            "PUT",
            "set-policy",
            {"name": ["readwrite"], "entityType": "user", "entityName": "reader"},
        ),
        ("PUT", "buckets/reports/versioning", {"enabled": True}),
        ("PUT", "buckets/reports/quota", {"enabled": True, "quota_type": "hard", "amount": 1}),
        ("PUT", "buckets/reports/set-policy", {"access": "PUBLIC"}),
        ("GET", "configs/region", None),
        ("POST", "service/restart", None),
        ("GET", "admin/info", None),
        ("GET", "admin/info/widgets/1", None),
        ("POST", "list-external-buckets", {**target, "targetURL": site.s3.url}),
    ):
        response = web.request(method, f"{site.console}/api/v1/{path}", json=body, timeout=60)
        assert response.status_code >= 400 and "denied" in response.text.lower(), response.text


@fixed_by("console-graphs", consoles=True)
def test_graphs_come_from_a_prometheus_server_that_responds(nodes: Nodes, tmp_path: Path) -> None:
    certificates(tmp_path)
    settings = {
        "basic_auth_users": {"viewer": bcrypt.hashpw(b"a:b@c/", bcrypt.gensalt(4)).decode()},
        "tls_server_config": {"cert_file": "server.crt", "key_file": "server.key"},
    }
    (tmp_path / "web.yml").write_text(json.dumps(settings))
    nodes.kill(*nodes.all)
    nodes.environment |= {
        "MINIO_PROMETHEUS_AUTH_TYPE": "public",
        "MINIO_SCANNER_SPEED": "fastest",
        "ORACLE1_PROMETHEUS_FILE": f"{tmp_path}/servers.json",
        "SSL_CERT_FILE": f"{tmp_path}/ca.crt",
    }
    nodes.start(*nodes.all)
    console = f"http://{nodes.consoles[1]}"
    web, addresses = session(console, *ROOT_USER), [nodes.address(node) for node in nodes.all]

    def series(widget: int) -> list[str]:
        """Return the last value of each line in the graph."""
        url = f"{console}/api/v1/admin/info/widgets/{widget}?step=1"
        targets = web.get(url, timeout=60).json().get("targets") or []
        return [line["values"][-1][1] for one in targets for line in one["result"] or []]

    with scraping(tmp_path, addresses, None, web=tmp_path / "web.yml") as url:
        urls = [f"https://127.0.0.1:{free_port()}", url.replace("http:", "https:")]
        servers = [{"url": one, "user": "viewer", "password": "a:b@c/"} for one in urls]
        (tmp_path / "servers.json").write_text(json.dumps(servers))

        def widgets() -> dict[str, int]:
            info = web.get(f"{console}/api/v1/admin/info", timeout=60)
            assert info.ok, info.text
            return {one["title"]: one["id"] for one in info.json()["widgets"] or []}

        assert eventually(widgets, 60)
        ids = widgets()
        nodes.put(1, "/probe/object", b"content")
        # These stay empty without a heal and without failed requests.
        del ids["Time Since Last Heal Activity"], ids["S3 API Request Error Rate"]
        for title, number in ids.items():
            assert eventually(partial(series, number), 120), title
        assert series(ids["Total Online Servers"]) == ["3"]
        assert len(series(ids["Node Memory Usage"])) == len(series(ids["Drive Used Capacity"])) == 3
        assert len(series(ids["Total S3 Traffic Inbound"])) == 1
