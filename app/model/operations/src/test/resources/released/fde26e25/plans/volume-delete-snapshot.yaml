# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Delete the snapshot “before” of data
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
    volume.delete-snapshot:
      subject:
        pool: default
        project: default
        name: data
        location: m1
      snapshot: before
  consequences:
  - fact: 'step: data · definitions.volume.forget.run[data, before] · before'
    text: data · Delete a snapshot · before
  - fact: 'volume: planfile.fact.volume[data, 2026-01-02T00:00:00Z]'
    text: data is the volume that was created on 2026-01-02 00:00.
checksum: sha256-d7f4590be9d49ea93360ba8e7c29a94146d1a51bf7f14e51f3701888fec917de
