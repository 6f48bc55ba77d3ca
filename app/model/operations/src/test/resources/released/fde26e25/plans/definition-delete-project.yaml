# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Delete team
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
      - project:
          name: team
  consequences:
  - fact: 'step: team · definitions.delete.kind.project'
    text: team · delete the project
checksum: sha256-542a6f107741e81a3d665b1cdb2485ee1878c820968ba5aa0b941f0244b8d4bd
