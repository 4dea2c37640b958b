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
  - Converges all objects in the manifest to the desired state in one call, concurrently and in
    dependency order.
  - Objects that are not in the manifest are left unchanged, unless O(prune) lists their kind. If an
    object fails, the others are still applied. The task then fails and lists the failed objects.
  - A list that is given, such as a user's policies or a bucket's lifecycle rules, is the whole
    list. An option that is left out changes nothing.
  - In the manifest, C({\{), C({\%) and C({\#) stand for the literal text C({{), C({%) and C({#),
    except in secrets.
  - A manifest has at most 60,000 objects.
  - If a run is interrupted, the next run completes it.
  - A server that uses LDAP has no built-in users. On such a server, the manifest's users are
    created as access keys of the calling account, with the same names, secret keys and permissions.
    The module does not enable LDAP if an existing account would lose permissions.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  manifest_file:
    description:
      - YAML file on the controller that contains the manifest. It may be encrypted with
        C(ansible-vault). The search path is the same as for C(src) of M(ansible.builtin.copy).
      - Faster than O(manifest) for large manifests, because Ansible processes every value of a
        variable several times.
      - The limits are 20 MiB and 2,000,000 values after YAML aliases are expanded. At most
        1,000,000 values may come from aliases.
      - The file is not templated. Put values that need templating, such as a secret from a
        variable, in O(manifest). The two are merged. An object may appear in both if its options do
        not conflict.
      - A value can have the tag C(!vault), or C(!unsafe) if it contains C({{). An empty file is
        rejected.
    type: path
  derive_secrets:
    description:
      - Whether to derive missing secret keys of users and service accounts from the variable
        C(minio_master_secret). The key is the value that P(oracle1.minio.secret#lookup) returns for
        C(user:NAME) or C(service_account:NAME), so every controller can compute it and none stores
        it.
      - An existing account is rotated to the derived key if it has another one, and either
        C(minio_secret_generations) sets a higher key version for the account or
        C(minio_secret_update) is true. So is an account whose key came from another master secret,
        such as one of C(minio_previous_master_secrets).
      - A derived key that was replaced, or whose account was removed, is not set again. The account
        fails, and the error names the key version to write. The cluster remembers these keys in
        policies named C(oracle1-state-retired-*), if the calling account may manage policies and
        has C(admin:ExportIAM).
    type: bool
    default: false
  derived:
    description: Internal. The action plugin passes the fingerprints of the derived keys here.
    type: json
    version_added: 2.0.0
  backup_site:
    description: Internal. The value of C(minio_backup_site). It gives buckets their rule.
    type: dict
    version_added: 3.0.0
    suboptions:
      endpoint:
        description: Its URL.
        type: str
      access_key:
        description: The account that replicates.
        type: str
        default: replicator
      secret_key:
        description: That account's secret key.
        type: str
      ca:
        description: Its CA certificate.
        type: str
      exclude:
        description: Buckets that get no copy.
        type: list
        elements: str
        default: []
  review:
    description: Internal. The role minio_configure passes what RV(leftovers) needs here.
    type: dict
    version_added: 3.0.0
    suboptions:
      answer:
        description: The value of C(minio_configure_review).
        type: str
        default: ""
      alias:
        description: The cluster's name in the commands for C(mc).
        type: str
        required: true
      root_password:
        description: The password that root has in the inventory.
        type: str
        required: true
      encryption:
        description: Identifies the encryption key, if the cluster has previous ones.
        type: str
        default: ""
      own:
        description: The secret key of each account of the other roles, by name.
        type: dict
        required: true
  secrets_dir:
    description:
      - Directory on the controller with secrets from release 0.1.0, one file per account. They take
        precedence over derived secrets. Implies O(derive_secrets=true).
    type: path
  concurrency:
    description: Number of objects to read or write in parallel, from 1 to 16.
    type: int
    default: 8
  observe:
    description:
      - How to read the current state. V(bulk) reads all buckets in one request, and all policies,
        users, groups and service accounts in another. It requires the permissions
        C(admin:ExportBucketMetadata) and C(admin:ExportIAM). V(single) reads each object in the
        manifest separately. V(auto) picks the cheaper method.
      - If the bulk export fails or is not permitted, each object is read separately and
        RV(observation) gives the reason. Secret keys in the export are only compared.
    type: str
    choices: [auto, bulk, single]
    default: auto
  progress_path:
    description:
      - File to which a progress line such as C(300 of 1000 objects written) is appended every few
        seconds.
      - If the module runs on the controller, C(-v) displays these lines while the task runs.
    type: path
  prune:
    description:
      - Object kinds to prune. Objects of these kinds that exist on the server but not in the
        manifest are deleted.
      - A user is deleted with its access keys. Built-in policies are never pruned.
      - The task fails, also in check mode, if it must keep an object. RV(kept) lists these objects,
        and the others are still pruned. It keeps the calling account, its parent user, that user's
        groups, and what a remaining object depends on. These are attached policies, role policies,
        the users of service accounts and the members of groups in the manifest, and tiers used by a
        lifecycle rule. Add such an object to the manifest or to O(prune_keep).
      - Pruning a bucket that contains objects or versions fails unless O(prune_force) is true. A
        group is emptied and then deleted.
      - Has no effect when O(assume_empty_if_unreachable) treats the server as not yet installed.
    type: list
    elements: str
    choices: [tiers, policies, users, groups, policy_attachments, service_accounts, buckets]
    default: []
  prune_empty:
    description:
      - Kinds in O(prune) that may have no entries in the manifest, so that all their objects are
        deleted. For other kinds, an empty list is treated as a mistake.
    type: list
    elements: str
    choices: [tiers, policies, users, groups, policy_attachments, service_accounts, buckets]
    default: []
  prune_force:
    description:
      - Whether O(prune) also deletes non-empty buckets. All their objects and versions are lost
        permanently.
    type: bool
    default: false
  unlisted:
    description:
      - Whether to return the access that the manifest does not grant, in RV(unlisted). Names in
        O(prune_keep) count as granted.
      - With V(drift), P(oracle1.minio.drift#callback) also counts it as drift.
    type: str
    choices: [ignore, report, drift]
    default: ignore
    version_added: 1.4.0
  prune_keep:
    description: Names of objects that O(prune) never removes, for example accounts that other tasks
      manage. A name that ends with C(*) stands for all names that begin with it.
    type: list
    elements: str
    default: []
    version_added: 1.1.0
  assume_empty_if_unreachable:
    description:
      - Whether check mode treats an unreachable server as not yet installed, and reports every
        object as created. RV(observation) shows when this happened. Outside check mode, an
        unreachable server always fails the task.
      - A missing O(ca_path) file counts as unreachable. A failed certificate verification does not.
    type: bool
    default: false
extends_documentation_fragment:
  - oracle1.minio.connection
  - oracle1.minio.manifest
  - oracle1.minio.resource
"""

EXAMPLES = r"""
- name: Apply a manifest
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

- name: Apply a manifest from a file
  oracle1.minio.apply:
    manifest_file: manifest.yml
    derive_secrets: true

- name: Preview which groups would be pruned
  oracle1.minio.apply:
    prune: [groups]
    manifest:
      groups:
        - name: operators
  check_mode: true
  diff: true

- name: Show the result for each object
  ansible.builtin.debug:
    var: applied.results
"""

RETURN = r"""
counts:
  description: Number of objects per outcome.
  returned: success or failure of objects
  type: dict
  contains:
    total:
      description: Objects in the manifest.
      type: int
    created:
      description: Objects that were created.
      type: int
    updated:
      description: Objects that were updated.
      type: int
    removed:
      description: Objects that were deleted.
      type: int
    unchanged:
      description: Objects that were already in the desired state.
      type: int
    failed:
      description: Objects that could not be applied.
      type: int
results:
  description: One entry per object of the manifest, then one for each other object that is removed.
  returned: success or failure of objects
  type: list
  elements: dict
  contains:
    kind:
      description: Object kind, named after its module, such as V(bucket) or V(policy).
      type: str
    name:
      description: Name, or access key, of the object.
      type: str
    action:
      description: V(created), V(updated), V(removed), V(unchanged) or V(failed).
      type: str
    changed:
      description: Whether the object was changed. Can be true for a failed object.
      type: bool
    error:
      description: The failed operation and the server's error. Only for failed objects.
      type: str
    restart_needed:
      description:
        - Whether the servers must restart before the stored setting takes effect, or before the
          object can be written. Only for kinds that can require a restart.
      type: bool
    removed_entries:
      description: The names of the entries that leave the object's lists, by option. Only if there
        are any.
      type: dict
      version_added: 2.0.0
    rotated:
      description: V(true) if the secret key of a user or service account is replaced.
      type: bool
      version_added: 2.0.0
    locked:
      description: V(true) if the new secret key is a random one, because the review after a new
        master secret is still open.
      type: bool
      version_added: 3.0.0
    removed_access_keys:
      description: The access keys that are removed with a user's old secret key.
      type: list
      elements: str
      version_added: 2.0.0
    revoked_tokens:
      description: The access keys of the temporary credentials that are revoked with it.
      type: list
      elements: str
      version_added: 2.0.0
    pruned:
      description: V(true) if the object is not in the manifest and was selected by O(prune).
      type: bool
plan:
  description:
    - The changes as sentences. Each has a C(text), and a C(type) of V(Deletion), V(Lost rights),
      V(Public access), V(New administrator), V(Grant) or V(Change), in this order.
    - The diff shows a generated policy as C(buckets), and with C(-v) as its document.
  returned: success or failure of objects
  type: list
  elements: dict
  version_added: 3.0.0
leftovers:
  description: The access that an account whose secret key has ended can have granted, and that the
    manifest does not list. Each entry has C(kind), C(name), C(access) and the C(commands) that
    remove it.
  returned: when the role minio_configure fails for them
  type: list
  elements: dict
  version_added: 3.0.0
generations:
  description: For each account whose derived key was refused, the key version to write into
    C(minio_secret_generations).
  returned: when a derived key was replaced or removed earlier
  type: dict
  version_added: 2.0.0
kept:
  description: Objects that are not in the manifest but that O(prune) must keep. They fail the task.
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
      description: Why the object is still needed.
      type: str
kept_users:
  description: The users that O(prune_keep) names, and that existed before the task.
  returned: when O(prune_keep) is given and RV(observation.identities=export)
  type: list
  elements: str
  version_added: 2.0.0
unlisted:
  description: Accounts, groups, keys, attached policies and anonymous access that the manifest
    does not grant, and that this task leaves.
  returned: unless O(unlisted=ignore)
  type: list
  elements: dict
  version_added: 1.4.0
  contains:
    kind:
      description: As in RV(results[].kind).
      type: str
    name:
      description: Name of the object, or V(*) if the account may not list this kind.
      type: str
    access:
      description: What the manifest lacks.
      type: str
    drift:
      description: Whether O(unlisted=drift).
      type: bool
observation:
  description: How the current state was read.
  returned: success or failure of objects
  type: dict
  contains:
    buckets:
      description:
        - V(export) means that all buckets were read in one request. V(single_reads) means that each
          bucket was read separately.
        - V(assumed_empty) means that the server was unreachable, see
          O(assume_empty_if_unreachable).
      type: str
    identities:
      description:
        - How policies, users, groups and service accounts were read, with the same values as
          RV(observation.buckets).
      type: str
    notes:
      description: Reasons why a bulk export failed.
      type: list
      elements: str
requests:
  description: Number of requests sent to the server.
  returned: success or failure of objects
  type: dict
  contains:
    reads:
      description: Number of read requests.
      type: int
    writes:
      description: Number of write requests. Always 0 in check mode.
      type: int
"""

from ansible_collections.oracle1.minio.plugins.module_utils._manifest.apply import run


def main() -> None:
    run()


if __name__ == "__main__":
    main()
