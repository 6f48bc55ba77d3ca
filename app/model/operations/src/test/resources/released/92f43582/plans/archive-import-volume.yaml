# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Import new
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
    archive.import-volume:
      subject:
        pool: default
        project: default
        name: new
        location: m2
      file: data.tar.gz
  consequences:
  - fact: 'step: new · exports.import.run[new, data.tar.gz] · default · m2'
    text: new · Import · default · m2
checksum: sha256-bfccb901011fb4100fe8c1d00e7d2b5d27dafe0ee13c8205725d5aefefb1095e
