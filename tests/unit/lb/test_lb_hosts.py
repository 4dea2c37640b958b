# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Node status and VRRP settings that a load balancer derives from host variables."""

from __future__ import annotations

from ansible_collections.oracle1.minio.plugins.plugin_utils._network.lb_layout import vrrp


def test_keepalived_uses_the_real_host_addresses_even_if_the_vpn_is_enabled():
    hostvars = {
        f"lb{number}": {
            "inventory_hostname": f"lb{number}",
            "minio_address": f"192.0.2.2{number}",
            "minio_vpn": True,
        }
        for number in (1, 2)
    }
    first, second = (vrrp(name, list(hostvars), hostvars) for name in hostvars)
    assert (first["address"], first["peers"]) == ("192.0.2.21", ["192.0.2.22"])
    assert first["priority"] > second["priority"]
