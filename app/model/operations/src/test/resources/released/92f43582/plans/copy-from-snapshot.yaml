# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Create new from web/before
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
    copy.from-snapshot:
      instance:
        project: default
        name: web
      copy:
        snapshot: before
        name: new
        target: m3
        devices: {}
      starts: true
  consequences:
  - fact: 'step: new · copies.snapshot.run · copies.effect.none'
    text: new · Create · nothing will stop
  - fact: 'step: new · instances.start.run'
    text: new · Start
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-9a9cef46d479af7af0e6a1a15919cb42484901e9c5ec7d9986883b819442a471
