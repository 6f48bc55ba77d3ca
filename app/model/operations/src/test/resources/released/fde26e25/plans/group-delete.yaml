# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Delete the group empty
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
    group.delete:
      name: empty
  consequences:
  - fact: 'step: empty · groups.delete.run'
    text: empty · Delete
checksum: sha256-d0ccf24b9a1807b00af4d2168013a035c1e78a5373cbc209d1f5eb505f2d64d3
