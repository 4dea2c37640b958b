#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: apply
short_description: Reconcile a manifest of buckets, identities and server configuration
version_added: 1.0.0
description:
  - Brings everything that the manifest names to the wanted state in one call, in dependency order
    and concurrently.
  - What the manifest does not name is left alone, unless O(prune) names its kind. One failing
    object does not keep the others from being done; the task fails at the end and lists it.
  - In the manifest, C({\{), C({\%) and C({\#) stand for the literal text C({{), C({%) and C({#),
    except in secrets.
  - A manifest has at most 60,000 objects.
  - An interrupted run is finished by the next one.
  - A server that takes its people from LDAP has no users of its own. There the users of the
    manifest are access keys of the account that runs this, with the same names, secret keys and
    permissions. LDAP is not switched on while an account of the server would lose permissions.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  manifest_file:
    description:
      - File on the controller that holds the manifest as YAML, also one that C(ansible-vault) has
        encrypted. It is searched for as M(ansible.builtin.copy) does for its C(src).
      - This is the fast way for a large manifest, because Ansible looks at every value of a
        variable several times.
      - The file has at most 20 MiB and 2,000,000 values, with its aliases expanded. Aliases stand
        for at most 1,000,000 of the values.
      - The file is plain data without templates. What needs one, such as a secret from a variable,
        goes into O(manifest), and both are merged. An object may stand in both as long as they
        agree on every option that both of them have.
    type: path
  derive_secrets:
    description:
      - Whether users and service accounts without a secret key get the one that
        P(oracle1.minio.secret#lookup) gives for C(user:NAME) and C(service_account:NAME). It comes
        from the variable C(minio_master_secret), so every controller knows it, and none keeps it.
      - An account that exists gets it, too, where the server refuses it, and
        C(minio_secret_generations) has a higher generation for it or C(minio_secret_update) is
        true.
    type: bool
    default: false
  secrets_dir:
    description: Folder on the controller with secrets of release 0.1.0, one file per account, which
      are used instead of derived ones. Given, O(derive_secrets) is true.
    type: path
  concurrency:
    description: How many objects are read or written at a time, from 1 to 16.
    type: int
    default: 8
  observe:
    description:
      - How the state before is found. V(bulk) reads all buckets in one request and all policies,
        users, groups and service accounts in another, which needs the permissions
        C(admin:ExportBucketMetadata) and C(admin:ExportIAM). V(single) reads each object of the
        manifest by itself. V(auto) takes the cheaper one.
      - Where the server does not answer in bulk, or the caller may not ask so, each object is read
        by itself, and RV(observation) tells why. The secret keys that the server's answer holds are
        dropped while it is read.
    type: str
    choices: [auto, bulk, single]
    default: auto
  progress_path:
    description:
      - File to which a line such as C(300 of 1000 objects written) is added every few seconds.
      - Under C(-v) the lines are shown while the task runs, where the module runs on the
        controller.
    type: path
  prune:
    description:
      - Kinds of which everything is removed that the server has and the manifest does not hold.
      - Policies that every server brings stay, and so do the account that runs the module, its user
        and the groups that this is in. What something needs that stays is left, too, whether the
        manifest holds that or not, and listed in RV(kept) - a policy that is attached or is a role
        policy, a user with service accounts, a user that a group of the manifest names as a member,
        a tier that a lifecycle rule names.
      - A bucket that holds objects or versions is not removed, and fails, unless O(prune_force) is
        true. A group goes with its members taken out.
      - Does nothing where O(assume_empty_if_unreachable) takes the server for one that does not
        exist.
    type: list
    elements: str
    choices: [tiers, policies, users, groups, policy_attachments, service_accounts, buckets]
    default: []
  prune_empty:
    description: Kinds of O(prune) of which the manifest may hold nothing, so that all of them go.
      Without it that is taken for a mistake.
    type: list
    elements: str
    choices: [tiers, policies, users, groups, policy_attachments, service_accounts, buckets]
    default: []
  prune_force:
    description: Whether buckets that O(prune) removes go with all objects and versions in them, for
      good.
    type: bool
    default: false
  prune_keep:
    description: Names of objects that O(prune) never removes, for example accounts that other tasks
      manage.
    type: list
    elements: str
    default: []
    version_added: 1.1.0
  assume_empty_if_unreachable:
    description:
      - Whether, in check mode only, a server that does not answer is taken for one that does not
        exist yet, so that everything is predicted to be created. RV(observation) tells that it was
        so. A real run always fails.
      - A missing O(ca_path) counts as no answer. A certificate that is not accepted does not.
    type: bool
    default: false
extends_documentation_fragment:
  - oracle1.minio.connection
  - oracle1.minio.manifest
  - oracle1.minio.resource
"""

EXAMPLES = r"""
- name: Bring the cluster to what the manifest says
  oracle1.minio.apply:
    derive_secrets: true
    manifest:
      buckets:
        - name: oracle1-models
          access: private
          versioning: enabled
        - name: oracle1-cache
          lifecycle:
            - id: ttl
              expire_days: 7
      policies:
        - name: models-read
          policy:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action: s3:GetObject
                Resource: arn:aws:s3:::oracle1-models/*
      users:
        - name: edge
          policies: [models-read]
      service_accounts:
        - access_key: edge-device-1
          user: edge
          description: The device at the north gate
  register: applied

- name: Do the same for a manifest in a file
  oracle1.minio.apply:
    manifest_file: manifest.yml
    derive_secrets: true

- name: See which other groups would go, if this were the only one
  oracle1.minio.apply:
    prune: [groups]
    manifest:
      groups:
        - name: operators
  check_mode: true
  diff: true

- name: Show what became of each object
  ansible.builtin.debug:
    var: applied.results
"""

RETURN = r"""
counts:
  description: Objects by what became of them.
  returned: success or failure of objects
  type: dict
  contains:
    total:
      description: Objects in the manifest.
      type: int
    created:
      description: Objects that did not exist.
      type: int
    updated:
      description: Objects that were different.
      type: int
    removed:
      description: Objects that should not exist.
      type: int
    unchanged:
      description: Objects that were as they should be.
      type: int
    failed:
      description: Objects that could not be brought to the wanted state.
      type: int
results:
  description: One entry per object of the manifest, then one for each object that is pruned.
  returned: success or failure of objects
  type: list
  elements: dict
  contains:
    kind:
      description: The module that manages a single object of its kind, such as V(bucket) or
        V(policy).
      type: str
    name:
      description: Name, or access key, of the object.
      type: str
    action:
      description: V(created), V(updated), V(removed), V(unchanged) or V(failed).
      type: str
    changed:
      description: Whether the object is different from before. Can be true of a failed one.
      type: bool
    error:
      description: What was attempted and what the server said. Only of a failed object.
      type: str
    restart_needed:
      description: Whether what is stored takes effect only when the servers are restarted, or the
        object can only be written then. Only of kinds that may need it.
      type: bool
    pruned:
      description: V(true) for an object that the manifest does not hold and that O(prune) is about.
      type: bool
kept:
  description: What the manifest does not hold and O(prune) leaves all the same.
  returned: when O(prune) names a kind
  type: list
  elements: dict
  contains:
    kind:
      description: As in RV(results[].kind).
      type: str
    name:
      description: Name, or access key, of the object.
      type: str
    reason:
      description: What needs it.
      type: str
observation:
  description: How the state before was found.
  returned: success or failure of objects
  type: dict
  contains:
    buckets:
      description:
        - V(export) means that all buckets were read in one request, V(single_reads) that each was
          read by itself.
        - V(assumed_empty) means that the server did not answer, see O(assume_empty_if_unreachable).
      type: str
    identities:
      description: The same for policies, users, groups and service accounts.
      type: str
    notes:
      description: Why reading at once was tried and did not work.
      type: list
      elements: str
requests:
  description: How many requests were sent to the server.
  returned: success or failure of objects
  type: dict
  contains:
    reads:
      description: Requests that only look.
      type: int
    writes:
      description: Requests that change something. Always 0 in check mode.
      type: int
"""

from ansible_collections.oracle1.minio.plugins.module_utils._manifest.apply import run


def main() -> None:
    run()


if __name__ == "__main__":
    main()
