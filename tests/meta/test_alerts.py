# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each alert has a test that causes its fault."""

from __future__ import annotations

from tests.alerts import TABLE
from tests.alerts.test_messages import FAULTS
from tests.meta import repository
from tests.unit.prometheus import rendered


def test_each_alert_is_caused_by_a_test_or_the_manual_says_why_not():
    alerts = {rule["alert"] for rule in rendered.rules() if "alert" in rule}
    caused = {alert for sent, held in TABLE.values() for alert in sent + held}
    excused = {
        alert
        for alert in alerts
        if f"| `{alert}`, because" in repository.text("docs/reference/untested.md")
    }
    assert alerts - excused == caused and TABLE.keys() <= FAULTS.keys()
