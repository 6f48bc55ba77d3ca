# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Delete spare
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
    definition.delete:
      entities:
      - network:
          project: default
          name: spare
  consequences:
  - fact: 'step: spare · definitions.delete.kind.network · default'
    text: spare · delete the network · default
checksum: sha256-51c3c038400aa8bb553fbbe9c874596061ddf535be3b792db8c9f3b10c9e276f
