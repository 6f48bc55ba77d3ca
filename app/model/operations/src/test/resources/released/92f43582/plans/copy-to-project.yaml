# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Move web to project team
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
    copy.to-project:
      instance:
        project: default
        name: web
      move:
        project: team
        losses:
          backups: []
  consequences:
  - fact: 'step: web · copies.project.run · copies.effect.stops'
    text: web · Move · will be shut down first
  - fact: 'step: web (team) · instances.start.run'
    text: web (team) · Start
  - fact: 'caution: copies.stops[web]'
    text: web will be shut down, and will be unavailable until the work is done.
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-f9d7a050ce0acef5bdf3fd9d97fae2515c66adee5a0dd06567ed4bf9a5b10535
