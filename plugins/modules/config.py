#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: config
short_description: Manage a subsystem of the server's configuration
version_added: 1.0.0
description:
  - Sets and resets keys of one subsystem or subsystem target, such as C(api) or
    C(notify_webhook:primary).
  - Values are compared with the stored configuration. Most subsystems apply stored values only
    after a restart, see RV(restart_needed).
  - Unknown keys and subsystems are rejected before anything is written, because MinIO would parse
    an unknown key as part of the preceding value.
  - Changing a value that is overridden by a server environment variable fails. RV(overridden) lists
    these keys.
  - Needs the permissions C(admin:ConfigUpdate) and, for subsystems that are not dynamic,
    C(admin:OBDInfo).
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  name:
    description:
      - The subsystem, such as V(api), or one target of it, such as V(notify_webhook:primary).
      - C(mc admin config get ALIAS) lists the subsystems, C(mc admin config set ALIAS SUBSYSTEM)
        the keys of one.
    type: str
    required: true
  state:
    description:
      - V(absent) removes the target, or resets a subsystem without a target to its defaults.
    type: str
    choices: [present, absent]
    default: present
  settings:
    description:
      - Values by key. Keys that are not mentioned keep their values. A null value resets a key to
        its default.
      - Values are normalized before comparison, so V(true) equals V(on) and V(60m) equals V(1h).
        Lists are joined with commas.
      - As with C(mc), a new target is enabled unless C(enable) is set.
      - A new notification target gets the C(queue_dir) C(/var/lib/minio-queue/events), if the
        server can create it. MQTT then gets C(qos) 1. An empty C(queue_dir) means no queue.
      - A new audit target gets a C(queue_dir) of its own in C(/var/lib/minio-queue), and a new AMQP
        target gets C(delivery_mode) 2 and C(publisher_confirms).
      - Put credentials, such as C(auth_token) or a C(connection_string) with a password, in
        O(secrets).
    type: dict
  secrets:
    description:
      - Secret values by key. They are never logged or returned. An empty string removes the key.
    type: dict
  update_secret:
    description:
      - When to send O(secrets). V(when_different) sends a changed secret. V(on_create) keeps an
        existing one. V(always) sends it and reports a change on every run.
    type: str
    choices: [on_create, when_different, always]
    default: when_different
attributes:
  check_mode:
    support: full
    description: Predicts exactly what a run would change. Sends no write requests.
  diff_mode:
    support: full
    description:
      - Shows the managed keys before and after. An empty dictionary means that the target does not
        exist.
extends_documentation_fragment: [oracle1.minio.connection]
"""

EXAMPLES = r"""
- name: Allow 1600 concurrent requests cluster-wide and keep incomplete uploads for two days
  oracle1.minio.config:
    name: api
    settings:
      requests_max: 1600
      stale_uploads_expiry: 48h

- name: Configure an audit log webhook, but leave it disabled
  oracle1.minio.config:
    name: audit_webhook:siem
    settings:
      enable: false
      endpoint: https://siem.example.com/minio
      queue_size: 10000
    secrets:
      auth_token: "{{ siem_token }}"

- name: Reset one key to its default
  oracle1.minio.config:
    name: api
    settings:
      requests_max: null

- name: Remove the webhook
  oracle1.minio.config:
    name: audit_webhook:siem
    state: absent
"""

RETURN = r"""
config:
  description: The target's managed keys after the run. Empty if the target does not exist.
  returned: success
  type: dict
  sample: {name: api, settings: {requests_max: "1600"}}
restart_needed:
  description:
    - Whether the servers must restart to apply the stored configuration, because of this run or an
      earlier change.
  returned: success
  type: bool
overridden:
  description:
    - Maps each key that is overridden by a server environment variable to the name of that
      variable.
  returned: success
  type: dict
  sample: {requests_max: MINIO_API_REQUESTS_MAX}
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
from ansible_collections.oracle1.minio.plugins.module_utils._resources.config.resource import CONFIG


def main() -> None:
    run(CONFIG)


if __name__ == "__main__":
    main()
