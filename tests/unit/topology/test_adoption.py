"""Deriving an inventory from an existing cluster (adopt.yml)."""

from __future__ import annotations

import copy
from collections import defaultdict

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._facts.drives import read_format
from ansible_collections.oracle1.minio.plugins.plugin_utils._adoption.inventory import adoption
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import settings as checks

HOSTS = ["192.0.2.11", "192.0.2.12", "192.0.2.13"]
VARS = defaultdict(dict, old={"ansible_host": "192.0.2.1", "ansible_password": "secret"})


def server(number: int, drives: int = 1, **more):
    """Return the facts of server 1, 2 or 3 of an existing cluster. A drive's ID is its server number followed by its drive number."""
    members = [f"{host}{drive}" for drive in range(1, drives + 1) for host in (1, 2, 3)]
    return {
        "pid": number,
        "console_port": 0,
        "kept_by": {"kind": "docker", "name": f"seed-{number}"},
        "volumes": ["http://m{1...3}/data"],
        "port": 9000,
        "tls": False,
        "user": "minio-user",
        "group": "minio-user",
        "root_user": "admin",
        "root_password": "secret",
        "environment": {"MINIO_ROOT_USER": "admin", **more},
        "drives": [
            {
                "path": f"/data{drive}",
                "directory": f"/srv/{number}/{drive}",
                "mounted": False,
                "format_error": "",
                "format_json": {
                    "deployment_id": "d",
                    "backend": "xl",
                    "this": f"{number}{drive}",
                    "sets": [members],
                },
            }
            for drive in range(1, drives + 1)
        ],
    }


def test_imported_nodes_are_ordered_by_their_drives_position_in_the_erasure_set():
    found = adoption({"old": [server(2), server(3), server(1)]}, HOSTS, VARS)
    assert found["problems"] == []
    assert found["machines"] == {"old": {"ansible_host": "192.0.2.1"}}
    assert [
        (node["name"], node["address"], node["source"]["kept_by"]["name"], node["source"]["drives"])
        for node in found["nodes"]
    ] == [
        ("minio1", "192.0.2.11", "seed-1", {"/mnt/minio/drive1": "/srv/1/1"}),
        ("minio2", "192.0.2.12", "seed-2", {"/mnt/minio/drive1": "/srv/2/1"}),
        ("minio3", "192.0.2.13", "seed-3", {"/mnt/minio/drive1": "/srv/3/1"}),
    ]


def test_imported_node_with_several_drives_keeps_their_order():
    found = adoption(
        {f"old{number}": [server(number, drives=2)] for number in (1, 2, 3)}, HOSTS, VARS
    )
    assert found["problems"] == [] and found["drives"] == ["/mnt/minio/drive1", "/mnt/minio/drive2"]
    assert found["nodes"][1]["source"]["drives"] == {
        "/mnt/minio/drive1": "/srv/2/1",
        "/mnt/minio/drive2": "/srv/2/2",
    }


def test_cluster_import_keeps_minio_settings_except_those_tied_to_the_old_deployment():
    settings = {
        "MINIO_SITE_REGION": "eu",
        "MINIO_IDENTITY_LDAP_LOOKUP_BIND_PASSWORD": "hidden",
        "MINIO_SERVER_URL": "http://old",
        "MINIO_STORAGE_CLASS_STANDARD": "EC:1",
        "MINIO_ROOT_PASSWORD_FILE": "secret_key",
        "MINIO_DISTRIBUTED_MODE_ENABLED": "yes",
    }
    found = adoption({"old": [server(number, **settings) for number in (1, 2, 3)]}, HOSTS, VARS)
    assert found["settings"] == {"MINIO_SITE_REGION": "eu"} and found["parity"] == 1
    assert found["secret_settings"] == {"MINIO_IDENTITY_LDAP_LOOKUP_BIND_PASSWORD": "hidden"}
    assert list(found["left_out"]) == ["MINIO_SERVER_URL"]


