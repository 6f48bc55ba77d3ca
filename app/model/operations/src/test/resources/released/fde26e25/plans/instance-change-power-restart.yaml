# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Restart web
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
      power: restart
      instances:
      - project: default
        name: web
      force: false
      last_start: '1970-01-01T00:00:00Z'
  consequences:
  - fact: 'step: web · instances.restart.run[web, 1]'
    text: web · Restart
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
  - fact: 'instance: planfile.fact.started[web, 1970-01-01T00:00:00Z]'
    text: web was last started on 1970-01-01 00:00.
checksum: sha256-882b33d97ba6222f92667d7985442e19abb9f7a99a81f19ee9fc793b153f1444
