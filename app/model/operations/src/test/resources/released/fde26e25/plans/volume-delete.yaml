# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Delete data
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
    volume.delete:
      subject:
        pool: default
        project: default
        name: data
        location: m1
  consequences:
  - fact: 'step: data · definitions.volume.delete.run[data, ]'
    text: data · Delete
  - fact: 'volume: planfile.fact.volume[data, 2026-01-02T00:00:00Z]'
    text: data is the volume that was created on 2026-01-02 00:00.
checksum: sha256-0bf8a373fd3536634612000e58ae92bc0b4cf6d4eb0d59daf5e1600e54ef186d
