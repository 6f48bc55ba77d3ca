# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: New project new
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
    definition.create-project:
      name: new
      description: New
      config:
        features.images: 'false'
  consequences:
  - fact: 'step: new · definitions.projects.run[new]'
    text: new · Create
checksum: sha256-45a48d5ba9a64eab3692c8a4d8be9d6d667e715e9d9a83edd88bffe34d1b242f
