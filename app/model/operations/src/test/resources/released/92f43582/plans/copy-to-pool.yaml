# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Move web to pool spare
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
    copy.to-pool:
      instance:
        project: default
        name: web
      move:
        pool: spare
        losses:
          backups: []
  consequences:
  - fact: 'step: web · copies.pool.run · copies.effect.stops'
    text: web · Move · will be shut down first
  - fact: 'step: web · instances.start.run'
    text: web · Start
  - fact: 'caution: copies.stops[web]'
    text: web will be shut down, and will be unavailable until the work is done.
  - fact: 'neutral: copies.pool.room[spare]'
    text: Pool spare needs room for the disk and all its snapshots; their total size is unknown. The original will be deleted only after the copy.
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-469304229605e293d2679501f01cc966a82080dced852a3151a455cdf145aa62
