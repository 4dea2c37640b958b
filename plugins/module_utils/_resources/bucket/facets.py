# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and write bucket sub-resources ("facets"), such as versioning, tags and lifecycle."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Callable

from ..._api.client import Client, as_json
from ..._api.errors import Rejected
from ..._engine import canonical
from ..._engine.source import Source
from . import cors, lifecycle, notification, protection
from .rules import elements, quoted, tag


@dataclass(frozen=True)
class Facet:
    """One S3 bucket sub-resource, such as ?tagging or ?lifecycle, and how to read and write it.

    query: its S3 query parameter.
    file: its file name in the export-bucket-metadata archive.
    absent: the error code that MinIO returns if the sub-resource is not set.
    empty: the document that MinIO returns if the sub-resource is not set and has no such error.
    decode, encode: convert between document and option. `encode` also gets the current document.
    They are None if the sub-resource spans several options or requests and has its own functions.
    """

    name: str
    query: str
    file: str
    absent: str = ""
    empty: bytes | None = None
    decode: Callable[[bytes | None], Any] | None = None
    encode: Callable[[Any, bytes | None], bytes] | None = None
    # Whether the sub-resource supports DELETE. If not, it is cleared by writing an empty document.
    removable: bool = True
    # Error message to show if MinIO returns 501 Not Implemented. Set only for sub-resources that
    # some MinIO releases lack, such as CORS.
    unsupported: str = ""

    def read(self, source: Source, bucket: str) -> bytes | None:
        """Return this sub-resource's XML or JSON for the bucket, or None if it is not set."""
        try:
            answer = source.s3("GET", bucket, {self.query: ""}, attempt=f"read the {self.name}")
        except Rejected as error:
            if self.absent and error.code == self.absent:
                return None
            if self.unsupported and error.status == 501:
                return None
            raise
        return answer.body

    def write(self, client: Client, bucket: str, value: Any, there: bytes | None) -> None:
        """Set this sub-resource, such as the tags, on the bucket. An empty value clears it.

        there: the current document on the server.
        """
        query = {self.query: ""}
        try:
            if self.encode is not None and (value or not self.removable):
                document = self.encode(value, there)
                client.s3("PUT", bucket, query, document, attempt=f"set the {self.name}")
            else:
                client.s3("DELETE", bucket, query, attempt=f"remove the {self.name}")
        except Rejected as error:
            if self.unsupported and error.status == 501:
                error.reason = self.unsupported
            raise


def _decode_tags(document: bytes | None) -> dict[str, str]:
    found = elements(document).iter("Tag") if document else ()
    return dict(sorted((tag.findtext("Key") or "", tag.findtext("Value") or "") for tag in found))


def _encode_tags(tags: Mapping[str, str], there: bytes | None) -> bytes:
    items = "".join(
        f"<Tag><Key>{quoted(key)}</Key><Value>{quoted(value)}</Value></Tag>"
        for key, value in tags.items()
    )
    return f"<Tagging><TagSet>{items}</TagSet></Tagging>".encode()


def _decode_policy(document: bytes | None) -> dict[str, Any]:
    return canonical.policy(json.loads(document or b"{}"), principals=True)


def _encode_policy(policy: Mapping[str, Any], there: bytes | None) -> bytes:
    return as_json(policy)


# All bucket sub-resources, in the order in which they are written.
FACETS = {
    facet.name: facet
    for facet in (
        Facet(
            "versioning",
            "versioning",
            "versioning.xml",
            empty=b"<VersioningConfiguration/>",
        ),
        Facet(
            "tags",
            "tagging",
            "tagging.xml",
            absent="NoSuchTagSet",
            decode=_decode_tags,
            encode=_encode_tags,
        ),
        Facet(
            "policy",
            "policy",
            "policy.json",
            absent="NoSuchBucketPolicy",
            decode=_decode_policy,
            encode=_encode_policy,
        ),
        Facet(
            "lifecycle",
            "lifecycle",
            "lifecycle.xml",
            absent="NoSuchLifecycleConfiguration",
            decode=lifecycle.decode,
            encode=lifecycle.encode,
        ),
        # The object-lock sub-resource. Only its default retention can be changed: whether object
        # lock is enabled is fixed when the bucket is created.
        Facet(
            "default_retention",
            "object-lock",
            "object-lock.xml",
            absent="ObjectLockConfigurationNotFoundError",
            encode=protection.encode_lock,
            removable=False,
        ),
        Facet(
            "encryption",
            "encryption",
            "bucket-encryption.xml",
            absent="ServerSideEncryptionConfigurationNotFoundError",
            decode=protection.decode_encryption,
            encode=protection.encode_encryption,
        ),
        Facet(
            "notification",
            "notification",
            "notification.xml",
            empty=b"<NotificationConfiguration/>",
            decode=notification.decode,
            encode=notification.encode,
            removable=False,
        ),
        Facet(
            "cors",
            "cors",
            "cors.xml",
            absent="NoSuchCORSConfiguration",
            decode=cors.decode,
            encode=cors.encode,
            unsupported=cors.UNSUPPORTED,
        ),
        Facet(
            "replication",
            "replication",
            "replication.xml",
            absent="ReplicationConfigurationNotFoundError",
        ),
    )
}

