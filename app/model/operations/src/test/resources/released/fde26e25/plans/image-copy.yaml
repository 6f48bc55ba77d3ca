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
    image.copy:
      project: default
      cluster: lab
      name: alpine
      alias: new
  consequences:
  - fact: 'step: alpine · definitions.import.run · new'
    text: alpine · Import · new
checksum: sha256-310a4e9da4d90fba80461654ffdd6789ff29d0fc14951aa89802548e9de230b0
