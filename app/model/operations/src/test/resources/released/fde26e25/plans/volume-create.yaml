# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: New volume in default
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
    volume.create:
      subject:
        pool: default
        project: default
        name: new
        location: m1
      size: 1GiB
      content_type: filesystem
  consequences:
  - fact: 'step: new · definitions.volume.create.run[new, m1] · m1'
    text: new · Create · m1
checksum: sha256-7562d0b0df55c62c18249b50951ea811d96278b531ab53b258dd93514e405744
