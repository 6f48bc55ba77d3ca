# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: New group new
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
    group.create:
      name: new
      description: New
      members:
      - m1
  consequences:
  - fact: 'step: new · groups.create.run'
    text: new · Create
checksum: sha256-222a0b565ab6cd51b6c9dab4a1c77f806b7c1d4a75f58a10c4b662c1f8a339da
