# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A generator of legitimate workloads. test_legitimate_work.py runs it.

story.py  the rules of a bucket, and what they demand of its clients; sends no request
bucket.py a bucket on both sites, its model, and the comparison
steps.py  the clients' requests, each with the versions that it must leave
run.py    rounds of parallel steps, and what happens to the sites between and during them
"""
