# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Start old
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
      power: start
      instances:
      - project: default
        name: old
      force: false
      last_start: '1970-01-01T00:00:00Z'
  consequences:
  - fact: 'step: old · instances.start.run[old, 1]'
    text: old · Start
  - fact: 'instance: planfile.fact.created[old, 2026-01-01T00:00:00Z]'
    text: old is the instance that was created on 2026-01-01 00:00.
checksum: sha256-f6396646a6c9f641b61a82f3f6a3e1aac0c057c13af0ddf73949669c49c1013b
