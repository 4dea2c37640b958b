---
security_fixes:
  - >-
    server - a stream of events, traces, logs or metrics ends when its account, key or permission does. A listener of all buckets no longer
    hears those that a policy denies it.
  - >-
    server - parts that a completion omits are removed. They stayed on the drives until the object was deleted, outside its size and the quota.
  - >-
    server - the audit log no longer drops about half of the requests whose client has disconnected.
  - >-
    server - a name of metadata can no longer break or forge the XML of a listing with metadata. Such a name is left out there.
bugfixes:
  - >-
    server - a listener or trace keeps its events when another one leaves. The end of a listener can no longer crash a peer, or leave its queue in memory.
  - >-
    server - listings take any prefix and marker. A prefix such as ``dir/.`` got 400, and a marker outside the prefix 501.
  - >-
    server - an encrypted object with an unreadable ETag or size no longer fails its page of a listing.
  - >-
    server - ListParts shows no empty parts when the drives disagree, and names the upload's storage class. An empty upload takes a ``FULL_OBJECT`` checksum.
  - >-
    server - a notification target whose ``format`` has capitals or is blank gets its events, and Elasticsearch gets a delete again after an error.
  - >-
    server - reading a bucket's notifications no longer drops the rules of an absent target. Thousands of rules no longer take seconds to parse.
  - >-
    server - a Kafka audit target without a ``queue_dir`` sends its entries although its broker was down at the start.
breaking_changes:
  - >-
    server - ``mc watch`` and ``mc admin trace`` lose their stream when a temporary key expires or a secret changes. Make your own listeners
    connect again with current keys.
