# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: New profile new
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
    definition.create-profile:
      project: default
      name: new
      description: New
  consequences:
  - fact: 'step: new · definitions.profile.run[new]'
    text: new · Create
checksum: sha256-2f5d6aacaaeee5d78fac7279650deb195fdf368ee849c0c437e2a9d343736d5c
