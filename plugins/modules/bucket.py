#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: bucket
short_description: Manage a bucket and everything that is configured on it
version_added: 1.0.0
description:
  - Creates, configures and removes one bucket. An option that is omitted is not managed, so it is
    neither read nor changed.
  - For more than a few buckets use M(oracle1.minio.apply), which handles them in one call.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  name:
    description: Name of the bucket.
    type: str
    required: true
  state:
    description: Whether the bucket exists. One that holds objects or versions is only removed with
      O(force).
    type: str
    choices: [present, absent]
    default: present
  force:
    description:
      - Whether O(state=absent) removes a bucket together with all objects and versions in it. It
        has no meaning otherwise.
      - MinIO does not do so with object lock, nor while replication rules are in force; both are
        refused.
    type: bool
    default: false
  object_lock:
    description: Whether objects can be locked. Can only be chosen when the bucket is created;
      implies versioning.
    type: bool
  versioning:
    description: Versioning of objects. A bucket that ever had it can only suspend it. V(true) means
      V(enabled).
    type: str
    choices: [enabled, suspended]
  versioning_excluded_prefixes:
    description: Up to 10 prefixes whose objects are not versioned. Needs enabled versioning.
    type: list
    elements: str
  versioning_exclude_folders:
    description: Whether keys that end in a slash are not versioned. Needs enabled versioning.
    type: bool
  quota:
    description: Most bytes that the bucket may hold, as a number or as V(10GiB) or V(10GB). V(10G)
      is V(10GB), as in C(mc). V(0) means no limit.
    type: str
  tags:
    description:
      - Tags of the bucket, up to 50. They are merged into those that are there.
      - A null value removes the tag.
    type: dict
  tags_authoritative:
    description: Whether tags that are not in O(tags) are removed.
    type: bool
    default: false
  access:
    description:
      - What everybody may do without an account.
      - V(private) allows nothing. V(public-objects) lets everybody read an object whose name they
        know, and V(public-read) list the names, too. V(public-write) lets everybody upload and
        delete, and V(public) do all of this.
      - The last three are C(download), C(upload) and C(public) of C(mc anonymous set), but no bulk
        delete gets out of the bucket (SN-2026-020).
    type: str
    choices: [private, public-objects, public-read, public-write, public]
  policy:
    description:
      - The bucket's policy as a document. An empty dictionary removes it. Give this or O(access),
        not both.
      - It is about requests without an account. M(oracle1.minio.policy) says what users may do.
    type: dict
  lifecycle:
    description:
      - Rules of the bucket's lifecycle, recognised by their O(lifecycle[].id). A rule is replaced
        as a whole.
      - Rules with other ids stay, unless O(lifecycle_authoritative).
      - Rules may also be written as C(mc ilm rule export) and AWS have them, as data or as the text
        of a JSON file.
    type: list
    elements: dict
    suboptions:
      id:
        description: Name of the rule, by which it is recognised.
        type: str
        required: true
      state:
        description: V(absent) removes the rule of this O(lifecycle[].id); its other options are
          then without meaning.
        type: str
        choices: [present, absent]
        default: present
      enabled:
        description: Whether the rule is in force.
        type: bool
        default: true
      prefix:
        description: Only objects whose key begins so.
        type: str
      tags:
        description: Only objects that have all these tags.
        type: dict
      size_greater_than:
        description: Only objects with more bytes than this.
        type: int
      size_less_than:
        description: Only objects with fewer bytes than this.
        type: int
      expire_days:
        description: Days after which an object expires.
        type: int
      expire_date:
        description: Objects expire when this day begins in UTC, such as V(2030-01-31).
        type: str
      expire_all_versions:
        description:
          - Whether the expiry takes all versions of the object. Needs O(lifecycle[].expire_days);
            an extension of MinIO.
          - A server with the integrity fault DATA-7 also deletes C(a/b) when it expires C(a). The
            default build does not.
        type: bool
      expire_delete_marker:
        description: Whether a delete marker is removed once no version is left under it.
        type: bool
      delete_marker_expire_days:
        description:
          - Days after which an object whose newest version is a delete marker is removed whole; an
            extension of MinIO.
          - MinIO does this only in a bucket where an enabled rule has another action, too.
          - The warning at O(lifecycle[].expire_all_versions) applies here as well.
        type: int
      noncurrent_expire_days:
        description: Days after which a version expires, counted from when it became noncurrent.
        type: int
      noncurrent_expire_newer_versions:
        description: How many noncurrent versions are kept in any case. Alone, every older one
          expires at once.
        type: int
      transition_days:
        description: Days after which an object moves to O(lifecycle[].transition_tier). V(0) means
          at once, and is the default.
        type: int
      transition_date:
        description: Objects move to O(lifecycle[].transition_tier) when this day begins in UTC.
        type: str
      transition_tier:
        description: Name of the remote tier, which must exist.
        type: str
      noncurrent_transition_days:
        description: Days after which a noncurrent version moves to
          O(lifecycle[].noncurrent_transition_tier).
        type: int
      noncurrent_transition_tier:
        description: Name of the remote tier for noncurrent versions, which must exist.
        type: str
      abort_incomplete_multipart_days:
        description:
          - Always refused, because MinIO ignores it. E(MINIO_API_STALE_UPLOADS_EXPIRY) of the
            server does it for the whole cluster.
        type: int
  lifecycle_authoritative:
    description: Whether rules that are not in O(lifecycle) are removed.
    type: bool
    default: false
  default_retention:
    description:
      - How long a new version is locked if its writer does not say. Needs O(object_lock). An empty
        dictionary switches this off.
    type: dict
    suboptions:
      mode:
        description: Whether those with the permission may shorten the retention (V(governance)), or
          nobody may (V(compliance)).
        type: str
        choices: [governance, compliance]
      days:
        description: Days, from 1 to 36500. Give these or O(default_retention.years).
        type: int
      years:
        description: Years, from 1 to 100.
        type: int
  encryption:
    description:
      - How a new object is encrypted if its writer does not say. An empty dictionary switches this
        off.
      - The server needs a KMS for it, for both algorithms.
    type: dict
    suboptions:
      algorithm:
        description: Whether the server chooses the key (V(sse-s3)) or O(encryption.kms_key_id) is
          the key (V(sse-kms)).
        type: str
        choices: [sse-s3, sse-kms]
      kms_key_id:
        description: Name of the key in the KMS, which must have it.
        type: str
  notification:
    description:
      - Which events are sent to which target of the server, recognised by their
        O(notification[].id). A rule is replaced as a whole.
      - C(mc event add) writes rules without an id; such a rule counts as the one here that says the
        same.
      - Rules with other ids stay, unless O(notification_authoritative).
    type: list
    elements: dict
    suboptions:
      id:
        description: Name of the rule. Empty for a rule that has none, which is then recognised by
          all that it says.
        type: str
        required: true
      state:
        description: V(absent) removes the rule of this O(notification[].id); its other options are
          then without meaning.
        type: str
        choices: [present, absent]
        default: present
      arn:
        description:
          - Name of the target, such as V(arn:minio:sqs::PRIMARY:webhook), which the server must
            have. C(mc admin info --json) lists them.
          - The region in it has no meaning, because the server puts its own there.
        type: str
      events:
        description: Events such as V(s3:ObjectCreated:*) or V(s3:ObjectRemoved:Delete).
        type: list
        elements: str
      prefix:
        description: Only objects whose key begins so.
        type: str
      suffix:
        description: Only objects whose key ends so.
        type: str
  notification_authoritative:
    description: Whether rules that are not in O(notification) are removed.
    type: bool
    default: false
  replication:
    description:
      - Rules of the bucket's replication, together with the remote targets that they go to,
        recognised by their O(replication[].id).
      - A rule is replaced as a whole, and takes its defaults from C(mc replicate add).
      - Needs enabled versioning, here and in the bucket of the target. With object lock the
        target's bucket needs it too.
      - Rules with other ids stay, unless O(replication_authoritative).
      - A target to which no rule replicates any more is removed.
    type: list
    elements: dict
    suboptions:
      id:
        description: Name of the rule. Empty for a rule that has none, which is then recognised by
          all that it says.
        type: str
        required: true
      state:
        description: V(absent) removes the rule of this O(replication[].id); its other options are
          then without meaning.
        type: str
        choices: [present, absent]
        default: present
      enabled:
        description: Whether the rule is in force.
        type: bool
        default: true
      priority:
        description: Of two rules with the same target that fit an object, the one with the higher
          number counts. No two may be equal.
        type: int
        default: 0
      prefix:
        description: Only objects whose key begins so.
        type: str
      tags:
        description: Only objects that have one of these tags. S3 would ask for all of them, as
          lifecycle rules do.
        type: dict
      delete_markers:
        description: Whether delete markers are replicated. Not possible in a rule for one tag and
          no prefix.
        type: bool
        default: true
      deletes:
        description: Whether the deletion of a version is replicated.
        type: bool
        default: true
      existing_objects:
        description: Whether objects are replicated that were there before the rule.
        type: bool
        default: true
      metadata_sync:
        description: Whether changes to the metadata of a replica are replicated back, in
          replication both ways.
        type: bool
        default: true
      storage_class:
        description: Storage class of the replicas. The target's default when omitted.
        type: str
        choices: [STANDARD, REDUCED_REDUNDANCY]
      target:
        description:
          - Where the rule replicates to. Needed, unless the rule is V(absent).
          - Rules may share a target, so what is omitted is not changed. This server has one target
            per endpoint and bucket.
        type: dict
        suboptions:
          endpoint:
            description: Address of the other server, such as V(https://backup.example.com:9000),
              whose certificate this one must trust.
            type: str
            required: true
          bucket:
            description: Name of the bucket there, which must exist. Another one makes a new target
              in the place of the old one.
            type: str
            required: true
          access_key:
            description:
              - Access key for the other server. Needed for a new target.
              - The server shows it, so another one is seen, and sent together with
                O(replication[].target.secret_key).
            type: str
          secret_key:
            description:
              - Secret key for the other server. It is never shown or compared.
              - It is sent with a new target and with another access key, and as
                O(replication[].target.update_secret) says.
            type: str
          update_secret:
            description:
              - When the secret key is sent to a target that exists. It can never be compared, so
                V(always) sends it, and reports a change, in every run.
            type: str
            choices: [on_create, always]
            default: on_create
          region:
            description: Region of the bucket there. Another one makes a new target in the place of
              the old one.
            type: str
          sync:
            description: Whether a write waits for its replication. New targets do not.
            type: bool
          bandwidth:
            description: Most bytes per second, as a number of at least 100 million or as V(200MB).
              V(0) means no limit.
            type: str
          bucket_lookup:
            description:
              - How the bucket is addressed, as V(path) or as V(dns) name. This server stores it,
                and chooses by itself.
            type: str
            choices: [auto, path, dns]
          health_check_seconds:
            description: Seconds between looks whether the other server answers. V(0) leaves it to
              the server.
            type: int
          proxy:
            description: Whether reads of objects that have not arrived here yet are passed on to
              the other server. New targets do.
            type: bool
  replication_authoritative:
    description: Whether rules that are not in O(replication) are removed.
    type: bool
    default: false
  cors:
    description:
      - CORS rules, which say from which origins browsers may use the bucket. They grant no access.
      - The first rule that matches counts. The list replaces all rules of the bucket, and V([])
        removes them. The JSON of C(aws s3api put-bucket-cors) is accepted, too.
      - A bucket without rules follows C(cors_allow_origin) of the server's subsystem C(api), which
        allows every origin by default.
      - Needs the patched server. Other servers reject the write, which check mode cannot predict.
      - Before 1.2.0 only an empty value was accepted.
    type: list
    elements: dict
    suboptions:
      id:
        description: Name of the rule.
        type: str
        version_added: 1.2.0
      allowed_origins:
        description: Origins such as V(https://app.example.com), each with at most one V(*).
        type: list
        elements: str
        required: true
        version_added: 1.2.0
      allowed_methods:
        description: Methods that these origins may use.
        type: list
        elements: str
        choices: [GET, HEAD, PUT, POST, DELETE]
        required: true
        version_added: 1.2.0
      allowed_headers:
        description: Request headers that they may send, each with at most one V(*). Uploads need
          at least V(Content-Type).
        type: list
        elements: str
        version_added: 1.2.0
      expose_headers:
        description: Response headers that scripts may read. Multipart uploads need V(ETag).
        type: list
        elements: str
        version_added: 1.2.0
      max_age_seconds:
        description: How long a browser may cache the preflight response. V(0) leaves it to the
          browser.
        type: int
        version_added: 1.2.0
extends_documentation_fragment: [oracle1.minio.connection, oracle1.minio.resource]
"""

EXAMPLES = r"""
- name: Keep documents that everyone may read
  oracle1.minio.bucket:
    name: oracle1-documents
    access: public-read
    quota: 500GiB
    tags:
      owner: ocr

- name: Keep versioned backups, the three newest noncurrent versions for at least 30 days
  oracle1.minio.bucket:
    name: oracle1-backups
    versioning: enabled
    access: private
    lifecycle:
      - id: old-versions
        noncurrent_expire_days: 30
        noncurrent_expire_newer_versions: 3
      - id: orphaned-delete-markers
        expire_delete_marker: true

- name: Let cached results expire, and have no other rule
  oracle1.minio.bucket:
    name: oracle1-cache
    lifecycle_authoritative: true
    lifecycle:
      - id: ttl
        prefix: results/
        tags:
          keep: "false"
        expire_days: 7

- name: Keep records that nobody may delete for seven years, encrypted
  oracle1.minio.bucket:
    name: oracle1-records
    object_lock: true
    default_retention:
      mode: compliance
      years: 7
    encryption:
      algorithm: sse-s3

- name: Tell a webhook of the server about new documents
  oracle1.minio.bucket:
    name: oracle1-inbox
    notification:
      - id: ocr
        arn: arn:minio:sqs::PRIMARY:webhook
        events: ["s3:ObjectCreated:*"]
        suffix: .pdf

- name: Let a web application upload from the browser
  oracle1.minio.bucket:
    name: oracle1-uploads
    cors:
      - allowed_origins: [https://app.example.com]
        allowed_methods: [GET, PUT]
        allowed_headers: ["*"]
        expose_headers: [ETag]
        max_age_seconds: 3600

- name: Replicate backups to another site, and nothing else anywhere
  oracle1.minio.bucket:
    name: oracle1-backups
    versioning: enabled
    replication_authoritative: true
    replication:
      - id: offsite
        priority: 1
        deletes: false
        target:
          endpoint: "{{ offsite_endpoint }}"
          bucket: oracle1-backups
          access_key: "{{ offsite_access_key }}"
          secret_key: "{{ offsite_secret_key }}"
          bandwidth: 200MB

- name: Remove a bucket with all that is in it
  oracle1.minio.bucket:
    name: scratch
    state: absent
    force: true
"""

RETURN = r"""
bucket:
  description: The bucket as it is after the run, managed fields only, in the form of the options.
    Empty when it does not exist.
  returned: success
  type: dict
  sample: {name: oracle1-cache, quota: 10737418240, versioning: enabled}
requests:
  description: How many requests were sent to the server.
  returned: success
  type: dict
  contains:
    reads:
      description: Requests that only look.
      type: int
    writes:
      description: Requests that change something. Always 0 in check mode.
      type: int
"""

from ansible_collections.oracle1.minio.plugins.module_utils._engine.run import run
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket.resource import BUCKET


def main() -> None:
    run(BUCKET)


if __name__ == "__main__":
    main()
