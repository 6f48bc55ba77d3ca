# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Restore web to snapshot “before”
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
    instance.revert:
      instance:
        project: default
        name: web
      snapshot: before
  consequences:
  - fact: 'step: web · instances.revert.run[web, before] · before'
    text: web · Restore · before
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-18c8ed39bd10b13f6e25ee1c818d693028d281bea3ddd6d2c3c91fd42d1341fb
