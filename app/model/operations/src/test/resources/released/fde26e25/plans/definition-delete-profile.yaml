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
      - profile:
          project: default
          name: spare
  consequences:
  - fact: 'step: spare · definitions.delete.kind.profile · default'
    text: spare · delete the profile · default
checksum: sha256-c59ff3ce90d8b96e43cda903cf794ccbad25a6bf844c8481706b7975586ffe4d
