# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Balance the cluster with 1 move
  saved_at: '2026-11-20T15:42:10Z'
  cluster:
    name: prod
    address: https://m1:8443
    certificate: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    members:
    - m1 https://m1:8443
    - m2 https://m2:8443
    - m3 https://m3:8443
  request:
    balance:
      moves:
      - instance:
          project: default
          name: web
        from: m2
        to: m3
        live: false
        reason: memory
  consequences:
  - fact: 'step: web · members.move.step[m2, m3] · members.move.manner.restarts'
    text: web · m2 → m3 · will stop while its files are copied
  - fact: 'instance: planfile.fact.created[web, 1970-01-01T00:00:00Z]'
    text: web is the instance that was created on 1970-01-01 00:00.
checksum: sha256-e23c763775f6bc1f7c9377e7e72fe5aa59c763608cded571e45d47f71b73ad83
