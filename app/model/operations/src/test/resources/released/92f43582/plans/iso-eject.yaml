# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Eject logs from old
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
    iso.eject:
      instance:
        project: default
        name: old
      device: logs
  consequences:
  - fact: 'step: old · machines.eject.run[old, logs, logs]'
    text: old · Eject
  - fact: 'instance: planfile.fact.created[old, 2026-01-01T00:00:00Z]'
    text: old is the instance that was created on 2026-01-01 00:00.
checksum: sha256-36ae1838383b886941852e30c6a74a3d89b0925acc5e89f5856f3f72600fbdc6
