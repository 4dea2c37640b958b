---
# The releases that the collection can install. docs/other_builds.md explains how to extend this list; users add to it with
# minio_release_extra.
# "tagged: false" marks an upstream commit that was never published as a release. Its name and version are derived from the commit time, in upstream's
# format.
catalogue:
  - component: server
    distribution: minio
    release: RELEASE.2026-02-12T20-18-48Z
    version: "2026-02-12T20:18:48Z"
    tagged: false
    note: >-
      The last commit of the archived upstream repository, 15 commits after its last tag (RELEASE.2025-10-15T17-29-55Z).
      No binary of it was ever published; anyone can build and check it.
    commit: 7aac2a2c5b7c
    build:
      module: github.com/minio/minio
      version: v0.0.0-20260212201848-7aac2a2c5b7c
      go: "1.27.5"
      # Go modules that the build upgrades, to fix the vulnerabilities known in January 2027. docs/patches.md explains how to scan for new ones.
      libraries: &libraries
        filippo.io/edwards25519: v1.2.0
        github.com/Azure/go-ntlmssp: v0.1.1
        github.com/apache/thrift: v0.25.0
        github.com/buger/jsonparser: v1.8.0
        github.com/eclipse/paho.mqtt.golang: v1.5.2
        github.com/go-jose/go-jose/v4: v4.1.9
        github.com/gobwas/ws: v1.6.1
        github.com/golang-jwt/jwt/v4: v4.5.2
        github.com/klauspost/compress: v1.21.1
        github.com/klauspost/pgzip: v1.3.1
        github.com/pkg/sftp: v1.13.13
        github.com/prometheus/prometheus: v0.317.0
        github.com/rabbitmq/amqp091-go: v1.17.0
        go.etcd.io/etcd/client/pkg/v3: v3.5.37
        go.mongodb.org/mongo-driver: v1.17.10
        go.opentelemetry.io/otel/sdk: v1.48.0
        golang.org/x/crypto: v0.62.0
        golang.org/x/net: v0.65.0
        golang.org/x/text: v0.45.0
        google.golang.org/grpc: v1.86.0
    advisories:
      - CVE-2026-40344
      - CVE-2026-41145
      - CVE-2026-34204
      - CVE-2026-39414
      - SN-2026-015
      - CVE-2026-33322
      - CVE-2026-33419
      - CVE-2026-42600
      - SN-2026-002
      - SN-2026-003
      - SN-2026-004
      - SN-2026-005
      - SN-2026-006
      - SN-2026-007
      - SN-2026-008
      - SN-2026-009
      - SN-2026-010
      - SN-2026-011
      - SN-2026-012
      - SN-2026-013
      - SN-2026-014
      - SN-2026-016
      - SN-2026-017
      - SN-2026-018
      - SN-2026-019
      - SN-2026-020
      - SN-2026-021
      - SN-2026-022
      - SN-2026-023
      - SN-2026-024
      - SN-2026-025
      - ORACLE1-2026-002
      - ORACLE1-2026-003
      - ORACLE1-2026-004
      - ORACLE1-2026-005
      - ORACLE1-2026-006
      - ORACLE1-2026-007
      - ORACLE1-2026-008
      - ORACLE1-2026-009
      - ORACLE1-2026-010
      - ORACLE1-2026-030
      - ORACLE1-2027-001
      - ORACLE1-2027-002
      - ORACLE1-2027-003
      - ORACLE1-2027-004
      - ORACLE1-2027-005
      - ORACLE1-2027-006
      - ORACLE1-2027-007
      - ORACLE1-2027-008
      - ORACLE1-2027-009
      - ORACLE1-2027-010
      - ORACLE1-2027-011
      - ORACLE1-2027-012
      - ORACLE1-2027-013
      - ORACLE1-2027-014
      - ORACLE1-2027-015
      - ORACLE1-2027-016
      - ORACLE1-2027-017
      - ORACLE1-2027-018
      - ORACLE1-2027-019
      - ORACLE1-2027-020
      - ORACLE1-2027-021
      - ORACLE1-2027-022
      - ORACLE1-2027-023
      - ORACLE1-2027-024
      - ORACLE1-2027-025
      - ORACLE1-2027-026
      - ORACLE1-2027-027
      - ORACLE1-2027-028
      - ORACLE1-2027-029
      - ORACLE1-2027-030
      - ORACLE1-2027-031
      - ORACLE1-2027-032
      - CVE-2025-68470
    fixed_faults: [DATA-33, DATA-55, DATA-57, DATA-75, DATA-77, DATA-96, DATA-221]

  - component: server
    distribution: minio
    release: RELEASE.2025-09-07T16-13-09Z
    version: "2025-09-07T16:13:09Z"
    tagged: true
    note: The last upstream release with published binaries. Older than the fix of CVE-2025-62506.
    commit: 07c3a429bfed
    build:
      module: github.com/minio/minio
      version: v0.0.0-20250907161309-07c3a429bfed
      go: "1.27.5"
      libraries: *libraries
    downloads:
      - architecture: amd64
        urls:
          - https://github.com/minio/minio/releases/download/RELEASE.2025-09-07T16-13-09Z/minio.linux-amd64.RELEASE.2025-09-07T16-13-09Z
        sha256: 7c5bd8512c6e966455b1d198209358b2d191c77a83ab377c4073281065fb855f
      - architecture: arm64
        urls:
          - https://github.com/minio/minio/releases/download/RELEASE.2025-09-07T16-13-09Z/minio.linux-arm64.RELEASE.2025-09-07T16-13-09Z
        sha256: 5c83cd2cf151717ba0243f73e1c7802ff36e272b67144bdd7f1f7d684fd6f03d
    advisories:
      - CVE-2025-62506
      - CVE-2026-40344
      - CVE-2026-41145
      - CVE-2026-34204
      - CVE-2026-39414
      - SN-2026-015
      - CVE-2026-33322
      - CVE-2026-33419
      - CVE-2026-42600
      - SN-2026-002
      - SN-2026-003
      - SN-2026-004
      - SN-2026-005
      - SN-2026-006
      - SN-2026-007
      - SN-2026-008
      - SN-2026-009
      - SN-2026-010
      - SN-2026-011
      - SN-2026-012
      - SN-2026-013
      - SN-2026-014
      - SN-2026-016
      - SN-2026-017
      - SN-2026-018
      - SN-2026-019
      - SN-2026-020
      - SN-2026-021
      - SN-2026-022
      - SN-2026-023
      - SN-2026-024
      - SN-2026-025
      - CVE-2026-34986
      - CVE-2026-39883
      - ORACLE1-2026-002
      - ORACLE1-2026-003
      - ORACLE1-2026-004
      - ORACLE1-2026-005
      - ORACLE1-2026-006
      - ORACLE1-2026-007
      - ORACLE1-2026-008
      - ORACLE1-2026-009
      - ORACLE1-2026-010
      - ORACLE1-2026-030
      - ORACLE1-2027-001
      - ORACLE1-2027-002
      - ORACLE1-2027-003
      - ORACLE1-2027-004
      - ORACLE1-2027-005
      - ORACLE1-2027-006
      - ORACLE1-2027-007
      - ORACLE1-2027-008
      - ORACLE1-2027-009
      - ORACLE1-2027-010
      - ORACLE1-2027-011
      - ORACLE1-2027-012
      - ORACLE1-2027-013
      - ORACLE1-2027-014
      - ORACLE1-2027-015
      - ORACLE1-2027-016
      - ORACLE1-2027-017
      - ORACLE1-2027-018
      - ORACLE1-2027-019
      - ORACLE1-2027-020
      - ORACLE1-2027-021
      - ORACLE1-2027-022
      - ORACLE1-2027-023
      - ORACLE1-2027-024
      - ORACLE1-2027-025
      - ORACLE1-2027-026
      - ORACLE1-2027-027
      - ORACLE1-2027-028
      - ORACLE1-2027-029
      - ORACLE1-2027-030
      - ORACLE1-2027-031
      - ORACLE1-2027-032
      - CVE-2025-68470
    fixed_faults: [DATA-33, DATA-55, DATA-57, DATA-75, DATA-77, DATA-96, DATA-221]

  - component: server
    distribution: silo
    release: RELEASE.2026-09-16T00-00-00Z
    version: "2026-09-16T00:00:00Z"
    tagged: true
    note: >-
      The maintained fork, with the same data format and environment. Its go.mod has replace directives, so it is downloaded,
      not built. It evaluates policies more strictly, and a cluster that has run it cannot simply be downgraded.
    commit: 2a4d51406b7e
    downloads:
      - architecture: amd64
        urls:
          - https://github.com/pgsty/silo/releases/download/RELEASE.2026-09-16T00-00-00Z/silo_20260916000000.0.0_linux_amd64.tar.gz
        sha256: 381e745510a8fb64323d7bb3207f95984b7f4ed826f4fcad318f97683c420c73
        member: silo
      - architecture: arm64
        urls:
          - https://github.com/pgsty/silo/releases/download/RELEASE.2026-09-16T00-00-00Z/silo_20260916000000.0.0_linux_arm64.tar.gz
        sha256: 6e697d3e1d70f2343fe829cd6820a0b840d4619f1dde546424de80e529636ed2
        member: silo
    advisories: [SN-2026-015, SN-2026-016, SN-2026-017, SN-2026-020, SN-2026-021, SN-2026-022, SN-2026-023, SN-2026-024, SN-2026-025,
                 ORACLE1-2027-001, ORACLE1-2027-002, ORACLE1-2027-003, ORACLE1-2027-004, ORACLE1-2027-005, ORACLE1-2027-006, ORACLE1-2027-007,
                 ORACLE1-2027-008, ORACLE1-2027-010, ORACLE1-2027-011, ORACLE1-2027-012, ORACLE1-2027-013, ORACLE1-2027-014, ORACLE1-2027-015,
                 ORACLE1-2027-016, ORACLE1-2027-017, ORACLE1-2027-018, ORACLE1-2027-019, ORACLE1-2027-020, ORACLE1-2027-021, ORACLE1-2027-022,
                 ORACLE1-2027-023, ORACLE1-2027-024, ORACLE1-2027-025, ORACLE1-2027-026, ORACLE1-2027-027, ORACLE1-2027-028]
    fixed_faults: [DATA-12, DATA-15, DATA-33, DATA-55, DATA-57, DATA-75, DATA-77, DATA-96, DATA-205, DATA-214, DATA-215, DATA-221]

  - component: server
    distribution: silo
    release: RELEASE.2026-11-12T00-00-00Z
    version: "2026-11-12T00:00:00Z"
    tagged: true
    note: The maintained fork. The note on its first release here also applies.
    commit: 44e848fedf8c
    downloads:
      - architecture: amd64
        urls:
          - https://github.com/pgsty/silo/releases/download/RELEASE.2026-11-12T00-00-00Z/silo_20261112000000.0.0_linux_amd64.tar.gz
        sha256: 378adce81515d31d48d8ac9b79effc62980e964c470fb06cc3ee8984786c2f4d
        member: silo
      - architecture: arm64
        urls:
          - https://github.com/pgsty/silo/releases/download/RELEASE.2026-11-12T00-00-00Z/silo_20261112000000.0.0_linux_arm64.tar.gz
        sha256: ae4b1aec3481751fb50980b8074773bcc64e2ce388eb150fa10336ad808a62f3
        member: silo
    advisories: [ORACLE1-2027-001, ORACLE1-2027-002, ORACLE1-2027-003, ORACLE1-2027-004, ORACLE1-2027-005, ORACLE1-2027-006, ORACLE1-2027-007,
                 ORACLE1-2027-008, ORACLE1-2027-010, ORACLE1-2027-011, ORACLE1-2027-012, ORACLE1-2027-013, ORACLE1-2027-014, ORACLE1-2027-015,
                 ORACLE1-2027-016, ORACLE1-2027-017, ORACLE1-2027-018, ORACLE1-2027-019, ORACLE1-2027-020, ORACLE1-2027-021, ORACLE1-2027-022,
                 ORACLE1-2027-023, ORACLE1-2027-024, ORACLE1-2027-025, ORACLE1-2027-026, ORACLE1-2027-027, ORACLE1-2027-028]
    fixed_faults: [DATA-7, DATA-12, DATA-15, DATA-33, DATA-55, DATA-57, DATA-75, DATA-77, DATA-96, DATA-204, DATA-205, DATA-214, DATA-215, DATA-221]

  - component: server
    distribution: silo
    release: RELEASE.2026-12-07T07-00-00Z
    version: "2026-12-07T07:00:00Z"
    tagged: true
    note: The maintained fork. The note on its first release here also applies.
    commit: ce33110a0f5b
    downloads:
      - architecture: amd64
        urls:
          - https://github.com/pgsty/silo/releases/download/RELEASE.2026-12-07T07-00-00Z/silo_20261207070000.0.0_linux_amd64.tar.gz
        sha256: 8667a204e198a8f5fa08d1a006dd5016ae7a44e48307c50eb4dcb56153e5e9ed
        member: silo
      - architecture: arm64
        urls:
          - https://github.com/pgsty/silo/releases/download/RELEASE.2026-12-07T07-00-00Z/silo_20261207070000.0.0_linux_arm64.tar.gz
        sha256: 106732f4e7b746cbb44ed7f28218e36b7dc25b3c80cf1062a9a66b557163b9da
        member: silo
    advisories: [ORACLE1-2027-001, ORACLE1-2027-002, ORACLE1-2027-003, ORACLE1-2027-004, ORACLE1-2027-005, ORACLE1-2027-006, ORACLE1-2027-007,
                 ORACLE1-2027-008, ORACLE1-2027-010, ORACLE1-2027-011, ORACLE1-2027-012, ORACLE1-2027-013, ORACLE1-2027-014, ORACLE1-2027-015,
                 ORACLE1-2027-016, ORACLE1-2027-018, ORACLE1-2027-019, ORACLE1-2027-020, ORACLE1-2027-021, ORACLE1-2027-022, ORACLE1-2027-023,
                 ORACLE1-2027-024, ORACLE1-2027-025, ORACLE1-2027-026, ORACLE1-2027-027, ORACLE1-2027-028]
    fixed_faults: [DATA-7, DATA-12, DATA-15, DATA-33, DATA-55, DATA-57, DATA-75, DATA-77, DATA-96, DATA-204, DATA-205, DATA-214, DATA-215, DATA-221]

  - component: server
    distribution: silo
    release: RELEASE.2026-12-16T00-00-00Z
    version: "2026-12-16T00:00:00Z"
    tagged: true
    note: The maintained fork. The note on its first release here also applies.
    commit: 863e1f307ed2
    downloads:
      - architecture: amd64
        urls:
          - https://github.com/pgsty/silo/releases/download/RELEASE.2026-12-16T00-00-00Z/silo_20261216000000.0.0_linux_amd64.tar.gz
        sha256: 48145b42e519e1e0e60335e84780b490597825ca72c9ba324dc8e90cacbf61e5
        member: silo
      - architecture: arm64
        urls:
          - https://github.com/pgsty/silo/releases/download/RELEASE.2026-12-16T00-00-00Z/silo_20261216000000.0.0_linux_arm64.tar.gz
        sha256: 6625d50fe1468ecbf73a7fa3a9d0450962ae4f354eb99e31aeacc90b9e6446fb
        member: silo
    advisories: []
    fixed_faults: [DATA-7, DATA-12, DATA-15, DATA-33, DATA-55, DATA-57, DATA-75, DATA-77, DATA-96, DATA-191, DATA-196, DATA-197, DATA-198, DATA-199,
                   DATA-201, DATA-204, DATA-205, DATA-209, DATA-210, DATA-212, DATA-214, DATA-215, DATA-216, DATA-217, DATA-221]

  - component: server
    distribution: silo
    release: RELEASE.2026-12-26T00-00-00Z
    version: "2026-12-26T00:00:00Z"
    tagged: true
    note: The maintained fork. The note on its first release here also applies.
    commit: a5b4d63c3efe
    downloads:
      - architecture: amd64
        urls:
          - https://github.com/pgsty/silo/releases/download/RELEASE.2026-12-26T00-00-00Z/silo_20261226000000.0.0_linux_amd64.tar.gz
        sha256: 0bafbd915303b74e4b2fe46980fb2bd3d4aa4e3320a6066600cdc69cc8be6cf1
        member: silo
      - architecture: arm64
        urls:
          - https://github.com/pgsty/silo/releases/download/RELEASE.2026-12-26T00-00-00Z/silo_20261226000000.0.0_linux_arm64.tar.gz
        sha256: e2f8550f963c46a87441800627b5eb79788a5813b7122e29ed96b3c8a3a82fd4
        member: silo
    advisories: []
    fixed_faults: [DATA-7, DATA-12, DATA-15, DATA-33, DATA-55, DATA-57, DATA-75, DATA-77, DATA-96, DATA-191, DATA-196, DATA-197, DATA-198, DATA-199,
                   DATA-201, DATA-204, DATA-205, DATA-206, DATA-209, DATA-210, DATA-212, DATA-214, DATA-215, DATA-216, DATA-217, DATA-221]

  - component: client
    distribution: minio
    release: RELEASE.2025-03-13T08-02-18Z
    version: "2025-03-13T08:02:18Z"
    tagged: false
    note: A commit between two upstream tags, the newest client that the module checksum database confirms.
    commit: cf909e1063a9
    build:
      module: github.com/minio/mc
      version: v0.0.0-20250313080218-cf909e1063a9
      go: "1.27.5"
      libraries: *libraries
    advisories: []

  - component: client
    distribution: minio
    release: RELEASE.2025-08-13T08-35-41Z
    version: "2025-08-13T08:35:41Z"
    tagged: true
    note: The last upstream client. The module checksum database does not know it, so it is downloaded, not built.
    commit: 7394ce0dd2a8
    downloads:
      - architecture: amd64
        urls:
          - https://github.com/minio/mc/releases/download/RELEASE.2025-08-13T08-35-41Z/mc.linux-amd64.RELEASE.2025-08-13T08-35-41Z
        sha256: 01f866e9c5f9b87c2b09116fa5d7c06695b106242d829a8bb32990c00312e891
      - architecture: arm64
        urls:
          - https://github.com/minio/mc/releases/download/RELEASE.2025-08-13T08-35-41Z/mc.linux-arm64.RELEASE.2025-08-13T08-35-41Z
        sha256: 14c8c9616cfce4636add161304353244e8de383b2e2752c0e9dad01d4c27c12c
    advisories: []

  - component: client
    distribution: silo
    release: RELEASE.2026-09-16T00-00-00Z
    version: "2026-09-16T00:00:00Z"
    tagged: true
    note: The client of the maintained fork, mcli.
    commit: e952aa78f10a
    downloads:
      - architecture: amd64
        urls:
          - https://github.com/pgsty/mc/releases/download/RELEASE.2026-09-16T00-00-00Z/mcli_20260916000000.0.0_linux_amd64.tar.gz
        sha256: 4ba2814fd5507fbe6b4d237c359750b9119d28d7217495fa5b48002fcbd397ef
        member: mcli
      - architecture: arm64
        urls:
          - https://github.com/pgsty/mc/releases/download/RELEASE.2026-09-16T00-00-00Z/mcli_20260916000000.0.0_linux_arm64.tar.gz
        sha256: b7008ca2a1bc5735b6585981c59a3640a0daa152dc789df3d1a0d0438787de82
        member: mcli
    advisories: []

  - component: client
    distribution: silo
    release: RELEASE.2026-11-12T00-00-00Z
    version: "2026-11-12T00:00:00Z"
    tagged: true
    note: The client of the maintained fork, mcli.
    downloads:
      - architecture: amd64
        urls:
          - https://github.com/pgsty/mc/releases/download/RELEASE.2026-11-12T00-00-00Z/mcli_20261112000000.0.0_linux_amd64.tar.gz
        sha256: 68875c7fdd06a76af12b74753506df65226d1bec65a405d2617d76448c229ba2
        member: mcli
      - architecture: arm64
        urls:
          - https://github.com/pgsty/mc/releases/download/RELEASE.2026-11-12T00-00-00Z/mcli_20261112000000.0.0_linux_arm64.tar.gz
        sha256: 4ea59d2f278c96b25e380289fd2ee9bc49faa342687074f031805cb7b34fbe1a
        member: mcli
    advisories: []

  - component: client
    distribution: silo
    release: RELEASE.2026-12-26T00-00-00Z
    version: "2026-12-26T00:00:00Z"
    tagged: true
    note: The client of the maintained fork, mcli.
    downloads:
      - architecture: amd64
        urls:
          - https://github.com/pgsty/mc/releases/download/RELEASE.2026-12-26T00-00-00Z/mcli_20261226000000.0.0_linux_amd64.tar.gz
        sha256: 872266c00d5d0392846d00bc3508fc57d81e16c5b6bfd97ded2168a0c845275a
        member: mcli
      - architecture: arm64
        urls:
          - https://github.com/pgsty/mc/releases/download/RELEASE.2026-12-26T00-00-00Z/mcli_20261226000000.0.0_linux_arm64.tar.gz
        sha256: 5c14ed877db07aea262128171c359c99b355bf62403ff6ea618db22253028e58
        member: mcli
    advisories: []

