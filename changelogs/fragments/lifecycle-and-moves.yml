---
bugfixes:
  - server - lifecycle expiry keeps the tier's copy of a version below its delete marker (DATA-37), and the end of a restore period
    no longer hides the object (DATA-39). Each expiry is evaluated again under the key's lock, on all pools (DATA-40).
  - server - decommission, rebalance and the heal of a new drive include versions whose expiry is due (DATA-38). A move no longer
    undoes deletes and overwrites, or changes the ETag of an encrypted multipart object (DATA-43).
  - server - batch expiry respects retention and legal hold, and replicated deletes respect COMPLIANCE retention (DATA-41).
  - server - after a tiered version is deleted, the version below it is listed, and does not expire as noncurrent (DATA-42).
  - decommission.yml - fails on releases with DATA-38 if a lifecycle rule expires current versions in a versioned bucket.
