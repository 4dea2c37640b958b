---
security_fixes:
  - >-
    server - a site that is removed from site replication loses its access to the others. If you have ended a link with an older build, remove
    the access key ``site-replicator-0`` on each site that has no links.
  - >-
    server - another site, or an account that may link sites, can no longer make, change or remove an access key of root.
  - >-
    server - admin actions for quotas, replication targets, heals, bucket metadata and KMS keys hold only for the resources of their statement.
  - >-
    server - the export of bucket metadata has the secret keys of replication targets only for accounts that may also export the accounts.
  - >-
    server - account information no longer shows folders, tags and settings of a bucket that the account may not read.
  - >-
    server - a speed test needs the rights for the bucket that it names, and only linked sites can start the network test between sites.
  - >-
    server - a default encryption without an algorithm no longer switches automatic encryption off. It gets 400.
bugfixes:
  - >-
    server - a copy of an object with an SSE-KMS context can be read. Copy such objects again if the copy was encrypted without a context.
  - >-
    server - a speed test no longer removes other objects below ``speedtest/``, and no longer ends the node if it lasts less than a second.
  - >-
    server - an import of bucket metadata no longer undoes other changes, or leaves a bucket with object lock without versioning.
  - >-
    server - linked sites keep the latest change of a bucket's setting, and no longer bring back removed tags, encryption or quotas. Their
    heal resumes after a loss of quorum.
  - >-
    server - a site that leaves site replication keeps the replication rules that it had before.
  - >-
    server - ``DELETE /BUCKET?minio-inventory``, or another unsupported sub-resource with a value, no longer deletes an empty bucket.
  - >-
    server - an encrypted folder object needs its SSE-C key, a malformed KMS context gets 400, and a KES without its key store is shown as offline.
breaking_changes:
  - >-
    server - an Allow of admin actions whose ``Resource`` names some buckets or KMS keys no longer holds for the others.
    Write ``arn:aws:s3:::*`` if you mean all buckets, and leave ``Resource`` out for all keys.
  - >-
    server - linking a site no longer copies root's access keys. Give applications that use both sites a user of their own.
  - >-
    server - removing one of three or more sites needs all others to be up, and ends their STS tokens and console sessions. Log in again.
  - >-
    server - the console shows a bucket's quota only with ``admin:GetBucketQuota``. Add that action for users who need it.
