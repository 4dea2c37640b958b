"""Tests for waiting until a restarted node is ready: connected to all drives, and with all objects healed."""

from __future__ import annotations

import io
import json
import os
import sys
import zipfile
from unittest import mock

import pytest
from Crypto.Cipher import AES

from ansible_collections.oracle1.minio.plugins.module_utils._node import (
    control,
    inspection,
    readiness,
    restart,
)
from ansible_collections.oracle1.minio.plugins.module_utils._node.control import Order
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Answer, Node


def answer(drives: list[str], other: bytes = b"x") -> bytes:
    """Build a response of MinIO's admin API `inspect-data` that lists the given drives: a version, a key, and an encrypted zip."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_STORED) as archive:
        archive.writestr("cluster.info", other)
        for drive in drives:
            archive.writestr(f"{drive}/.minio.sys/format.json", os.urandom(300))
        archive.writestr("inspect-input.txt", "x")
    key, sealed = os.urandom(32), b""
    for number, start in enumerate(range(0, len(packed.getvalue()), 16384), start=1):
        cipher = AES.new(key, AES.MODE_GCM, nonce=bytes(8) + number.to_bytes(4, "little"))
        cipher.update(b"what the server authenticates besides")
        sealed += b"".join(cipher.encrypt_and_digest(packed.getvalue()[start : start + 16384]))
    return b"\1" + key + sealed


@pytest.fixture
def no_cryptography(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "cryptography.hazmat.primitives", None)


@pytest.mark.usefixtures("no_cryptography")
def test_drives_do_not_count_as_connected_without_cryptography() -> None:
    with pytest.raises(ValueError, match="Install the package python3-cryptography"):
        inspection.drives(answer(["minio1:9000/mnt/drive1"]))


@pytest.mark.usefixtures("no_cryptography")
@pytest.mark.parametrize(("state", "action"), [("spared", None), ("restarted", "restarted")])
def test_node_is_not_restarted_without_cryptography(state: str, action: str | None) -> None:
    order, unit = mock.Mock(), mock.Mock()
    with pytest.raises(ValueError, match=r"python3-cryptography.*ansible_python_interpreter"):
        restart.reach(order, action, unit, {"state": state, "settle": 17, "log_lines": 0})
    assert order.mock_calls == unit.mock_calls == []


def test_files_of_a_large_inspect_data_response_are_decrypted():
    content = os.urandom(2**20)
    assert inspection.files(answer([], content))["cluster.info"] == content


@pytest.mark.parametrize("count", [1, 3, 60])
@pytest.mark.parametrize("size", [1, 16384, 40_000])
def test_drive_list_is_parsed_from_minio_inspect_data_responses_of_any_size(count, size):
    drives = [f"minio{number}:9000/mnt/drive1" for number in range(count)]
    assert inspection.drives(answer(drives, os.urandom(size))) == set(drives)


@pytest.mark.parametrize(
    ("scheme", "drive"), [("https://", "minio1:9000/mnt/drive1"), ("", "/mnt/drive1")]
)
def test_drive_names_from_the_server_info_and_inspect_data_apis_match(monkeypatch, scheme, drive):
    """In a single-node cluster, drive names have no host and port."""
    info = {"servers": [{"drives": [{"endpoint": scheme + drive, "state": "ok"}]}]}
    bodies = {True: answer([drive]), False: json.dumps(info).encode()}
    monkeypatch.setattr(
        Node,
        "_signed",
        lambda node, method, sent, *who: Answer(200, {}, bodies["inspect" in sent]),
    )
    node = Node("https://minio1:9000")
    assert node.present("root", "")[0] == node.used("root", "")[0] == {drive}


@pytest.mark.parametrize(
    "wrong",
    [
        b"",
        b"\1" + bytes(40),
        b"<Error/>",
        b"\2" + bytes(100),
        b"\1" + bytes(32),
        b"\1" + bytes(500),
    ],
)
def test_invalid_response_from_the_minio_inspect_data_api_raises_value_error(wrong):
    with pytest.raises(ValueError, match="inspect-data"):
        inspection.drives(wrong)


A, B, C = "minio1:9000/mnt/drive1", "minio2:9000/mnt/drive1", "minio3:9000/mnt/drive1"
SEEN = {"minio1": {A, B}, "minio2": {A, B, C}, "minio3": {A, B, C}}


@pytest.mark.parametrize(
    ("good", "seen", "hosts", "found"),
    [
        ({A, B, C}, SEEN, list(SEEN), [f"minio1 does not use {C}"]),
        # minio1 has just started and still reports minio3's drive as offline.
        ({A, B}, SEEN, list(SEEN), [f"minio1 does not use {C}"]),
        ({A, B}, SEEN, ["minio1"], [f"minio1 does not use {C}"]),
        ({A, B, C}, SEEN, ["minio2"], []),
        # minio3 is down: its drive is offline, and no node is connected to it.
        ({A, B}, {"minio1": {A, B}, "minio2": {A, B}}, ["minio1", "minio2"], []),
        # A replaced drive is online, but no node is connected to it yet.
        ({A, B, C}, {"minio1": {A, B}, "minio2": {A, B}}, ["minio1"], [f"minio1 does not use {C}"]),
    ],
    ids=[
        "known to be good",
        "thought offline",
        "asked alone",
        "another asked",
        "node down",
        "drive new",
    ],
)
def test_node_is_not_ready_until_it_connects_to_every_online_drive(good, seen, hosts, found):
    assert readiness.lacking(good, seen, hosts) == found


def test_readiness_check_ignores_the_node_about_to_stop_and_its_drives():
    assert readiness.lacking(
        {A, B, C},
        {"minio1": {A}, "minio2": {B, C}, "minio3": {C}},
        ["minio2", "minio3"],
        "minio1:9000",
    ) == [f"minio3 does not use {B}"]


@pytest.mark.parametrize(
    ("rounds", "left"),
    [
        ([{}], []),
        # Each heal fails for a different object that is only locked at that moment. Neither object is reported as damaged.
        ([{"b/one": "locked"}, {"b/two": "locked"}], []),
        ([{"b/one": "damaged"}] * readiness.HEALS, ["b/one: damaged"]),
    ],
    ids=["nothing failed", "failed once", "fails always"],
)
def test_s3_object_is_reported_as_unhealed_only_if_every_heal_attempt_fails(
    monkeypatch, rounds, left
):
    answers = iter(rounds)
    monkeypatch.setattr(readiness, "heal_once", lambda *_order: next(answers))
    monkeypatch.setattr(readiness.time, "sleep", lambda seconds: None)
    assert readiness.heal(None, 1) == left
    assert next(answers, None) is None


def test_healing_runs_after_a_reboot_even_though_systemd_has_already_started_minio(monkeypatch):
    healed = []
    monkeypatch.setattr(control, "wait", lambda *_order: "serving")
    monkeypatch.setattr(
        readiness, "restore_redundancy", lambda _order, timeout, _full: healed.append(timeout) or ""
    )
    wanted = {"state": "started", "settle": 0, "heal_timeout": 9, "log_lines": 0}
    assert restart.reach(None, None, None, wanted) == ("serving", "")
    assert healed == [9]


@pytest.mark.parametrize(
    ("behind", "members", "found"),
    [
        (["minio1"], ({"minio1"}, ""), []),
        (
            ["minio1"],
            ({"minio1", "minio4"}, ""),
            ["minio1 is not connected to the drives of minio4"],
        ),
        (["minio1"], (set(), "HTTP 503"), ["minio1 is not connected to the drives of minio4"]),
        ([], ({"minio1"}, ""), ["minio1 is not connected to the drives of minio4"]),
    ],
    ids=["not known", "known", "query fails", "same list"],
)
def test_readiness_check_of_a_new_node_ignores_peers_that_do_not_know_its_pool_yet(
    monkeypatch, behind, members, found
):
    """minio4, a node of a new pool, is starting. Its peer minio1 knows the new pool in some test cases, and not in others."""
    monkeypatch.setattr(Order, "account", ("name", "secret"))
    monkeypatch.setattr(Node, "used", lambda *_: ({A}, Answer(200)))
    monkeypatch.setattr(Node, "members", lambda *_: members)
    order = Order(
        "minio.service",
        "https://minio4:9000",
        None,
        "",
        "",
        None,
        1,
        1,
        peers=["https://minio1:9000"],
        behind=behind,
    )
    assert readiness.unused_by_peers(order) == (found, "")
