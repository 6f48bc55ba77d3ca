# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Delete abcdef012345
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
      - image:
          project: default
          fingerprint: abcdef012345
  consequences:
  - fact: 'step: abcdef012345 · definitions.delete.kind.image · default'
    text: abcdef012345 · delete the image · default
checksum: sha256-e926c3b74083f36f065e0ef935cc4867208b46598c2c5e2bf1ca7401c24d32df
