#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: site_replication
short_description: Manage site replication between clusters
version_added: 1.0.0
description:
  - Sets up site replication, which replicates buckets, objects, policies and users between all
    sites. Also adds sites, removes sites and disables the replication.
  - Equivalent to C(mc admin replicate add), C(rm) and C(update). M(oracle1.minio.cluster_info)
    shows the replication backlog.
  - When a site is added, only the cluster at O(endpoint) may contain buckets, and all sites must
    use the same identity providers. The module checks both conditions first if it can reach the
    other sites.
  - MinIO responds only after it has copied the buckets' settings, users and policies to the new
    site. The module waits for that for 10 minutes, or for O(timeout) if that is longer.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  name:
    description: Name of the site that O(endpoint) belongs to.
    type: str
    required: true
  state:
    description: V(absent) disables the replication on all sites. Their data is kept.
    type: str
    choices: [present, absent]
    default: present
  sites:
    description:
      - The sites, including the local one, identified by O(sites[].name). Other sites are removed
        from the replication unless O(sites_authoritative) is false.
      - Required for the initial setup.
    type: list
    elements: dict
    suboptions:
      name:
        description: Name of the site.
        type: str
        required: true
      state:
        description: V(absent) removes this site from the replication. Its data is kept.
        type: str
        choices: [present, absent]
        default: present
      endpoint:
        description:
          - URL at which the other sites reach this site. Required for a new site. For an existing
            site, a different URL updates it.
        type: str
      access_key:
        description:
          - Access key of an administrator of this site. To add a site, MinIO requires credentials
            for all sites, including existing ones. The local site defaults to O(access_key) and
            O(secret_key) of the connection.
        type: str
      secret_key:
        description:
          - Secret key for O(sites[].access_key). It is only used to add sites, and is never
            compared or stored.
        type: str
  sites_authoritative:
    description:
      - Whether to remove sites that are not in O(sites) from the replication.
      - Set it to V(false) if others also manage this list.
    type: bool
    default: true
  replicate_ilm_expiry:
    description: Whether to also replicate lifecycle expiry rules.
    type: bool
attributes:
  check_mode:
    support: full
    description: Predicts exactly what a run would change. Sends no write requests.
  diff_mode:
    support: full
    description:
      - Shows the managed fields before and after. An empty dictionary means that site replication
        is disabled.
extends_documentation_fragment: [oracle1.minio.connection]
"""

EXAMPLES = r"""
- name: Set up replication between two sites
  oracle1.minio.site_replication:
    name: berlin
    sites:
      - name: berlin
        endpoint: https://minio.berlin.example.com:9000
      - name: paris
        endpoint: https://minio.paris.example.com:9000
        access_key: root
        secret_key: "{{ paris_secret_key }}"
  when: paris_secret_key is defined

- name: Remove a site, and keep the others
  oracle1.minio.site_replication:
    name: berlin
    sites_authoritative: false
    sites:
      - name: paris
        state: absent
  when: paris_secret_key is defined

- name: Disable site replication
  oracle1.minio.site_replication:
    name: berlin
    state: absent
"""

RETURN = r"""
site_replication:
  description:
    - The sites' managed fields after the run, without credentials. Empty if site replication is
      disabled.
  returned: success
  type: dict
  sample:
    name: berlin
    sites:
      - {name: berlin, endpoint: "https://minio.berlin.example.com:9000"}
      - {name: paris, endpoint: "https://minio.paris.example.com:9000"}
removed_entries:
  description: The names of the entries that the task removes, by option.
  returned: if the task removes entries
  type: dict
  sample: {sites: [paris]}
  version_added: 2.0.0
requests:
  description: Number of requests sent to the server.
  returned: success
  type: dict
  contains:
    reads:
      description: Number of read requests.
      type: int
    writes:
      description: Number of write requests. Always 0 in check mode.
      type: int
"""

from ansible_collections.oracle1.minio.plugins.module_utils._engine.run import run
from ansible_collections.oracle1.minio.plugins.module_utils._resources.site_replication import (
    SITE_REPLICATION,
)


def main() -> None:
    run(SITE_REPLICATION)


if __name__ == "__main__":
    main()
