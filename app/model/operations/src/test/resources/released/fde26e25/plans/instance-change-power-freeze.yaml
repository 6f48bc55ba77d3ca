# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Freeze web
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
    instance.change-power:
      power: freeze
      instances:
      - project: default
        name: web
      force: false
      last_start: '1970-01-01T00:00:00Z'
  consequences:
  - fact: 'step: web · instances.freeze.run[web, 1]'
    text: web · Freeze
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-6ad18cd0f1c530e43b55f96c25d6042d1e512c70a62719d25b2e9a37a92dbebf
