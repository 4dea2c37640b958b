"""The admin console as site.yml has set it up: with TLS, at the VIP if there is one, and with the cluster's Prometheus."""

from __future__ import annotations

import pytest
import requests
import yaml

from tests.support.scenario.health import wait_until, whole
from tests.support.scenario.hosts import NODES, PATIENCE, VARIABLES


class Console:
    """Root's session, by the requests of the console's pages."""

    def __init__(self, cluster) -> None:
        address = yaml.safe_load(VARIABLES).get("minio_lb_address") or cluster.address
        self.origin = f"https://[{address}]" if ":" in address else f"https://{address}"
        self.web = requests.Session()
        self.web.trust_env, self.web.verify = False, cluster.ca
        self.web.headers["Origin"] = f"{self.origin}:9010"
        self.call("login", {"accessKey": cluster.access_key, "secretKey": cluster.secret_key})

    def call(self, path, body=None, **query):
        method, url = "POST" if body else "GET", f"{self.origin}:9010/api/v1/{path}"
        response = self.web.request(method, url, query, json=body, timeout=60 * PATIENCE)
        assert response.ok, response.text
        return response.json() if response.content else None


@pytest.fixture(scope="module")
def console(cluster):
    wait_until("the cluster is healthy", whole)
    return Console(cluster)


def test_console_lists_the_users_of_the_manifest(console):
    assert "ocr" in {user["accessKey"] for user in console.call("users")["users"]}


def test_share_link_opens_at_the_s3_port_without_a_login(console, cluster, s3, bucket):
    s3.put_object(Bucket=bucket, Key="shared", Body=b"content")
    link = console.call(f"buckets/{bucket}/objects/share", prefix="shared", version_id="null")
    assert link.startswith(f"{console.origin}:9000/{bucket}/shared?")
    assert requests.get(link, verify=cluster.ca, timeout=60 * PATIENCE).content == b"content"


def test_graphs_come_from_the_clusters_prometheus(console):
    def online():
        widgets = {one["title"]: one["id"] for one in console.call("admin/info")["widgets"] or []}
        graph = console.call(f"admin/info/widgets/{widgets['Total Online Servers']}", step=1)
        return [line["values"][-1][1] for one in graph["targets"] for line in one["result"] or []]

    wait_until("the console shows all nodes online", lambda: online() == [str(len(NODES))])
