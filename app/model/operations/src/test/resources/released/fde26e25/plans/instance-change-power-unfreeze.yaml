# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Unfreeze frozen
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
      power: unfreeze
      instances:
      - project: default
        name: frozen
      force: false
      last_start: '1970-01-01T00:00:00Z'
  consequences:
  - fact: 'step: frozen · instances.unfreeze.run[frozen, 1]'
    text: frozen · Unfreeze
  - fact: 'instance: planfile.fact.created[frozen, 2026-01-01T00:00:00Z]'
    text: frozen is the instance that was created on 2026-01-01 00:00.
checksum: sha256-88fbe78e5aad1db8d2bf95b42b9d1c83d15e0d0d7b4e965fc6260c9154ae3ee5
