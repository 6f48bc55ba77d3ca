# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Detach logs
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
    volume.detach:
      subject:
        pool: default
        project: default
        name: logs
        location: m1
      instance:
        project: default
        name: old
  consequences:
  - fact: 'step: logs · definitions.volume.detach.run[logs, default/old] · default/old'
    text: logs · Detach · default/old
  - fact: 'volume: planfile.fact.volume[logs, 2026-01-02T00:00:00Z]'
    text: logs is the volume that was created on 2026-01-02 00:00.
checksum: sha256-57dcc3c379e749565e85506739e2dcf155156b2f9263f4e4b281020a0125dd69
