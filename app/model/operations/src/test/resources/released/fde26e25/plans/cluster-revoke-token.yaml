# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Revoke the token for m5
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
    cluster.revoke-token:
      name: m5
  consequences:
  - fact: 'step: m5 · join.revoke.action[m5]'
    text: m5 · Revoke the token
checksum: sha256-8a30c26971280442ff82e868df9d3ae9bb2f349073b6254862e84bcab4e4be1d
