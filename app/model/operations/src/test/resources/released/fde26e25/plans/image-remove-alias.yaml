# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Remove the alias “debian”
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
    image.remove-alias:
      subject:
        project: default
        fingerprint: abcdef012345
      alias: debian
  consequences:
  - fact: 'step: debian · definitions.alias.remove.run[debian, abcdef012345]'
    text: debian · Remove
checksum: sha256-ab1e5345ce3a9594a2687317f658aed1d37b410c4afc8ddc48441cbdc056a931
