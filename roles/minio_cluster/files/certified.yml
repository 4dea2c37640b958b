---
# The results of the certification tests, by MinIO release. Written by `make certify`.
RELEASE.2026-02-12T20-18-48Z:
  date: '2026-12-22'
  build: a development build without the data integrity patches
  machine: x86_64
  modules: 1066 tests passed, 0 failed
  upgrade: 0 of 11408 requests failed, 0 objects lost
  kill: 0 of 1964 requests failed, 0 objects lost
  'off': 0 of 3303 requests failed, 0 objects lost