# The options that CreateBucket carries, with their elements. The tags are among them because the
# policy's Deny could refuse them afterwards.
_FIRST = {
    "policy": "Policy",
    "default_retention": "ObjectLock",
    "encryption": "Encryption",
    "tags": "Tagging",
}


# -- versioning, quota and other bucket operations that need their own functions -------------------


def decode_versioning(document: bytes) -> dict[str, Any]:
    root = elements(document)
    prefixes = [element.findtext("Prefix") or "" for element in root.findall("ExcludedPrefixes")]
    return {
        "versioning": (root.findtext("Status") or "unversioned").lower(),
        "versioning_excluded_prefixes": sorted(prefixes),
        "versioning_exclude_folders": root.findtext("ExcludeFolders") == "true",
    }


def write_versioning(client: Client, name: str, values: Mapping[str, Any]) -> None:
    status = values.get("versioning", "unversioned")
    pieces = [f"<Status>{status.capitalize()}</Status>"]
    if status == "enabled":
        pieces += [
            f"<ExcludedPrefixes><Prefix>{quoted(prefix)}</Prefix></ExcludedPrefixes>"
            for prefix in values.get("versioning_excluded_prefixes") or []
        ]
        if values.get("versioning_exclude_folders"):
            pieces.append("<ExcludeFolders>true</ExcludeFolders>")
    body = f"<VersioningConfiguration>{''.join(pieces)}</VersioningConfiguration>".encode()
    client.s3("PUT", name, {"versioning": ""}, body, attempt="set the versioning")


def read_quota(source: Source, name: str) -> dict[str, Any]:
    """Return the bucket's quota in the admin API's format."""
    query = {"bucket": name}
    return source.admin("GET", "get-bucket-quota", query, attempt="read the quota").json() or {}


def write_quota(client: Client, name: str, size: int, there: Mapping[str, Any]) -> None:
    # Send the limit as both "size" and "quota": MinIO enforces "size", but its metrics read
    # "quota".
    body = {
        "rate": there.get("rate", 0),
        "requests": there.get("requests", 0),
        "quota": size,
        "size": size,
    }
    if size:
        body["quotatype"] = "hard"
    client.admin("PUT", "set-bucket-quota", {"bucket": name}, body, attempt="set the quota")


def read_lock(source: Source, name: str) -> tuple[bool, dict[str, Any]]:
    """Return whether object lock is enabled, and the default retention."""
    return protection.decode_lock(FACETS["default_retention"].read(source, name))


def is_empty(source: Source, name: str) -> bool:
    """Whether the bucket has no objects, object versions or delete markers."""
    query = {"versions": "", "max-keys": "1"}
    root = elements(source.s3("GET", name, query, attempt="check whether it is empty").body)
    return root.find("Version") is None and root.find("DeleteMarker") is None


def create(client: Client, name: str, values: Mapping[str, Any]) -> list[str]:
    """Create a bucket with the settings that no upload may miss.

    Returns the options that it has now. Other builds of the server ignore these settings.
    """
    carried = {
        option: tag(element, encode(values[option], None).decode())
        for option, element in _FIRST.items()
        if values.get(option) and (encode := FACETS[option].encode)
    }
    if values.get("versioning") == "enabled":
        carried["versioning"] = tag("Versioning", "true")
    body = "".join(carried.values())
    if body:
        for outer in ("Oracle1Settings", "CreateBucketConfiguration"):
            body = f"<{outer}>{body}</{outer}>"
    headers = {"x-amz-bucket-object-lock-enabled": "true"} if values.get("object_lock") else {}
    answer = client.s3("PUT", name, body=body.encode(), headers=headers, attempt="create it")
    return list(carried) if "x-oracle1-settings" in answer.headers else []
