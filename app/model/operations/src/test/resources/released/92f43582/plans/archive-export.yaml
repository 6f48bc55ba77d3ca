# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Export web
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
    archive.export:
      subject:
        instance:
          project: default
          name: web
      file: web.tar.gz
      with_snapshots: true
      replaces: false
  consequences:
  - fact: 'step: web · exports.export.with · web.tar.gz'
    text: web · Export with snapshots · web.tar.gz
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-902fb89d4ea5d27813e57f0004a9c69954dac7f751ed4d8d03cb7f13e1d2158d
