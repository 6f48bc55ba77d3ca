# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Upload the ISO debian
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
    iso.upload:
      subject:
        pool: default
        project: default
        name: debian
        location: m2
      file: debian.iso
  consequences:
  - fact: 'step: debian · machines.upload.run[debian, debian.iso] · default · m2'
    text: debian · Upload · default · m2
checksum: sha256-21dd913dfb110d5eb61abe059c2aa784cd0ff60bcf857ebb5e647a2e4f22603a
