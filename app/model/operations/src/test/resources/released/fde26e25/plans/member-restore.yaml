# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Restore m4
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
    member.restore:
      member: m4
      mode: everything
      domain: ''
  consequences:
  - fact: 'step: away · plan.movesBack · m1 · plan.meanwhile.restarts'
    text: away · comes back · m1 · restarts
checksum: sha256-4e7a1ceedc539df4e839e02983eb74072b31cabd947a6623ca65f32bc7d123f4
