"""The report's capacity chart agrees with the tile "Days until full", which needs an hour of history."""

from __future__ import annotations

from unittest.mock import Mock

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._report import page


@pytest.mark.parametrize(("minutes", "drawn"), [(10, False), (60, True)])
def test_forecast_needs_an_hour_of_history(minutes: int, drawn: bool) -> None:
    growing = [{"metric": {}, "values": [[60 * one, str(one)] for one in range(minutes + 1)]}]
    prometheus = Mock(range=Mock(return_value=growing), query=Mock(return_value=[]))
    chart = page.capacity(page.Measured(prometheus, "oracle1", hours=24, now=60 * minutes))
    assert ("forecast" in chart.replace("Capacity and forecast", "")) is drawn
