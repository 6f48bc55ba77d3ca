# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Add the alias “new”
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
    image.add-alias:
      subject:
        project: default
        fingerprint: abcdef012345
      alias: new
  consequences:
  - fact: 'step: new · definitions.alias.add.run[new, abcdef012345]'
    text: new · Add
checksum: sha256-7688febf0721fb0ef64c735e49a0ed2d870837eba881c69afd566928431ff655
