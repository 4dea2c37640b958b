---
security_fixes:
  - >-
    server - an account that may replicate can no longer remove a COMPLIANCE retention or a legal hold by copying a version onto itself.
  - >-
    server - a form without its end no longer escapes its ``content-length-range``, and a second ``Conditions`` in its policy is rejected.
  - >-
    server - anonymous reads no longer choose their response headers, with which a link showed any public object as a web page.
  - >-
    server - slow bodies without a signature take at most half of a node's request slots, and a request's header has a deadline. A rejected form
    policy no longer stays in memory (patches ``slow-requests``, ``post-policy-conditions``).
  - >-
    server - DeleteObjects takes no replication state from its body, and the 412 of a write does not show the object's ETag and time.
bugfixes:
  - >-
    server - an upload whose chunks, trailer or form end early gets 400. With compression or a form, the fragment replaced the object (patch
    ``incomplete-bodies``).
  - >-
    server - a copy with the header of replication no longer stores the ciphertext of an SSE-C object as its content.
  - >-
    server - conditions match lists of ETags, and ``If-None-Match`` also weak ones. 412 comes before 304, and the ETag of a copy's source overrules its date.
  - >-
    server - DeleteObjects keeps a key whose condition is empty. For an absent key it sends the event ``NoOP``, so a mirror removes nothing.
  - >-
    server - CreateBucket with object lock gets ``InvalidBucketState`` for an existing bucket without it. A bucket with a default retention versions every
    key, also after an import.
  - >-
    server - the AWS SDK for Java can upload in signed chunks with a checksum in a header.
  - >-
    server - the result of a copy has its checksum, also after a change of the SSE-C key, and so has part 1 of a plain upload. Ranges of a large
    compressed copy use an index.
  - >-
    server - an encrypted form upload returns the ETag that reads give, and the audit entry of a form names its signer. GetObjectAttributes gives the size 0.
breaking_changes:
  - >-
    server - replication shortens or bypasses a GOVERNANCE retention at its target only with ``s3:BypassGovernanceRetention``, which ``s3:*`` includes.
    If the policy of a replication account lists its actions, add this one, or the replica keeps such versions until their retention ends.
  - >-
    server - ``response-content-disposition`` and the other ``response-*`` parameters are ignored without a signature. Store these headers with the
    object, or use a presigned URL.
