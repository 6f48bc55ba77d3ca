# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Evacuate m2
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
    member.evacuate:
      member: m2
      mode: automatic
  consequences:
  - fact: 'step: web · plan.action.migrate · m3 · plan.meanwhile.restarts'
    text: web · migrate · m3 · restarts
  - fact: 'ok: ◆ plan.quorum.stays[3, 3, plan.quorum.down[m2, 2, 3]]'
    text: '◆ Quorum stays 3 of 3; if m2 goes down afterwards: 2 of 3.'
  - fact: 'caution: plan.caution.others[m4, 1] plan.caution.others.detail'
    text: m4 is in maintenance as well. Fewer members are left to take instances.
checksum: sha256-f088ae36184d495d4481c57ff182402be328d801357aad377aee1bbd610e69be
