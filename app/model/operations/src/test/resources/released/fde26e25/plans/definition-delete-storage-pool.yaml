# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Delete spare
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
    definition.delete:
      entities:
      - storage-pool:
          name: spare
  consequences:
  - fact: 'step: spare · definitions.delete.kind.storagepool'
    text: spare · delete the storage pool
checksum: sha256-d9d7a43ced98e65a21f1d369040970c70f826eaed2b2100e0789fb14192c9848