def test_imported_settings_pass_preflight_unless_they_protect_data():
    settings = dict.fromkeys([*checks.OWNED, *checks.REMOVED, "MINIO_CACHE_DRIVES"], "1")
    settings["MINIO_NOTIFY_WEBHOOK_QUEUE_DIR_OCR"] = "/data/.events"
    found = adoption({"old": [server(number, **settings) for number in (1, 2, 3)]}, HOSTS, VARS)
    kept = {**found["settings"], **found["secret_settings"]}
    [problem], warnings = checks.check(kept)
    assert "MINIO_WORM" in problem and warnings == []
    assert kept["MINIO_SITE_REGION"] == "1" and "MINIO_CACHE_DRIVES" in found["left_out"]
    assert kept["MINIO_NOTIFY_WEBHOOK_QUEUE_DIR_OCR"] == "/var/lib/minio-queue/notify_webhook_ocr"


def test_server_in_fs_mode_is_rejected_with_the_way_out(tmp_path):
    (tmp_path / ".minio.sys").mkdir()
    (tmp_path / ".minio.sys/format.json").write_text('{"format": "fs", "fs": {"version": "2"}}')
    alone, (content, error) = server(1), read_format(str(tmp_path))
    alone["drives"][0].update(format_json=content, format_error=error)
    [problem] = adoption({"old": [alone]}, HOSTS, VARS)["problems"]
    assert "FS mode" in problem and "mc mirror" in problem


def cluster(change):
    servers = copy.deepcopy([server(1), server(2), server(3)])
    change(servers)
    return servers


@pytest.mark.parametrize(
    "found, hosts, problem",
    [
        ([], HOSTS, "no MinIO server runs on old"),
        (cluster(lambda servers: servers.pop()), HOSTS, "1 of the cluster's drives"),
        (
            cluster(lambda servers: servers[0]["drives"][0].update(directory="")),
            HOSTS,
            "is inside the container",
        ),
        (cluster(lambda servers: servers[0].update(drives=[])), HOSTS, "was not found"),
        (
            cluster(
                lambda servers: servers[0]["drives"][0].update(
                    format_error="format.json: not understood", format_json=None
                )
            ),
            HOSTS,
            "repair the drive",
        ),
        (
            cluster(
                lambda servers: servers[0]["drives"][0]["format_json"].update(deployment_id="other")
            ),
            HOSTS,
            "servers of 2 clusters",
        ),
    ],
)
def test_existing_cluster_that_cannot_be_imported_is_rejected_with_a_suggested_fix(
    found, hosts, problem
):
    [said] = adoption({"old": found}, hosts, VARS)["problems"]
    assert problem in said and ";" in said


def test_cluster_of_another_layout_can_only_move_live():
    pools = cluster(lambda servers: servers[0]["drives"][0]["format_json"].update(sets=[["11"]]))
    assert "pools" in adoption({"old": pools}, HOSTS, VARS)["live_only"]
    found = adoption({"old": cluster(lambda servers: None)}, [*HOSTS, "192.0.2.14"], VARS)
    assert found["live_only"] and found["problems"] == [] and len(found["nodes"]) == 4


def with_pools(*pools):
    """Return the facts by machine. A pool is a range of host numbers, and a drive."""
    volumes, found = [f"http://m{{{hosts[0]}...{hosts[-1]}}}{path}" for hosts, path in pools], {}
    unit = {"kind": "systemd", "name": "minio.service"}
    for hosts, path in pools:
        for host in reversed(hosts):
            facts = {**server(host, 0), "node": f"m{host}", "volumes": volumes, "kept_by": unit}
            drive = {**server(1)["drives"][0], "path": path, "directory": path, "mounted": True}
            drive["format_json"].update(this=f"{host}{path}", sets=[[f"{n}{path}" for n in hosts]])
            found.setdefault(f"old{host}", [facts])[0]["drives"].append(drive)
    return found


