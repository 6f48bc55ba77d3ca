# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Restore data to snapshot “before”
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
    volume.revert:
      subject:
        pool: default
        project: default
        name: data
        location: m1
      snapshot: before
  consequences:
  - fact: 'step: data · definitions.volume.revert.run[data, before] · before'
    text: data · Restore a snapshot · before
  - fact: 'volume: planfile.fact.volume[data, 2026-01-02T00:00:00Z]'
    text: data is the volume that was created on 2026-01-02 00:00.
checksum: sha256-7f287ecc9d09ed52dab996534e8f7e53d5330d6abf66eb1fd00d9236490766ac
