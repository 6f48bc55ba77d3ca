# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Move web to m3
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
    instance.move:
      instances:
      - project: default
        name: web
      member: m3
  consequences:
  - fact: 'step: web · members.move.step[m2, m3] · members.move.manner.restarts'
    text: web · m2 → m3 · stops while its files are copied
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-5a967ac1bf5bd3fa7c22955d947fb35714d087005478d51266760d8c6702378a
