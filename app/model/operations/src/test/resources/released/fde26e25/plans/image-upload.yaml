# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Import image.tar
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
    image.upload:
      project: default
      file: image.tar
      rootfs: null
      alias: new
  consequences:
  - fact: 'step: image.tar · definitions.import.run · new'
    text: image.tar · Import · new
checksum: sha256-4177064d284b1fa76576478e76ce6d219b8cae5213199c5b5e0fd62071c95def