def test_pools_that_share_hosts_are_adopted_in_place():
    found = adoption(with_pools((range(1, 4), "/a"), (range(1, 5), "/b")), [])
    assert found["problems"] == [] and found["pools"] == [
        {"hosts": ["m1", "m2", "m3"], "drives": ["/a"]},
        {"hosts": ["m1", "m2", "m3", "m4"], "drives": ["/b"]},
    ]
    assert found["nodes"] == [{"name": f"m{n}", "machine": f"old{n}"} for n in range(1, 5)]
    assert found["drives"] == ["/a", "/b"]
    assert found["other_drives"] == {"m4": {"minio_server_drives": [{"path": "/b"}]}}


def test_adoption_needs_the_hosts_of_every_pool():
    found = with_pools((range(1, 4), "/a"), (range(4, 7), "/a"))
    assert adoption(found, [])["problems"] == []
    [problem] = adoption({f"old{n}": found[f"old{n}"] for n in (1, 2, 3)}, [])["problems"]
    assert "m4, m5, m6 were not found" in problem


def test_single_server_can_only_move_live():
    alone = server(1)
    alone["drives"][0]["format_json"]["sets"] = [["11"]]
    assert "a single server" in adoption({"old": [alone]}, HOSTS, VARS)["live_only"]


def staying(**more):
    """Return the facts of three manually installed MinIO servers that run as minio.service, so that they can be taken over on their own hosts."""
    found = {}
    for number in (1, 2, 3):
        [drive] = server(number)["drives"]
        found[f"host{number}"] = [
            {
                **server(number),
                "volumes": ["http://m{1...3}.example.net:9000/mnt/data"],
                "kept_by": {"kind": "systemd", "name": "minio.service"},
                "drives": [{**drive, "directory": "/mnt/data", "mounted": True, **more}],
            }
        ]
    return found


def test_cluster_imported_on_its_existing_hosts_keeps_its_host_names_and_drive_paths():
    found = adoption(staying(), [], VARS)
    assert found["problems"] == [] and found["drives"] == ["/mnt/data"]
    assert found["nodes"] == [
        {"name": f"m{number}.example.net", "machine": f"host{number}"} for number in (1, 2, 3)
    ]


@pytest.mark.parametrize(
    "found, problem",
    [
        (staying(mounted=False), "/mnt/data is not a mount point; bind-mount"),
        ({"old": [server(1), server(2), server(3)]}, "several servers run on old; list new hosts"),
        (
            {
                name: [{**one, "user": "root"} for one in several]
                for name, several in staying().items()
            },
            "the server runs as root",
        ),
        (
            {f"host{number}": [server(number)] for number in (1, 2, 3)},
            "seed-1, not as the unit minio.service; list new hosts",
        ),
    ],
)
def test_cluster_that_cannot_be_imported_on_its_existing_hosts_is_rejected_with_a_reason(
    found, problem
):
    assert problem in adoption(found, [], VARS)["problems"][0]


def test_import_names_each_dropped_flag_of_any_server():
    servers = cluster(lambda servers: servers[2].update(flags=["address", "sftp", "memlimit"]))
    found = adoption({"old": servers}, HOSTS, VARS)
    assert list(found["left_out"]) == ["--sftp", "--memlimit"]
    assert "--sftp is left out: this collection serves neither FTP nor SFTP" in found["notices"][1]


def test_import_names_the_clients_of_an_api_that_will_be_off():
    found = adoption({"old": cluster(lambda _servers: None)}, HOSTS, VARS, None, {"select": 3})
    assert found["notices"][1].endswith("set minio_server_optional_apis: [select]")


def test_stored_queue_moves_unless_the_name_of_its_target_fits_no_variable():
    def adopted(name):
        entry = {"name": name, "settings": {"enable": "on", "queue_dir": "/home/events"}}
        old = {"old": [server(number) for number in (1, 2, 3)]}
        return adoption(old, HOSTS, VARS, {"config": [entry]})

    found = adopted("audit_kafka")
    assert found["settings"] == {"MINIO_AUDIT_KAFKA_QUEUE_DIR": "/var/lib/minio-queue/audit_kafka"}
    assert found["manifest"] == {"config": [{"name": "audit_kafka", "settings": {"enable": "on"}}]}
    [problem] = adopted("notify_webhook:my-app")["problems"]
    assert "/home/events of notify_webhook:my-app" in problem
