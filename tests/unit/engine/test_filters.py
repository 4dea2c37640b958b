# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that every entry in the filter registry points to a working function."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.filter import filters


@pytest.mark.parametrize("name", filters.FILTERS)
def test_every_registered_filter_resolves_to_a_function(name):
    assert callable(filters.FILTERS[name]())


def test_filter_plugin_passes_its_arguments_to_the_python_function_behind_it():
    found = filters.FilterModule().filters()
    assert found["by_family"](["192.0.2.11", "192.0.2.0/24"]) == {"ip": ["192.0.2.0/24"]}
    with pytest.raises(Exception, match="unknown server release 'nope'"):
        found["advisories"]([], "server", "nope", described=[])
