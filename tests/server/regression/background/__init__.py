# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A model test of the server's background work. test_integrity_model.py runs it.

model.py   which versions must exist, with which content; sends no request
driver.py  requests to a cluster and its tier; predicts nothing
rules.py   the random steps, each applied to both
run.py     the sequence of steps, and the comparison
replica.py the same with a second site, and its outages
"""
