# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Snapshot of data
  saved_at: '2026-11-20T15:42:10Z'
  cluster:
    name: prod
    address: https://m1:8443
    certificate: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    members:
    - m1 https://m1:8443
    - m2 https://m2:8443
    - m3 https://m3:8443
    - m4 https://m4:8443
  request:
    volume.snapshot:
      subject:
        pool: default
        project: default
        name: data
        location: m1
      snapshot: new
  consequences:
  - fact: 'step: data · definitions.volume.snapshot.run[data, new] · new'
    text: data · Snapshot · new
  - fact: 'volume: planfile.fact.volume[data, 2026-01-02T00:00:00Z]'
    text: data is the volume that was created on 2026-01-02 00:00.
checksum: sha256-27ef729d974a414ec3c64590979f3d024f156e930edc2d410e295ce177bd9239
