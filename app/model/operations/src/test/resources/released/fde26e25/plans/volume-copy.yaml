# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Copy data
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
    volume.copy:
      subject:
        pool: default
        project: default
        name: data
        location: m1
      pool: spare
      name: new
      member: m2
  consequences:
  - fact: 'step: data · definitions.volume.copy.run[data, m2] · m2'
    text: data · Copy · m2
  - fact: 'volume: planfile.fact.volume[data, 2026-01-02T00:00:00Z]'
    text: data is the volume that was created on 2026-01-02 00:00.
checksum: sha256-62535cd63f53d5dc673bb330e66963ad874e0e934387a4ea0a4d5f14fe253a1f
