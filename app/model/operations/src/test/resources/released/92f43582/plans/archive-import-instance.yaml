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
    archive.import-instance:
      subject:
        project: default
        name: new
      file: web.tar.gz
      pool: default
      member: m2
  consequences:
  - fact: 'step: new · exports.import.run[new, web.tar.gz] · default · m2'
    text: new · Import · default · m2
  - fact: 'step: new · exports.import.move · m2'
    text: new · Move, if it was created elsewhere · m2
checksum: sha256-6f8f9910f67e59fe8858e840b55fe2742a65a33a9378a59c018b8bc4751e8a2b
