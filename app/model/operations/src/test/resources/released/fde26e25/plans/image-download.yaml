# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Import alpine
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
    image.download:
      project: default
      server: https://images.example.org
      name: alpine
      machine: false
      alias: new
  consequences:
  - fact: 'step: alpine · definitions.import.run · new'
    text: alpine · Import · new
checksum: sha256-a4d9262592e022011e8a00283c5b75ce3325c804b1c3be0040df0e6b806c8b3f
