"""Alertmanager silences for nodes that are stopped for maintenance."""

from __future__ import annotations

import re
from datetime import datetime, timedelta, timezone

from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import silences

NOW = datetime(2026, 3, 1, 12, tzinfo=timezone.utc)


class Alertmanager:
    """A fake Alertmanager. Like the real one, it updates an existing silence that is sent with a new end time."""

    def __init__(self, answers=True):
        self.kept, self.answers = {}, answers

    def tell(self, *arguments, now=NOW):
        answer = {"json": list(self.kept.values())} if self.answers else {"status": -1}
        asked = [{"__minio_power_monitor": "minio3", **answer}]
        for sent in silences.due(asked, *arguments, now=now):
            assert sent["monitor"] == "minio3"
            silence = sent["silence"]
            silence.setdefault("id", str(len(self.kept)))
            self.kept[silence["id"]] = {**silence, "status": {"state": "active"}}

    def silent(self, now=NOW, **labels):
        return any(
            datetime.fromisoformat(silence["endsAt"]) > now
            and all(
                re.fullmatch(matcher["value"], labels.get(matcher["name"], ""))
                for matcher in silence["matchers"]
            )
            for silence in self.kept.values()
        )


def test_alerts_of_a_stopped_cluster_are_silenced_until_it_starts_or_the_silence_expires():
    manager = Alertmanager()
    manager.tell("oracle1", ["minio1", "minio2"], True, 24)
    alert = {"alertname": "MinioWriteQuorumLost", "cluster": "oracle1"}
    assert manager.silent(**alert) and not manager.silent(**{**alert, "cluster": "oracle10"})
    assert not manager.silent(NOW + timedelta(hours=25), **alert)
    # After the maintenance ends, the silence lasts a few more minutes, so that Prometheus can see the recovery.
    manager.tell("oracle1", ["minio1", "minio2"], True, 0)
    assert manager.silent(**alert) and not manager.silent(NOW + timedelta(minutes=6), **alert)


def test_stopping_a_node_silences_only_the_alerts_that_the_stop_causes():
    manager = Alertmanager()
    manager.tell("oracle1", ["minio2"], False, 24)
    for labels, silent in (
        ({"alertname": "MinioNodeDown", "node": "minio2"}, True),
        ({"alertname": "MinioNodeDown", "node": "minio1"}, False),
        ({"alertname": "MinioBalancerUpstreamFailing", "node": "lb1", "upstream": "minio2"}, True),
        ({"alertname": "MinioQuorumMarginGone"}, True),
        ({"alertname": "MinioWriteQuorumLost"}, False),
        ({"alertname": "MinioCapacityCritical"}, False),
    ):
        assert manager.silent(cluster="oracle1", **labels) == silent, labels


def test_stopping_a_node_again_extends_its_alert_silences_without_duplicating_them():
    manager, later = Alertmanager(), NOW + timedelta(hours=20)
    manager.tell("oracle1", ["minio2"], False, 24)
    count = len(manager.kept)
    manager.tell("oracle1", ["minio2"], False, 24, now=later)
    assert len(manager.kept) == count
    node = {"alertname": "MinioNodeDown", "cluster": "oracle1", "node": "minio2"}
    assert manager.silent(later + timedelta(hours=23), **node)


def test_starting_one_node_keeps_the_alerts_of_other_stopped_nodes_silenced():
    manager, later = Alertmanager(), NOW + timedelta(minutes=6)
    for node in ("minio2", "minio5"):
        manager.tell("oracle1", [node], False, 24)
    manager.tell("oracle1", ["minio2"], False, 0)
    down = {"alertname": "MinioNodeDown", "cluster": "oracle1"}
    assert not manager.silent(later, node="minio2", **down)
    assert manager.silent(later, node="minio5", **down)
    assert manager.silent(later, cluster="oracle1", alertname="MinioQuorumMarginGone")


def test_no_alert_silences_are_created_if_alertmanager_does_not_respond():
    manager = Alertmanager(answers=False)
    manager.tell("oracle1", ["minio2"], False, 24)
    assert manager.kept == {}
