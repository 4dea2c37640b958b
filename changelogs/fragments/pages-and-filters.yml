---
bugfixes:
  - >-
    A listing of versions began a key again if the last version of a page was deleted. A script that keeps the newest versions then deleted
    all of them. A listing with ``max-keys=1`` ended early if its prefix was a key (DATA-120).
  - >-
    A batch job that pulls copied the objects that did not match ``tags`` or ``metadata``. A key rotation swapped ``createdAfter`` and
    ``createdBefore``, and ignored ``kmskey``. An expiry compared ``size`` after compression and encryption. Check the results of earlier
    jobs with these filters (DATA-122).
