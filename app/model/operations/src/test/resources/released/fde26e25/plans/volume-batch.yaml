# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Delete 1 volume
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
    volume.batch:
      kind: delete
      volumes:
      - pool: default
        project: default
        name: data
        location: m1
      target: ''
  consequences:
  - fact: 'step: data · m1 · definitions.volumes.delete.run'
    text: data · m1 · Delete
  - fact: 'volume: planfile.fact.volume[data, 2026-01-02T00:00:00Z]'
    text: data is the volume that was created on 2026-01-02 00:00.
checksum: sha256-38297b2f338576138e4be3f4b288dd526dd795c57e5988f125403d819aca1188
