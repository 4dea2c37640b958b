---
# Request filters that the load balancer applies while the nodes run a release with an unpatched vulnerability. `closes` lists the advisories that a
# rule mitigates (roles/minio_cluster/files/releases.yml); unaffected releases do not get the rule. A request is blocked if it has one of the
# `headers`, or if `looks_at` matches one of the `expressions`. The networks that `minio_lb_exceptions` lists for a rule, or for its `lifted_with`
# rule, are exempt.
#
# Do not anchor an expression to the start or end of a header value, because MinIO trims more characters from it than nginx does.

- name: unsigned_upload
  closes: [CVE-2026-41145]
  refuses: Uploads with neither a signed body nor signed headers.
  looks_at: "$http_authorization:$http_x_amz_content_sha256"
  expressions: ["^(?!AWS4-HMAC-SHA256 ).*STREAMING-UNSIGNED-PAYLOAD-TRAILER"]

- name: unsigned_archive
  closes: [CVE-2026-40344]
  refuses: Snowball auto-extract uploads with an unsigned body.
  looks_at: "$http_x_amz_meta_snowball_auto_extract:$http_x_amz_content_sha256"
  expressions: ["^.+:.*STREAMING-UNSIGNED-PAYLOAD-TRAILER"]

- name: presigned_copy
  closes: [SN-2026-011]
  refuses: CopyObject through a presigned URL, which could copy any source that the signer may read.
  looks_at: "$http_authorization:$http_x_amz_copy_source"
  expressions: ["^(?!AWS).*:."]

- name: replication
  closes: [CVE-2026-34204, SN-2026-008]
  refuses: Requests with replication headers or parameters. The networks of replication peers need an exception.
  headers:
    - X-Amz-Replication-Status
    - X-Minio-Source-Mtime
    - X-Minio-Source-Etag
    - X-Minio-Source-Deletemarker
    - X-Minio-Source-Deletemarker-Delete
    - X-Minio-Source-Proxy-Request
    - X-Minio-Source-Replication-Request
    - X-Minio-Source-Replication-Check
    - X-Minio-Source-Replication-Tagging-Timestamp
    - X-Minio-Source-Replication-Retention-Timestamp
    - X-Minio-Source-Replication-Legalhold-Timestamp
    - X-Minio-Replication-Delete-Status
    - X-Minio-Replication-Deletemarker-Status
    - X-Minio-Replication-Reset-Status
    - X-Minio-Replication-Actual-Object-Size
    - X-Minio-Replication-Encrypted-Multipart
    - X-Minio-Replication-Server-Side-Encryption-Sealed-Key
    - X-Minio-Replication-Server-Side-Encryption-Seal-Algorithm
    - X-Minio-Replication-Server-Side-Encryption-Iv
    - X-Minio-Replication-Ssec-Crc
  looks_at: "?$args"
  expressions: ["(?i)[?&](x-minio-|x-amz-replication-status)"]

- name: conditions
  closes: [SN-2026-003]
  refuses: Headers and query parameters that spoof policy condition keys, such as SourceIp.
  headers:
    - SourceIp
    - UserName
    - UserId
    - PrincipalType
    - SecureTransport
    - CurrentTime
    - EpochTime
    - UserAgent
    - SignatureVersion
    - AuthType
    - SignatureAge
    - X-Amz-Signature-Age
    - Groups
    - LocationConstraint
    - Prefix
    - Delimiter
    - Max-Keys
    - VersionId
  looks_at: "?$args"
  expressions:
    - "(?i)[?&](sourceip|username|userid|principaltype|securetransport|currenttime|epochtime|useragent|referer)(=|&|$)"
    - "(?i)[?&](signatureversion|authtype|signatureage|groups(?!=true(&|$))|locationconstraint|(existing|request)objecttag[^=&]*)(=|&|$)"
    # Block the query parameters prefix, delimiter, max-keys and versionId in any other capitalization, and a repeated prefix. Legitimate clients send neither.
    - "[?&](?!(prefix|delimiter|max-keys|versionId)(=|&|$))(?i:prefix|delimiter|max-keys|versionid)(=|&|$)"
    - "[?&]prefix=.*&prefix="
    # A percent-encoded parameter name, such as %41 for A, would bypass the expressions above.
    - "(?i)[?&][^=&]*%(2d|2e|3[0-9]|4[1-9a-f]|5[0-9af]|6[1-9a-f]|7[0-9ae])"

- name: retention
  closes: [SN-2026-015]
  refuses: Changes to an object's retention period, and the header that bypasses GOVERNANCE retention.
  headers: [X-Amz-Bypass-Governance-Retention]
  looks_at: "$request_method?$args"
  expressions: ['PUT\?(.*&)?retention(=|&|$)']

- name: chosen_version
  closes: [SN-2026-016]
  refuses: Uploads that set their own version ID, and so could overwrite a locked version. A replication exception also lifts this rule.
  # Networks exempt from the rule `replication` are exempt from this rule too, because a replica must keep the version ID of its source.
  lifted_with: replication
  looks_at: "$request_method?$args"
  expressions:
    - '^PUT\?(?!(.*&)?(tagging|retention|legal-hold|acl)(=|&|$))(.*&)?versionId='
    - '^POST\?(?=(.*&)?upload(s|Id)(=|&|$))(.*&)?versionId='

- name: select
  closes: [CVE-2026-39414]
  refuses: S3 Select, which can exhaust a node's memory.
  looks_at: "$request_method?$args"
  expressions: ['^POST\?(.*&)?select(=|&|$)']

- name: delete_tags
  closes: [SN-2026-022]
  refuses: DeleteObjectTagging, which the server forwards to replicas before it checks the signature. Write an empty tag set instead.
  looks_at: "$request_method:$minio_lb_object?$args"
  expressions: ['^DELETE:1\?(.*&)?tagging(=|&|$)']

- name: tag_denials
  closes: [SN-2026-024]
  refuses: GetObjectAttributes and reads of files inside ZIP archives, which bypass tag-based Deny policies.
  headers: [X-Minio-Extract]
  looks_at: "?$args"
  expressions: ["[?&]attributes(=|&|$)"]

- name: console_share
  closes: [SN-2026-014]
  refuses: The console's share links, whose proxy fetches any URL that a node can reach (SSRF). Presigned URLs are not affected.
  looks_at: "$minio_lb_entrance:$uri"
  expressions: ["(?i)^console:/+api/+v1/+download-shared-object"]
