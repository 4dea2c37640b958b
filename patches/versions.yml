---
# The released versions of the collection, oldest first. Written by `make release`.
# build, sha256: the name of the version's server, and its checksum for amd64 if the pinned Go built it.
# content: a hash of the files in the archive. commit: for a version without a Git tag.
0.1.0:
  commit: 5cc2ea1
1.0.0:
  commit: 7be67a1
1.1.0:
  commit: 1d08348
  build: RELEASE.2026-02-12T20-18-48Z.oracle1.d74f2a11
  sha256: 444e2c79e345f6567d3b54aa62f9ad01189baf4d1c8495c95ff771b856a534c8
1.2.0:
  commit: c434987d
  build: RELEASE.2026-02-12T20-18-48Z.oracle1.bacb0965
  sha256: 129163ffb27954feee2fa25b4ac69c93739b063e6b09277b22f8be1042f9777d
1.3.0:
  commit: 293b90a9
  build: RELEASE.2026-02-12T20-18-48Z.oracle1.70d6e46b
  sha256: bc3f8b2db158dadaa91eba431b5a91dde8edac81b4e672024e0e85967a5ff50e
1.4.0:
  commit: dfdd48cf
  build: RELEASE.2026-02-12T20-18-48Z.oracle1.67161c85
  sha256: 45f0827c22d8c7b4c18c037c321f336f80609c1d79143878042472f49c96bae2
  content: 6262b5e634cca5f7cf79a1cc936ced8afb72113126e6b3dea9b64f6aa841dd4f
1.5.0:
  commit: f5213566
  build: RELEASE.2026-02-12T20-18-48Z.oracle1.7263f087
  content: dc3d9a9f5a790631a241841500ccc7c233145cdd04215b0de84ab52cdaed09e6
2.0.0:
  commit: 7707b512
  build: RELEASE.2026-02-12T20-18-48Z.oracle1.e33378b0
  sha256: aa2f25ae3d2a7533b31e4aa55fbe672efe29c3144dd8b48b7f636a96a804d0b6
  content: 9b9d0331776bd9cb9f8b38077dd0571a26130b0361a3211907faf400c6c2bac6
