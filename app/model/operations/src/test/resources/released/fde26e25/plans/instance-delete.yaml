# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Delete 2 instances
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
    instance.delete:
      instances:
      - project: default
        name: old
      - project: default
        name: web
  consequences:
  - fact: 'step: old · instances.delete.run[old, 2]'
    text: old · Delete
  - fact: 'step: web · instances.delete.run[old, 2] · instances.delete.stops'
    text: 'web · Delete · running: will be forced off'
  - fact: 'confirm: instances.delete.running'
    text: Force off the running instances and delete them
  - fact: 'instance: planfile.fact.created[old, 2026-01-01T00:00:00Z]'
    text: old is the instance that was created on 2026-01-01 00:00.
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-ec1ce3d31652b9577a2dbe24b28bb04925abcaa38428bdcb1b3a6c028574d214