# Details of the security advisories that the releases above refer to. IDs that begin with SN come from the MinIO fork Silo, for vulnerabilities without a CVE.
# This collection assigns the IDs that begin with ORACLE1. A release of Silo has one if it lacks a commit that fixes it (docs/reference/fork.md).
# Silo was not checked for those without `fixed_in`.
# fixed_in: the first release known to have the fix. covered_by: this collection's mitigations, such as the nginx rules in roles/minio_lb/files/rules.yml.
# no_patch: the default build has it, too, so the report does not ask for action.
advisories:
  - id: CVE-2025-62506
    aliases: [GHSA-jjjj-jwhf-8rgr]
    severity: high
    title: Service account and STS session policies can be bypassed
    fixed_in: [minio RELEASE.2025-10-15T17-29-55Z, silo RELEASE.2025-12-03T12-00-00Z]
    covered_by: []
  - id: CVE-2026-40344
    aliases: [GHSA-9c4q-hq6p-c237]
    severity: high
    title: Write without a secret, by Snowball upload with unsigned trailer
    fixed_in: [silo 2026-04-17]
    covered_by: [the load balancer's rule unsigned_archive]
  - id: CVE-2026-41145
    aliases: [GHSA-hv4r-mvr4-25vw]
    severity: high
    title: Write without a secret, by query string and unsigned trailer
    fixed_in: [silo 2026-04-17]
    covered_by: [the load balancer's rule unsigned_upload]
  - id: CVE-2026-34204
    aliases: [GHSA-3rh2-v3gr-35p9]
    severity: high
    title: Replication headers from any writer make objects unreadable
    fixed_in: [silo 2026-04-17]
    covered_by: [the load balancer's rule replication]
  - id: CVE-2026-39414
    aliases: [GHSA-h749-fxx7-pwpg]
    severity: high
    title: S3 Select buffers a record of any size in memory
    fixed_in: [silo 2026-04-17]
    covered_by: [the load balancer's rule select]
  - id: SN-2026-015
    aliases: [GHSA-67mv-7hc9-wj88]
    severity: high
    title: "Object Lock: any credential can drop GOVERNANCE or set COMPLIANCE"
    fixed_in: [silo 2026-10-18]
    covered_by: [the load balancer's rule retention]
  - id: CVE-2026-33322
    aliases: [GHSA-5cx5-wh4m-82fh]
    severity: medium
    title: "OpenID Connect: a token's signing algorithm can be confused"
    fixed_in: [silo 2026-04-17]
    covered_by: []
  - id: CVE-2026-33419
    aliases: [GHSA-jv87-32hw-hh99]
    severity: medium
    title: LDAP STS tells which users exist, attempts are not limited
    fixed_in: [silo 2026-06-18]
    covered_by: ["the load balancer, which takes one attempt a second"]
  - id: CVE-2026-42600
    aliases: [GHSA-xh8f-g2qw-gcm7]
    severity: medium
    title: "Between nodes: reads outside the drives (needs the root key)"
    fixed_in: [silo 2026-06-18]
    covered_by: []
  - id: SN-2026-002
    aliases: []
    severity: unrated
    title: "Between nodes: more of CVE-2026-42600, and a crash by one frame"
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z or earlier]
    covered_by: []
  - id: SN-2026-003
    aliases: []
    severity: unrated
    title: Policy conditions can be met by values the request makes up
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z or earlier]
    covered_by: [the load balancer's rule conditions]
  - id: SN-2026-004
    aliases: []
    severity: unrated
    title: A grant on bucket/* also grants bucket-level writes
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z or earlier]
    covered_by: []
  - id: SN-2026-005
    aliases: []
    severity: unrated
    title: A policy whose ARN names no resource can fail to deny
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z or earlier]
    covered_by: []
  - id: SN-2026-006
    aliases: []
    severity: unrated
    title: "SSE-C: an empty object is read with any key"
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z or earlier]
    covered_by: []
  - id: SN-2026-007
    aliases: []
    severity: unrated
    title: "SSE-C: GetObjectAttributes does not check the key"
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z or earlier]
    covered_by: []
  - id: SN-2026-008
    aliases: []
    severity: unrated
    title: Replication headers are trusted from any reader or writer
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z]
    covered_by: [the load balancer's rule replication]
  - id: SN-2026-009
    aliases: []
    severity: unrated
    title: The right to enable users or groups also disables them
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z or earlier]
    covered_by: []
  - id: SN-2026-010
    aliases: []
    severity: unrated
    title: DeleteObject suffices to delete a version for good
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z or earlier]
    covered_by: []
  - id: SN-2026-011
    aliases: []
    severity: unrated
    title: A presigned PUT copies any object of its signer (x-amz-copy-source)
    fixed_in: [silo RELEASE.2026-09-16T00-00-00Z]
    covered_by: [the load balancer's rule presigned_copy]
  - id: SN-2026-012
    aliases: []
    severity: unrated
    title: The body hash of a presigned request can go unchecked
    fixed_in: [silo RELEASE.2026-09-16T00-00-00Z]
    covered_by: []
  - id: SN-2026-013
    aliases: []
    severity: unrated
    title: Delayed events can bring a revoked identity or grant back
    fixed_in: [silo RELEASE.2026-09-16T00-00-00Z]
    covered_by: []
  - id: SN-2026-014
    aliases: []
    severity: unrated
    title: The console's anonymous sharing proxy does more than read objects
    fixed_in: [silo RELEASE.2026-09-16T00-00-00Z]
    covered_by: [the load balancer's rule console_share]
  - id: SN-2026-016
    aliases: []
    severity: unrated
    title: Writes can replace locked versions
    fixed_in: [silo 2026-10-18]
    covered_by: [the load balancer's rule chosen_version]
  - id: SN-2026-017
    aliases: []
    severity: unrated
    title: Delegated administrators of identities can exceed their rights
    fixed_in: [silo 2026-10-18]
    covered_by: []
  - id: SN-2026-018
    aliases: []
    severity: unrated
    title: The client's address can be forged
    fixed_in: [silo 2026-08-04]
    covered_by: ["the load balancer, unless clients can reach the nodes"]
  - id: SN-2026-019
    aliases: []
    severity: unrated
    title: Secrets of notification targets are in errors
    fixed_in: [silo 2026-08-04]
    covered_by: []
  - id: SN-2026-020
    aliases: []
    severity: critical
    title: A bulk delete reaches other buckets, by keys such as ../other/key
    fixed_in: [silo RELEASE.2026-11-12T00-00-00Z]
    covered_by: [the guard of policies]
  - id: SN-2026-021
    aliases: []
    severity: high
    title: Editing a service account drops its policy
    fixed_in: [silo RELEASE.2026-11-12T00-00-00Z]
    covered_by: [the module service_account]
  - id: SN-2026-022
    aliases: []
    severity: critical
    title: Requests for tags reach replicas without a signature
    fixed_in: [silo RELEASE.2026-11-12T00-00-00Z]
    covered_by: [the load balancer's rule delete_tags]
  - id: SN-2026-023
    aliases: []
    severity: high
    title: Captured headers of an upload can be sent again forever
    fixed_in: [silo RELEASE.2026-11-12T00-00-00Z]
    covered_by: []
  - id: SN-2026-024
    aliases: []
    severity: high
    title: Denials by tag are bypassed by attributes and members of ZIP files
    fixed_in: [silo RELEASE.2026-11-12T00-00-00Z]
    covered_by: [the load balancer's rule tag_denials]
  - id: SN-2026-025
    aliases: []
    severity: high
    title: An import of identities enables disabled accounts again
    fixed_in: [silo RELEASE.2026-11-12T00-00-00Z]
    covered_by: [restore.yml]
  - id: CVE-2026-34986
    aliases: []
    severity: unrated
    title: In the dependency go-jose
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z or earlier]
    covered_by: []
  - id: CVE-2026-39883
    aliases: []
    severity: unrated
    title: In the dependency OpenTelemetry
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z or earlier]
    covered_by: []
  - id: ORACLE1-2026-001
    aliases: []
    severity: high
    title: The console's SSO accepts any certificate from the provider
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2026-002
    aliases: []
    severity: medium
    title: One WebSocket message to the console can exhaust a node's memory
    fixed_in: []
    covered_by: [minio_admin_networks]
  - id: ORACLE1-2026-003
    aliases: []
    severity: medium
    title: A page on the S3 port can make changes with a console session
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2026-004
    aliases: []
    severity: medium
    title: A policy with many wildcards can exhaust a node's CPU
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2026-005
    aliases: []
    severity: high
    title: A bulk delete of a//b deletes a/b, even if a policy denies that
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2026-006
    aliases: []
    severity: high
    title: A policy with NotAction is accepted and not enforced
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2026-007
    aliases: []
    severity: medium
    title: A Deny is ignored while a node starts, or if its file is unreadable
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2026-008
    aliases: []
    severity: medium
    title: Revoked STS tokens stay valid on other nodes
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2026-009
    aliases: []
    severity: medium
    title: A batch job ignores the permissions of its caller on the bucket
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2026-010
    aliases: []
    severity: medium
    title: An account disabled while a linked site is down still works there
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2026-030
    aliases: []
    severity: high
    title: A Deny in a bucket policy binds no account
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2027-001
    aliases: []
    severity: critical
    title: One S3 Select query ends a node, also on a public bucket
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-002
    aliases: []
    severity: high
    title: One request without credentials fills a node's memory
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-003
    aliases: []
    severity: critical
    title: A copy, batch job or listing's token reaches the server's own files
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-004
    aliases: []
    severity: high
    title: Another spelling of a name keeps an old secret, or replaces an account
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-005
    aliases: []
    severity: high
    title: A policy's condition sees another value than the request uses
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-006
    aliases: []
    severity: high
    title: Forms, copies, archives and batch jobs pass a policy
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-007
    aliases: []
    severity: high
    title: Unsigned headers let a presigned URL for one key delete a folder
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-008
    aliases: []
    severity: high
    title: Traces, audit entries and server information contain secrets
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-009
    aliases: []
    severity: critical
    title: An Allow of the action "*" on one bucket grants everything
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2027-010
    aliases: []
    severity: critical
    title: A Prometheus token, or a session with root's name, opens all drives
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-011
    aliases: []
    severity: critical
    title: Over HTTP/2, an account can write as any other, also as root
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-012
    aliases: []
    severity: high
    title: Slow requests without credentials take all of a node's slots
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-013
    aliases: []
    severity: high
    title: A removed site keeps its access, and a site can make keys of root
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-014
    aliases: []
    severity: high
    title: Admin rights for one bucket hold for all, and exports have secrets
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-015
    aliases: []
    severity: high
    title: A speed test deletes locked objects, and one needs no signature
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-016
    aliases: []
    severity: high
    title: A replication account can remove a COMPLIANCE or GOVERNANCE lock
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-017
    aliases: []
    severity: high
    title: A Deny on a pattern such as *-prod misses the bucket itself
    fixed_in: [silo RELEASE.2026-12-07T07-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-018
    aliases: []
    severity: high
    title: A version 2 link opens another bucket under a crafted Host
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-019
    aliases: []
    severity: medium
    title: Logins skip checks of OIDC tokens, LDAP names and certificates
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-020
    aliases: []
    severity: medium
    title: Sessions, streams and batch jobs outlive their account's access
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-021
    aliases: []
    severity: medium
    title: Restricted keys and administrators can exceed their rights
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-022
    aliases: []
    severity: medium
    title: An anonymous link serves any public object as a web page
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-023
    aliases: []
    severity: medium
    title: Copies and replication pass the rules for an object's tags
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-024
    aliases: []
    severity: medium
    title: Small archives, messages or rules can exhaust a node
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-025
    aliases: []
    severity: medium
    title: Parts that a completion omits fill the drives beyond the quota
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-026
    aliases: []
    severity: medium
    title: "Between nodes: further fields leave the drive, or exhaust memory"
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-027
    aliases: []
    severity: medium
    title: A resync, a pull or a listener for events can end a node
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-028
    aliases: []
    severity: medium
    title: A default encryption without an algorithm stores plain text
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: ORACLE1-2027-029
    aliases: []
    severity: high
    title: A rejected upload through the console can end a node, without a login
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2027-030
    aliases: []
    severity: medium
    title: An access key or a session can create access keys that outlast it
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2027-031
    aliases: []
    severity: low
    title: With LDAP, an earlier built-in user can still sign requests
    fixed_in: []
    covered_by: []
  - id: ORACLE1-2027-032
    aliases: []
    severity: low
    title: A leaked encryption key cannot be replaced
    fixed_in: []
    covered_by: []
  - id: CVE-2025-68470
    no_patch: true
    aliases: [GHSA-9jcx-v3wj-wh4m, GHSA-wrjc-x8rr-h8h6]
    severity: medium
    title: In the console's React Router, a crafted link can lead to another site
    fixed_in: []
    covered_by: []

# Bugs that make MinIO lose acknowledged data or return wrong data. This collection assigns their
# IDs (DATA-n). A bug counts as fixed only if the release lists it in `fixed_faults`, or a patch
# lists it in its `closes` header. Partial fixes do not count. The entries for the MinIO fork Silo
# follow its release notes and commits, and were not tested.
# A bug that one of our released patches introduced is in `causes` of that patch or of its entry in
# `former_builds`, and in `fixed_faults` of every release.
# `covered_by`: mitigations that make a bug rarer or shorter, but do not remove it.
integrity_faults:
  - id: DATA-1
    severity: critical
    title: A client that disconnects can destroy the object it overwrites
    fixed_in: []
    covered_by: [nginx's proxy_ignore_client_abort]
  - id: DATA-2
    severity: critical
    title: "With a node down: false 404, old versions, default settings"
    fixed_in: []
    covered_by: [the service minio-healer]
  - id: DATA-3
    severity: critical
    title: Writes that a node missed are not repaired when it returns
    fixed_in: []
    covered_by: [the service minio-healer]
  - id: DATA-4
    severity: critical
    title: "Legal holds, retention and tags set during an outage are lost"
    fixed_in: []
    covered_by: []
  - id: DATA-5
    severity: critical
    title: "A heal keeps stale inline data: wrong bytes with status 200"
    fixed_in: []
    covered_by: []
  - id: DATA-6
    severity: high
    title: A part uploaded again during an outage is mixed with the old one
    fixed_in: []
    covered_by: []
  - id: DATA-7
    severity: high
    title: Expiring all versions of key x also deletes x/y
    fixed_in: [silo 2026-11-09]
    covered_by: []
  - id: DATA-8
    severity: high
    title: "While key x exists, x/y is not listed, healed or moved"
    fixed_in: []
    covered_by: []
  - id: DATA-9
    severity: high
    title: Power loss of all hosts loses the last acknowledged writes
    fixed_in: []
    covered_by: []
  - id: DATA-10
    severity: high
    title: DELETE and CopyObject ignore If-Match and If-None-Match
    fixed_in: []
    covered_by: []
  - id: DATA-11
    severity: medium
    title: A concurrent write or slow clock leaves an older version current
    fixed_in: []
    covered_by: []
  - id: DATA-12
    severity: medium
    title: "Of two concurrent changes of a bucket's settings, one is lost"
    fixed_in: [silo RELEASE.2026-09-03T13-18-01Z]
    covered_by: []
  - id: DATA-13
    severity: medium
    title: A bucket that is deleted during an outage comes back
    fixed_in: []
    covered_by: []
  - id: DATA-14
    severity: medium
    title: "Listings show deleted keys, or fail if one drive lacks the bucket"
    fixed_in: []
    covered_by: [the service minio-healer]
  - id: DATA-15
    severity: medium
    title: Rebalance and decommission drop the tags of objects
    fixed_in: [silo RELEASE.2026-09-16T00-00-00Z]
    covered_by: []
  - id: DATA-16
    severity: high
    title: "After a partition a node serves stale settings, users and policies"
    fixed_in: []
    covered_by: []
  - id: DATA-17
    severity: high
    title: A crash during an overwrite can leave no readable version
    fixed_in: []
    covered_by: []
  - id: DATA-18
    severity: medium
    title: "For 15 s after a restart, writes skip a drive that is online"
    fixed_in: []
    covered_by: ["the load balancer, which waits for a returning node"]
  - id: DATA-19
    severity: high
    title: A failed overwrite deletes the old object instead of restoring it
    fixed_in: []
    covered_by: []
  - id: DATA-20
    severity: high
    title: No heal repairs a stale copy of a bucket's settings
    fixed_in: []
    covered_by: [the service minio-healer]
  - id: DATA-21
    severity: medium
    title: A newer copy on one drive hides the object that the majority has
    fixed_in: []
    covered_by: [the service minio-healer]
  - id: DATA-22
    severity: high
    title: With several pools, conditional writes and reads miss the object
    fixed_in: []
    covered_by: []
  - id: DATA-23
    severity: high
    title: Unsupported operations overwrite or delete the object, or the bucket
    fixed_in: []
    covered_by: []
  - id: DATA-24
    severity: medium
    title: "SHA512, MD5 and XXHASH checksums are ignored"
    fixed_in: []
    covered_by: []
  - id: DATA-25
    severity: critical
    title: "A refused bulk delete destroys tiered content, even of locked versions"
    fixed_in: []
    covered_by: []
  - id: DATA-26
    severity: high
    title: "With vendor: keycloak, the hourly purge deletes local users that own access keys"
    fixed_in: []
    covered_by: []
  - id: DATA-27
    severity: medium
    title: "With a node down, an abandoned listing can fail unrelated requests"
    fixed_in: []
    covered_by: []
  - id: DATA-28
    severity: medium
    title: "After a hot swap of a drive, no node starts while another is down"
    fixed_in: []
    covered_by: []
  - id: DATA-29
    severity: high
    title: "A client that disconnects can leave a change of users or settings half applied"
    fixed_in: []
    covered_by: [nginx's proxy_ignore_client_abort]
  - id: DATA-30
    severity: medium
    title: "An interrupted deletion leaves a user active with only some of its policies"
    fixed_in: []
    covered_by: []
  - id: DATA-31
    severity: high
    title: "A write error at the end of a shard is ignored, so a heal can omit a part"
    fixed_in: []
    covered_by: []
  - id: DATA-32
    severity: medium
    title: "A node that has missed a change of a user or group undoes it"
    fixed_in: []
    covered_by: []
  - id: DATA-33
    severity: critical
    title: A bucket that most drives lack is erased
    fixed_in: []
    covered_by: []
  - id: DATA-34
    severity: high
    title: A heal destroys newer data after hosts ran from old snapshots
    fixed_in: []
    covered_by: []
  - id: DATA-35
    severity: medium
    title: A heal spreads deleted objects and accounts from old snapshots
    fixed_in: []
    covered_by: []
  - id: DATA-36
    severity: medium
    title: A listing takes a drive whose walk failed for an empty drive
    fixed_in: []
    covered_by: []
  - id: DATA-37
    severity: critical
    title: Expiry destroys a tiered version below its delete marker
    fixed_in: []
    covered_by: []
  - id: DATA-38
    severity: critical
    title: Decommission destroys current versions whose expiry is due
    fixed_in: []
    covered_by: [the lifecycle check of decommission.yml]
  - id: DATA-39
    severity: high
    title: The end of a restore period hides the object
    fixed_in: []
    covered_by: []
  - id: DATA-40
    severity: high
    title: Expiry removes versions and delete markers that are not due
    fixed_in: []
    covered_by: []
  - id: DATA-41
    severity: critical
    title: Batch expiry and replicated deletes ignore object lock
    fixed_in: []
    covered_by: []
  - id: DATA-42
    severity: high
    title: Deleting a tiered version lets the current one below it expire
    fixed_in: []
    covered_by: []
  - id: DATA-43
    severity: high
    title: Rebalance and decommission undo deletes and overwrites
    fixed_in: []
    covered_by: []
  - id: DATA-44
    severity: critical
    title: The console deletes other objects than the chosen one
    fixed_in: []
    covered_by: []
  - id: DATA-45
    severity: high
    title: A copy of a tiered version is lost with its source
    fixed_in: []
    covered_by: []
  - id: DATA-46
    severity: high
    title: A copy of a restored object becomes unreadable
    fixed_in: []
    covered_by: []
  - id: DATA-47
    severity: high
    title: A self-copy that changes compression or SSE-C key is unreadable
    fixed_in: []
    covered_by: []
  - id: DATA-48
    severity: high
    title: RestoreObject corrupts encrypted objects and drops tags
    fixed_in: []
    covered_by: []
  - id: DATA-49
    severity: high
    title: RestoreObject undoes overwrites and holds, and reorders versions
    fixed_in: []
    covered_by: []
  - id: DATA-50
    severity: medium
    title: With several pools, RestoreObject blocks the object
    fixed_in: []
    covered_by: []
  - id: DATA-51
    severity: high
    title: Key rotation brings deleted objects back and drops tags
    fixed_in: []
    covered_by: []
  - id: DATA-52
    severity: medium
    title: Healing a tiered version deletes a shard of its copy
    fixed_in: []
    covered_by: []
  - id: DATA-53
    severity: medium
    title: On a busy host, a heal skips versions
    fixed_in: []
    covered_by: []
  - id: DATA-54
    severity: low
    title: A power loss during CompleteMultipartUpload leaves the upload at 503
    fixed_in: []
    covered_by: []
  - id: DATA-55
    severity: medium
    title: One crash or damaged file stops listings while a node is down
    fixed_in: []
    covered_by: []
  - id: DATA-56
    severity: low
    title: A key on which drives disagree cannot be deleted in an outage
    fixed_in: []
    covered_by: []
  - id: DATA-57
    severity: medium
    title: Versions cannot be deleted on full drives
    fixed_in: []
    covered_by: []
  - id: DATA-58
    severity: high
    title: One lost settings file drops versioning, or closes the cluster
    fixed_in: []
    covered_by: []
  - id: DATA-59
    severity: medium
    title: A drive with hung writes stays online and stalls all writes
    fixed_in: []
    covered_by: []
  - id: DATA-60
    severity: medium
    title: A bulk delete that an offline drive missed is never repaired
    fixed_in: []
    covered_by: []
  - id: DATA-61
    severity: high
    title: Maintenance is allowed while a running upload lacks a drive
    fixed_in: []
    covered_by: []
  - id: DATA-62
    severity: medium
    title: A POST upload replaces a locked folder marker
    fixed_in: []
    covered_by: []
  - id: DATA-63
    severity: high
    title: A node that stops during a service freeze acknowledges uploads that it never stored
    fixed_in: []
    covered_by: []
  - id: DATA-64
    severity: high
    title: A replica loses its retention and legal hold when tags change
    fixed_in: []
    covered_by: []
  - id: DATA-65
    severity: medium
    title: Replication undoes tag changes, also on the source
    fixed_in: []
    covered_by: []
  - id: DATA-66
    severity: high
    title: Some objects never reach the replica, or are unreadable there
    fixed_in: []
    covered_by: []
  - id: DATA-67
    severity: high
    title: In a replicated bucket, deleted objects come back and current ones are hidden
    fixed_in: []
    covered_by: []
  - id: DATA-68
    severity: medium
    title: Changes that a replica has missed are neither counted nor retried in time
    fixed_in: []
    covered_by: []
  - id: DATA-69
    severity: high
    title: A POST upload gets no default retention, and is replicated late or never
    fixed_in: []
    covered_by: []
  - id: DATA-70
    severity: medium
    title: Until a restart, a new audit webhook gets the entries of one node only
    fixed_in: []
    covered_by: []
  - id: DATA-71
    severity: high
    title: Linking sites removes the default retention of all buckets, and enables disabled access keys on the new site
    fixed_in: []
    covered_by: []
  - id: DATA-72
    severity: high
    title: Site replication destroys a bucket's objects and locked versions if another site has deleted its own empty copy
    fixed_in: []
    covered_by: []
  - id: DATA-73
    severity: critical
    title: A failed check of a part counts as a finished repair
    fixed_in: []
    covered_by: []
  - id: DATA-74
    severity: high
    title: A deep heal reports an unreadable shard as ok
    fixed_in: []
    covered_by: []
  - id: DATA-75
    severity: high
    title: After a rollback and a second update, the old journal hides missed writes
    fixed_in: []
    covered_by: []
  - id: DATA-76
    severity: high
    title: After hosts ran from old snapshots, versions under a newer lock are destroyed
    fixed_in: []
    covered_by: []
  - id: DATA-77
    severity: high
    title: DeleteBucket on hosts that run from old snapshots removes newer objects, also locked ones
    fixed_in: []
    covered_by: []
  - id: DATA-78
    severity: high
    title: A stop, crash or power loss loses bucket notifications despite a queue_dir
    fixed_in: []
    covered_by: []
  - id: DATA-79
    severity: medium
    title: One damaged queue file stops a node, and one receiver or event blocks the others
    fixed_in: []
    covered_by: []
  - id: DATA-80
    severity: low
    title: An object that fails its decryption gets the status 206
    fixed_in: []
    covered_by: []
  - id: DATA-81
    severity: medium
    title: S3 Select returns wrong rows for CSV with quoted line breaks
    fixed_in: []
    covered_by: []
  - id: DATA-82
    severity: medium
    title: A zip from the console lacks objects, or has the current ones in Rewind
    fixed_in: []
    covered_by: []
  - id: DATA-83
    severity: high
    title: Saving an unchanged dialog of the console removes a Deny, a token or a filter
    fixed_in: []
    covered_by: []
  - id: DATA-84
    severity: high
    title: A forced delete removes old versions without the permission for that
    fixed_in: []
    covered_by: []
  - id: DATA-85
    severity: high
    title: Listings omit objects while a decommission or rebalance moves them
    fixed_in: []
    covered_by: []
  - id: DATA-86
    severity: high
    title: Uploads fail during a decommission, or stay in the emptied pool
    fixed_in: []
    covered_by: []
  - id: DATA-87
    severity: medium
    title: A full drive misses a new bucket, and the next lost drive removes it if it is empty
    fixed_in: []
    covered_by: []
  - id: DATA-88
    severity: high
    title: A new drive is formatted, but not healed
    fixed_in: []
    covered_by: []
  - id: DATA-89
    severity: high
    title: A node that missed a change of accounts keeps deleted users and detached policies
    fixed_in: []
    covered_by: []
  - id: DATA-90
    severity: high
    title: A listing of several pages skips objects, ends early, or never ends
    fixed_in: []
    covered_by: []
  - id: DATA-91
    severity: low
    title: A Kafka target with batch_size gets a single event again and again
    fixed_in: []
    covered_by: []
  - id: DATA-92
    severity: critical
    title: A client continues the upload of a move, and replaces a version, also a locked one
    fixed_in: []
    covered_by: []
  - id: DATA-93
    severity: high
    title: Replication, a batch job or an open upload replaces a locked version
    fixed_in: []
    covered_by: []
  - id: DATA-94
    severity: high
    title: Copies and parts go to a full pool, and fail or get no parity
    fixed_in: []
    covered_by: []
  - id: DATA-95
    severity: high
    title: A metadata change beside an upload mislabels or truncates the new object
    fixed_in: []
    covered_by: []
  - id: DATA-96
    severity: high
    title: An overwrite breaks off a download, and the client resumes it with the new object
    fixed_in: []
    covered_by: []
  - id: DATA-97
    severity: medium
    title: If-Range is ignored, and a compressed response hides a read error
    fixed_in: []
    covered_by: []
  - id: DATA-98
    severity: medium
    title: Some ranges of compressed, encrypted objects cannot be read
    fixed_in: []
    covered_by: []
  - id: DATA-99
    severity: high
    title: A bucket that is created with object lock can end up without it
    fixed_in: []
    covered_by: []
  - id: DATA-100
    severity: critical
    title: CreateBucket with a force header removes a bucket's object lock and all its settings
    fixed_in: []
    covered_by: []
  - id: DATA-101
    severity: medium
    title: NotAction does not withhold the deletion of versions
    fixed_in: []
    covered_by: []
  - id: DATA-102
    severity: medium
    title: Batch jobs, forms and copies bypass default encryption, quotas or events
    fixed_in: []
    covered_by: []
  - id: DATA-110
    severity: medium
    title: A batch job that pulls serves deleted objects, or replaces a null version
    fixed_in: []
    covered_by: []
  - id: DATA-111
    severity: medium
    title: A replica serves objects that were deleted before the replication rule
    fixed_in: []
    covered_by: []
  - id: DATA-120
    severity: high
    title: A listing repeats versions after a delete, or ends after a page of one key
    fixed_in: []
    covered_by: []
  - id: DATA-121
    severity: medium
    title: An upload of /a replaces the object a
    fixed_in: []
    covered_by: []
  - id: DATA-122
    severity: high
    title: Batch jobs copy, rotate or delete other objects than their filter names
    fixed_in: []
    covered_by: []
  - id: DATA-150
    severity: medium
    title: In the console's Rewind, Share and Preview give today's version
    fixed_in: []
    covered_by: []
  - id: DATA-155
    severity: high
    title: A write that a full drive refuses is acknowledged without parity
    fixed_in: []
    covered_by: []
  - id: DATA-156
    severity: high
    title: A refused change of metadata makes an object unreadable
    fixed_in: []
    covered_by: []
  - id: DATA-157
    severity: medium
    title: A refused delete on full drives destroys the data of a listed version
    fixed_in: []
    covered_by: []
  - id: DATA-170
    severity: medium
    title: An upload that began before its bucket was created gets no version, retention or encryption
    fixed_in: []
    covered_by: []
  - id: DATA-171
    severity: low
    title: A forced delete of a bucket or prefix leaves its data in the tier
    fixed_in: []
    covered_by: []
  - id: DATA-172
    severity: medium
    title: A backup site keeps a GOVERNANCE lock that its source has changed to COMPLIANCE
    fixed_in: []
    covered_by: []
  - id: DATA-173
    severity: medium
    title: The delete of a key that only a replica has leaves no marker, so a restore brings the key back
    fixed_in: []
    covered_by: []
  - id: DATA-174
    severity: medium
    title: A restore serves a deleted key if lifecycle rules remove its marker meanwhile
    fixed_in: []
    covered_by: []
  - id: DATA-180
    severity: medium
    title: A batch job that resumes after a restart skips keys, and reports success
    fixed_in: []
    covered_by: []
  - id: DATA-181
    severity: medium
    title: An upload between a bucket's creation and its settings gets no version, retention or encryption
    fixed_in: []
    covered_by: []
  - id: DATA-190
    severity: high
    title: A lifecycle rule of 106,751 days or more expires objects at once
    fixed_in: []
    covered_by: []
  - id: DATA-191
    severity: high
    title: A retention until the year 10000 in UTC removes the lock
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: DATA-192
    severity: medium
    title: A GET by part number returns another part if the upload skipped numbers
    fixed_in: []
    covered_by: []
  - id: DATA-193
    severity: medium
    title: A key that contains the drives' suffix for folders is not listed
    fixed_in: []
    covered_by: []
  - id: DATA-194
    severity: medium
    title: Copies, archives and batch jobs drop an object's Expires, tags or lock
    fixed_in: []
    covered_by: []
  - id: DATA-195
    severity: critical
    title: An upload that ends early replaces the object with a fragment
    fixed_in: []
    covered_by: []
  - id: DATA-196
    severity: high
    title: A copy of an object with a KMS context cannot be read
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: DATA-197
    severity: high
    title: An abandoned commit or undo overwrites a later write
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: DATA-198
    severity: high
    title: A read or heal combines the shards of two writes
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: DATA-199
    severity: medium
    title: A heal's dry run removes data
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: DATA-200
    severity: high
    title: A batch push cuts compressed objects off, and reports success
    fixed_in: []
    covered_by: []
  - id: DATA-201
    severity: high
    title: A finished batch expiry runs again, and deletes newer objects
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: DATA-202
    severity: high
    title: Expiry deletes a live key while a version's delete awaits replication
    fixed_in: []
    covered_by: []
  - id: DATA-203
    severity: medium
    title: Batch expiry deletes objects of exactly the size of its limit
    fixed_in: [silo RELEASE.2027-01-01T00-00-00Z]
    covered_by: []
  - id: DATA-204
    severity: medium
    title: With a pool offline, holds go to old versions and deletes are undone
    fixed_in: [silo RELEASE.2026-10-25T00-00-00Z]
    covered_by: []
  - id: DATA-205
    severity: medium
    title: An import or a linked site brings back older bucket settings
    fixed_in: [silo RELEASE.2026-09-16T00-00-00Z]
    covered_by: []
  - id: DATA-206
    severity: medium
    title: A DELETE of an unknown sub-resource deletes an empty bucket
    fixed_in: [silo RELEASE.2026-12-26T00-00-00Z]
    covered_by: []
  - id: DATA-207
    severity: medium
    title: A replication rule with several tags sends objects that have one
    fixed_in: [silo RELEASE.2027-01-01T00-00-00Z]
    covered_by: []
  - id: DATA-208
    severity: medium
    title: Tags of folders, and some deletes, never reach the replica
    fixed_in: []
    covered_by: []
  - id: DATA-209
    severity: medium
    title: A resync miscounts, and does not resume after a restart
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: DATA-210
    severity: medium
    title: A bulk delete announces the removal of absent keys
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: DATA-211
    severity: medium
    title: Audit entries are dropped if the client leaves or Kafka was down
    fixed_in: [silo RELEASE.2027-01-01T00-00-00Z]
    covered_by: []
  - id: DATA-212
    severity: medium
    title: Removing a version's data removes keys inside its directory
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: DATA-213
    severity: high
    title: Replication replaces a newer object from before versioning
    fixed_in: []
    covered_by: []
  - id: DATA-214
    severity: medium
    title: A replica that is sent again loses a newer hold, retention or tags
    fixed_in: [silo RELEASE.2026-09-16T00-00-00Z]
    covered_by: []
  - id: DATA-215
    severity: medium
    title: A pool move gives a multipart SSE-C replica its ciphertext's size
    fixed_in: [silo RELEASE.2026-09-16T00-00-00Z]
    covered_by: []
  - id: DATA-216
    severity: medium
    title: A listing omits the keys that most drives fail to read
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: DATA-217
    severity: critical
    title: A replicated delete of a version destroys the data of its copy
    fixed_in: [silo RELEASE.2026-12-16T00-00-00Z]
    covered_by: []
  - id: DATA-218
    severity: medium
    title: Batch expiry deletes a version that has become current, or a folder
    fixed_in: []
    covered_by: []
  - id: DATA-219
    severity: medium
    title: An upload of a replaces /a, and a delete of /a removes a
    fixed_in: []
    covered_by: []
  - id: DATA-220
    severity: medium
    title: A forced delete of the folder a/ removes the object a
    fixed_in: []
    covered_by: []
  - id: DATA-221
    severity: high
    title: A Deny keeps locks, tags, deletes or objects from the replica
    fixed_in: []
    covered_by: []

# The patched builds of collection versions whose patches are no longer shipped. They cannot be installed, but a node that runs one is
# recognized. Open in such a build is what its release has, less `closes`, plus `causes`. So a newly found vulnerability counts as open.
# `make release` appends to this list, so keep it at the end of the file.
former_builds:
  - version: 1.1.0
    names: [RELEASE.2026-02-12T20-18-48Z.oracle1.d74f2a11]
    closes: [CVE-2026-33322, CVE-2026-34204, CVE-2026-39414, CVE-2026-40344, CVE-2026-41145, CVE-2026-42600, SN-2026-002, SN-2026-003,
             SN-2026-004, SN-2026-005, SN-2026-006, SN-2026-007, SN-2026-008, SN-2026-009, SN-2026-010, SN-2026-011, SN-2026-012,
             SN-2026-014, SN-2026-015, SN-2026-016, SN-2026-017, SN-2026-019, SN-2026-020, SN-2026-021, SN-2026-022, SN-2026-023,
             SN-2026-024, SN-2026-025]
    causes: [ORACLE1-2026-001]
  - version: 1.2.0
    names: [RELEASE.2026-02-12T20-18-48Z.oracle1.bacb0965]
    closes: [CVE-2026-33322, CVE-2026-34204, CVE-2026-39414, CVE-2026-40344, CVE-2026-41145, CVE-2026-42600, DATA-1, DATA-2, DATA-3, DATA-4,
             DATA-5, DATA-6, DATA-7, DATA-8, DATA-9, DATA-10, DATA-11, DATA-12, DATA-13, DATA-14, DATA-15, DATA-16, DATA-17, DATA-18,
             DATA-19, DATA-20, DATA-21, DATA-22, DATA-23, DATA-24, DATA-25, DATA-26, DATA-27, DATA-28, DATA-29, DATA-30, DATA-31, DATA-32,
             SN-2026-002, SN-2026-003, SN-2026-004, SN-2026-005, SN-2026-006, SN-2026-007, SN-2026-008, SN-2026-009, SN-2026-010,
             SN-2026-011, SN-2026-012, SN-2026-014, SN-2026-015, SN-2026-016, SN-2026-017, SN-2026-019, SN-2026-020, SN-2026-021,
             SN-2026-022, SN-2026-023, SN-2026-024, SN-2026-025]
    causes: [DATA-33, DATA-55, DATA-57, DATA-75, DATA-77, ORACLE1-2026-001]
  - version: 1.3.0
    names: [RELEASE.2026-02-12T20-18-48Z.oracle1.70d6e46b]
    closes: [CVE-2026-33322, CVE-2026-34204, CVE-2026-39414, CVE-2026-40344, CVE-2026-41145, CVE-2026-42600, DATA-1, DATA-2, DATA-3, DATA-4,
             DATA-5, DATA-6, DATA-7, DATA-8, DATA-9, DATA-10, DATA-11, DATA-12, DATA-13, DATA-14, DATA-15, DATA-16, DATA-17, DATA-18,
             DATA-19, DATA-20, DATA-21, DATA-22, DATA-23, DATA-24, DATA-25, DATA-26, DATA-27, DATA-28, DATA-29, DATA-30, DATA-31, DATA-32,
             DATA-33, DATA-34, DATA-35, DATA-36, DATA-37, DATA-38, DATA-39, DATA-40, DATA-41, DATA-42, DATA-43, DATA-44, DATA-45, DATA-46,
             DATA-47, DATA-48, DATA-49, DATA-50, DATA-51, DATA-52, DATA-53, DATA-54, DATA-55, DATA-56, DATA-57, DATA-58, DATA-59, DATA-60,
             DATA-61, DATA-62, DATA-63, DATA-64, DATA-65, DATA-66, DATA-67, DATA-68, DATA-69, DATA-70, DATA-71, DATA-72, ORACLE1-2026-001,
             ORACLE1-2026-002, ORACLE1-2026-003, ORACLE1-2026-004, ORACLE1-2026-005, SN-2026-002, SN-2026-003, SN-2026-004, SN-2026-005,
             SN-2026-006, SN-2026-007, SN-2026-008, SN-2026-009, SN-2026-010, SN-2026-011, SN-2026-012, SN-2026-014, SN-2026-015,
             SN-2026-016, SN-2026-017, SN-2026-019, SN-2026-020, SN-2026-021, SN-2026-022, SN-2026-023, SN-2026-024, SN-2026-025]
    causes: [DATA-75, DATA-77]
  - version: 1.4.0
    names: [RELEASE.2026-02-12T20-18-48Z.oracle1.67161c85, RELEASE.2026-02-12T20-18-48Z.oracle1.e3eb5deb]
    closes: [CVE-2026-33322, CVE-2026-34204, CVE-2026-39414, CVE-2026-40344, CVE-2026-41145, CVE-2026-42600, DATA-1, DATA-2, DATA-3, DATA-4,
             DATA-5, DATA-6, DATA-7, DATA-8, DATA-9, DATA-10, DATA-11, DATA-12, DATA-13, DATA-14, DATA-15, DATA-16, DATA-17, DATA-18,
             DATA-19, DATA-20, DATA-21, DATA-22, DATA-23, DATA-24, DATA-25, DATA-26, DATA-27, DATA-28, DATA-29, DATA-30, DATA-31, DATA-32,
             DATA-33, DATA-34, DATA-35, DATA-36, DATA-37, DATA-38, DATA-39, DATA-40, DATA-41, DATA-42, DATA-43, DATA-44, DATA-45, DATA-46,
             DATA-47, DATA-48, DATA-49, DATA-50, DATA-51, DATA-52, DATA-53, DATA-54, DATA-55, DATA-56, DATA-57, DATA-58, DATA-59, DATA-60,
             DATA-61, DATA-62, DATA-63, DATA-64, DATA-65, DATA-66, DATA-67, DATA-68, DATA-69, DATA-70, DATA-71, DATA-72, DATA-73, DATA-74,
             DATA-75, DATA-76, DATA-77, DATA-78, DATA-79, DATA-80, DATA-81, DATA-82, DATA-83, DATA-84, DATA-85, DATA-86, DATA-87, DATA-88,
             DATA-89, DATA-90, DATA-91, ORACLE1-2026-001, ORACLE1-2026-002, ORACLE1-2026-003, ORACLE1-2026-004, ORACLE1-2026-005,
             ORACLE1-2026-006, ORACLE1-2026-007, ORACLE1-2026-008, ORACLE1-2026-009, ORACLE1-2026-010, SN-2026-002, SN-2026-003,
             SN-2026-004, SN-2026-005, SN-2026-006, SN-2026-007, SN-2026-008, SN-2026-009, SN-2026-010, SN-2026-011, SN-2026-012,
             SN-2026-014, SN-2026-015, SN-2026-016, SN-2026-017, SN-2026-019, SN-2026-020, SN-2026-021, SN-2026-022, SN-2026-023,
             SN-2026-024, SN-2026-025]
    causes: [DATA-96]
