# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Size of data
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
    volume.resize:
      subject:
        pool: default
        project: default
        name: data
        location: m1
      size: 2GiB
  consequences:
  - fact: 'step: data · definitions.volume.resize.run[data, 2GiB] · 2GiB'
    text: data · Resize · 2GiB
  - fact: 'volume: planfile.fact.volume[data, 2026-01-02T00:00:00Z]'
    text: data is the volume that was created on 2026-01-02 00:00.
checksum: sha256-cf83fcc8403d1ed15a14afd23556d916b50a95a6d8173412c6e8b15501f692fa
