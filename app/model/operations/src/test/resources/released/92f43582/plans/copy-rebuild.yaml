# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Rebuild web from debian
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
    copy.rebuild:
      instance:
        project: default
        name: web
      source:
        type: image
        alias: debian
        fingerprint: ''
        properties: {}
        server: ''
        protocol: ''
        source: ''
        project: ''
        live: false
        instance_only: false
        container_only: false
        refresh: false
        certificate: ''
        secret: ''
        refresh_exclude_older: false
      snapshots: []
  consequences:
  - fact: 'step: web · copies.rebuild.run · copies.effect.stops'
    text: web · Rebuild · will be shut down first
  - fact: 'step: web · instances.start.run'
    text: web · Start
  - fact: 'danger: copies.rebuild.loses[web]'
    text: All files on the root disk of web will be lost, possibly even if the rebuild fails.
  - fact: 'caution: copies.stops[web]'
    text: web will be shut down, and will be unavailable until the work is done.
  - fact: 'confirm: copies.rebuild.consent[web]'
    text: I no longer need the files of web
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-299da46a39bdcd78ff0139a9cb24501630accdc67da18d5a93bf6d811427dfa4
