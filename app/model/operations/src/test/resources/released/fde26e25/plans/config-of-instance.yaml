# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Change the configuration of web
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
    config.of-instance:
      subject:
        project: default
        name: web
      update:
        architecture: ''
        config:
          user.note: edited
        devices: {}
        ephemeral: false
        profiles: []
        stateful: false
        description: edited
        restore: ''
      etag: 'e1'
  consequences:
  - fact: 'step: web · config.plan.step[web]'
    text: web · Replace the configuration
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-406c73b2c5d96f8297d9f0c47e3d72438327408c2d7054ad5821c2bc220b2d51
