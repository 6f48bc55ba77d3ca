# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Rename old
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
    instance.rename:
      instance:
        project: default
        name: old
      name: new
  consequences:
  - fact: 'step: old · instances.rename.run[old, new] · new'
    text: old · Rename · new
  - fact: 'instance: planfile.fact.created[old, 2026-01-01T00:00:00Z]'
    text: old is the instance that was created on 2026-01-01 00:00.
checksum: sha256-d5b00e6a46083910f10165f5da703c1bccdaec524c4351b250896ac64c144855
