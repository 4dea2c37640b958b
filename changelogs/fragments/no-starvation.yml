---
bugfixes:
  - >-
    CreateBucket answers while clients keep asking for the missing bucket. Readers that overlap no longer keep out a write of their key,
    an account or a settings file (patch ``writers-get-a-turn``).
  - >-
    An upload that began before its bucket was created gets 503, which SDKs retry. It was stored without the bucket's versioning, default
    retention and encryption. DeleteBucket removes the bucket's unfinished uploads (DATA-170).
  - >-
    A slow download no longer delays the repair or heal of its object's missing shard (patch ``heal-beside-readers``).
  - >-
    A forced delete of a bucket or prefix, ``force`` of the module ``bucket``, and ``prune_force`` delete the data in remote tiers, too (DATA-171).
    In a cluster with a tier they take longer, and fail while that tier does. Data that earlier deletes left in a tier stays there.
