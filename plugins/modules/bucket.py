#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: bucket
short_description: Manage a bucket and its settings
version_added: 1.0.0
description:
  - Creates, configures and deletes one bucket. Omitted options are unmanaged, so they are neither
    read nor changed.
  - For more than a few buckets use M(oracle1.minio.apply), which handles them in one call.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  name:
    description: Name of the bucket.
    type: str
    required: true
  state:
    description:
      - Whether the bucket should exist. Deleting a bucket that contains objects or versions
        requires O(force).
    type: str
    choices: [present, absent]
    default: present
  force:
    description:
      - Whether O(state=absent) also deletes all objects and versions in the bucket. Ignored
        otherwise.
      - Their data in remote tiers is deleted, too. If the cluster has a tier, the versions are
        deleted page by page, which takes longer and sends their events.
      - MinIO cannot force-delete a bucket with object lock or with active replication rules. The
        task fails in both cases.
    type: bool
    default: false
  object_lock:
    description:
      - Whether to enable object lock (WORM). Can only be set when the bucket is created. Implies
        versioning.
    type: bool
  versioning:
    description:
      - Object versioning. Once enabled, versioning can be suspended but not disabled. V(true) means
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
    description:
      - Maximum size of the bucket, in bytes or with a unit such as V(10GiB) or V(10GB). V(10G)
        means V(10GB), as in C(mc). V(0) means no limit.
      - All versions count. Unfinished uploads can take up to twice that size more. A burst over
        several nodes can exceed the limit by one second of traffic.
    type: str
  tags:
    description:
      - Bucket tags, up to 50. Other tags are removed unless O(tags_authoritative) is false.
      - A null value removes the tag.
    type: dict
  tags_authoritative:
    description:
      - Whether tags that are not in O(tags) are removed.
      - Set it to V(false) if others also manage this list.
    type: bool
    default: true
  access:
    description:
      - Anonymous access to the bucket. It is shorthand for the whole O(policy), so it also
        removes a Deny.
      - V(private) allows nothing. V(public-objects) allows downloading objects by key.
        V(public-read) also allows listing. V(public-write) allows uploads and deletes. V(public)
        allows all of these.
      - The last three match C(download), C(upload) and C(public) of C(mc anonymous set), except
        that they also deny bulk deletes that traverse into other buckets (SN-2026-020).
    type: str
    choices: [private, public-objects, public-read, public-write, public]
  policy:
    description:
      - Bucket policy document. An empty dictionary removes the policy. Mutually exclusive with
        O(access).
      - An Allow grants anonymous access. Use M(oracle1.minio.policy) for the permissions of users.
      - A Deny binds everybody, also root. The module warns if the server's build applies it to
        anonymous requests only.
    type: dict
  lifecycle:
    description:
      - Lifecycle rules, identified by O(lifecycle[].id). Each rule is replaced as a whole.
      - Rules with other IDs are removed unless O(lifecycle_authoritative) is false.
      - The AWS format, as written by C(mc ilm rule export), is also accepted, as data or as JSON
        text.
    type: list
    elements: dict
    suboptions:
      id:
        description: Unique ID of the rule. The default is derived from its filter and its actions.
        type: str
      state:
        description:
          - V(absent) removes the rule with this O(lifecycle[].id) and ignores its other options.
        type: str
        choices: [present, absent]
        default: present
      enabled:
        description: Whether the rule is enabled.
        type: bool
        default: true
      prefix:
        description: Only objects whose key starts with this prefix.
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
        description:
          - Days after which an object expires. To keep objects forever, leave the rule out.
          - All options with days accept at most V(106750), because MinIO's own builds can take more
            for a day in the past.
        type: int
      expire_date:
        description: Date on which objects expire, at midnight UTC, such as V(2030-01-31).
        type: str
      expire_all_versions:
        description:
          - Whether expiry deletes all versions of the object. Requires O(lifecycle[].expire_days).
            This is a MinIO extension.
          - A server with the data integrity bug DATA-7 also deletes C(a/b) when it expires C(a).
            The default build is not affected.
        type: bool
      expire_delete_marker:
        description: Whether to remove delete markers that have no versions left.
        type: bool
      delete_marker_expire_days:
        description:
          - Days after which all versions of an object are deleted if its latest version is a delete
            marker. This is a MinIO extension.
          - MinIO applies this only if an enabled rule of the bucket also has another action.
          - The warning at O(lifecycle[].expire_all_versions) applies here as well.
        type: int
      noncurrent_expire_days:
        description: Days after which a version expires, counted from when it became noncurrent.
        type: int
      noncurrent_expire_newer_versions:
        description:
          - Number of newest noncurrent versions to keep. If set alone, all older versions expire
            immediately.
        type: int
      transition_days:
        description: Days after which an object moves to O(lifecycle[].transition_tier). V(0) means
          at once, and is the default.
        type: int
      transition_date:
        description: Date on which objects move to O(lifecycle[].transition_tier), at midnight UTC.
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
          - Always rejected, because MinIO ignores it. Set E(MINIO_API_STALE_UPLOADS_EXPIRY) on the
            servers instead, which applies to the whole cluster.
        type: int
  lifecycle_authoritative:
    description:
      - Whether rules that are not in O(lifecycle) are removed.
      - Set it to V(false) if others also manage this list.
    type: bool
    default: true
  default_retention:
    description:
      - Default retention for new object versions, used if the upload sets none. Requires
        O(object_lock). An empty dictionary removes the default.
    type: dict
    suboptions:
      mode:
        description:
          - With V(governance), users with the bypass permission can shorten the retention. With
            V(compliance), nobody can.
        type: str
        choices: [governance, compliance]
      days:
        description:
          - Retention in days, from 1 to 36500. Set either this or O(default_retention.years).
        type: int
      years:
        description: Retention in years, from 1 to 100.
        type: int
  encryption:
    description:
      - Default encryption at rest for new objects, used if the upload requests none. An empty
        dictionary removes the default.
      - Both algorithms require a KMS.
    type: dict
    suboptions:
      algorithm:
        description:
          - V(sse-s3) uses the server's default key. V(sse-kms) uses O(encryption.kms_key_id).
        type: str
        choices: [sse-s3, sse-kms]
      kms_key_id:
        description: Name of an existing key in the KMS.
        type: str
  notification:
    description:
      - Bucket notification rules, identified by O(notification[].id). Each rule sends events to a
        notification target of the server, and is replaced as a whole.
      - C(mc event add) creates rules without an ID. Such a rule is matched to the rule in this list
        that has the same content.
      - Rules with other IDs are removed unless O(notification_authoritative) is false.
    type: list
    elements: dict
    suboptions:
      id:
        description:
          - ID of the rule. Use an empty string for a rule without an ID, which is then matched by
            its content.
        type: str
        required: true
      state:
        description:
          - V(absent) removes the rule with this O(notification[].id) and ignores its other options.
        type: str
        choices: [present, absent]
        default: present
      arn:
        description:
          - ARN of a notification target that is configured on the server, such as
            V(arn:minio:sqs::PRIMARY:webhook). C(mc admin info --json) lists the ARNs.
          - The region in the ARN is ignored, because the server substitutes its own.
        type: str
      events:
        description: Events such as V(s3:ObjectCreated:*) or V(s3:ObjectRemoved:Delete).
        type: list
        elements: str
      prefix:
        description: Only objects whose key starts with this prefix.
        type: str
      suffix:
        description: Only objects whose key ends with this suffix.
        type: str
  notification_authoritative:
    description:
      - Whether rules that are not in O(notification) are removed.
      - Set it to V(false) if others also manage this list.
    type: bool
    default: true
  replication:
    description:
      - Bucket replication rules and their remote targets, identified by O(replication[].id).
      - A rule is replaced as a whole, and takes its defaults from C(mc replicate add).
      - Requires versioning on both the source and the target bucket. If the source has object lock,
        the target needs it too.
      - Rules with other IDs are removed unless O(replication_authoritative) is false.
      - The rules that site replication and C(rebuild.yml) have created stay.
      - A target that is no longer used by any rule is removed.
    type: list
    elements: dict
    suboptions:
      id:
        description:
          - ID of the rule. Use an empty string for a rule without an ID, which is then matched by
            its content.
        type: str
        required: true
      state:
        description:
          - V(absent) removes the rule with this O(replication[].id) and ignores its other options.
        type: str
        choices: [present, absent]
        default: present
      enabled:
        description: Whether the rule is enabled.
        type: bool
        default: true
      priority:
        description:
          - If several rules with the same target match an object, the highest priority wins.
            Priorities must be unique.
        type: int
        default: 0
      prefix:
        description: Only objects whose key starts with this prefix.
        type: str
      tags:
        description:
          - Only objects that have at least one of these tags. This differs from AWS S3 and from
            lifecycle rules, which require all tags.
        type: dict
      delete_markers:
        description:
          - Whether to replicate delete markers. Not supported in a rule that has exactly one tag
            and no prefix.
        type: bool
        default: true
      deletes:
        description: Whether the deletion of a version is replicated.
        type: bool
        default: true
      existing_objects:
        description: Whether to replicate objects that existed before the rule was created.
        type: bool
        default: true
      metadata_sync:
        description:
          - Whether metadata changes on a replica are replicated back, for two-way replication.
        type: bool
        default: true
      storage_class:
        description: Storage class of the replicas. The target's default when omitted.
        type: str
        choices: [STANDARD, REDUCED_REDUNDANCY]
      target:
        description:
          - The replication target. Required unless the rule is V(absent).
          - Rules may share a target, so omitted options are left unchanged. MinIO keeps one target
            per endpoint and bucket.
        type: dict
        suboptions:
          endpoint:
            description:
              - URL of the remote server, such as V(https://backup.example.com:9000). The source
                cluster must trust its certificate.
            type: str
            required: true
          bucket:
            description:
              - Name of an existing bucket on the remote server. Changing it replaces the target.
            type: str
            required: true
          access_key:
            description:
              - Access key for the remote server. Required for a new target.
              - The server returns the access key, so a change is detected. The new key is sent
                together with O(replication[].target.secret_key).
            type: str
          secret_key:
            description:
              - Secret key for the remote server. It is never shown.
              - It is sent for a new target, when the access key changes, and as set by
                O(replication[].target.update_secret).
            type: str
          update_secret:
            description:
              - When to send the secret key for an existing target. V(when_different) sends a
                changed key. V(on_create) keeps the existing key. V(always) sends it and reports a
                change on every run.
              - Comparing the key requires the permissions C(admin:ExportBucketMetadata) and
                C(admin:ExportIAM). Without them, every run sends the key.
            type: str
            choices: [on_create, when_different, always]
            default: when_different
          region:
            description: Region of the remote bucket. Changing it replaces the target.
            type: str
          sync:
            description:
              - Whether replication is synchronous. New targets are asynchronous by default.
            type: bool
          bandwidth:
            description:
              - Bandwidth limit in bytes per second, as a number or with a unit such as V(200MB).
                The minimum is 100 MB. V(0) means no limit.
            type: str
          bucket_lookup:
            description:
              - Addressing style of the remote bucket, V(path) or V(dns). MinIO stores this value
                but picks the style itself.
            type: str
            choices: [auto, path, dns]
          health_check_seconds:
            description:
              - Seconds between health checks of the remote server. V(0) uses the server's default.
            type: int
          proxy:
            description:
              - Whether this cluster serves an object that it lacks from the remote server. That
                includes objects that it has expired or deleted, so turn it on only for two sites
                that replicate to each other.
            type: bool
            default: false
  replication_authoritative:
    description:
      - Whether rules that are not in O(replication) are removed.
      - Set it to V(false) if others also manage this list.
    type: bool
    default: true
  cors:
    description:
      - CORS rules, which define the origins from which browsers may use the bucket. They grant no
        permissions.
      - The first matching rule applies. The list replaces all rules of the bucket, and V([])
        removes them. The JSON format of C(aws s3api put-bucket-cors) is also accepted.
      - A bucket without rules follows C(cors_allow_origin) of the server's subsystem C(api), which
        allows every origin by default.
      - Needs the patched server. Other servers reject the write, which check mode cannot predict.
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
        description:
          - Request headers that these origins may send, each with at most one V(*). Uploads need at
            least V(Content-Type).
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
- name: Create a publicly readable bucket with a quota
  oracle1.minio.bucket:
    name: oracle1-documents
    access: public-read
    quota: 500GiB
    tags:
      owner: ocr

- name: Expire noncurrent versions after 30 days, but keep the three newest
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

- name: Expire cached results and remove all other lifecycle rules
  oracle1.minio.bucket:
    name: oracle1-cache
    lifecycle:
      - id: ttl
        prefix: results/
        tags:
          keep: "false"
        expire_days: 7

- name: Create an encrypted WORM bucket with seven years of retention
  oracle1.minio.bucket:
    name: oracle1-records
    object_lock: true
    default_retention:
      mode: compliance
      years: 7
    encryption:
      algorithm: sse-s3

- name: Notify a webhook when a PDF is uploaded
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

- name: Replicate backups to another site and remove all other replication rules
  oracle1.minio.bucket:
    name: oracle1-backups
    versioning: enabled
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

- name: Delete a bucket and all its objects
  oracle1.minio.bucket:
    name: scratch
    state: absent
    force: true
"""

RETURN = r"""
bucket:
  description:
    - The bucket's managed fields after the run, in the same format as the options. Empty if the
      bucket does not exist.
  returned: success
  type: dict
  sample: {name: oracle1-cache, quota: 10737418240, versioning: enabled}
removed_entries:
  description: The names of the entries that the task removes, by option.
  returned: if the task removes entries
  type: dict
  sample: {lifecycle: [one-week]}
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
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket.rebuilt import (
    expiry_held_back,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket.resource import BUCKET


def main() -> None:
    run(BUCKET, around=expiry_held_back)


if __name__ == "__main__":
    main()
