# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Attach data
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
    volume.attach:
      subject:
        pool: default
        project: default
        name: data
        location: m1
      instance:
        project: default
        name: db
      path: /data
  consequences:
  - fact: 'step: data · definitions.volume.attach.run[data, default/db] · default/db'
    text: data · Attach · default/db
  - fact: 'volume: planfile.fact.volume[data, 2026-01-02T00:00:00Z]'
    text: data is the volume that was created on 2026-01-02 00:00.
checksum: sha256-27514fa3785f678ac413679e4a596180152542fec40904480f6b6f1d8be454f9
