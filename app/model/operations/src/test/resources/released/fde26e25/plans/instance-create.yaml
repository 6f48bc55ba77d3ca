# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: New instance new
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
    instance.create:
      project: default
      instance:
        name: new
        type: container
        architecture: ''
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
        config: {}
        devices: {}
        profiles: null
        ephemeral: false
        stateful: false
        description: ''
        start: false
      target: m3
      starts: true
  consequences:
  - fact: 'step: new · instances.create.run[new, 1] · m3'
    text: new · Create · m3
  - fact: 'step: new · instances.start.run'
    text: new · Start
checksum: sha256-71a6a394bcad61a44f005b1ccd5034daa9b07fce426025a35f3e42d601a28f01
