# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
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
    field-edit:
      subject:
        instance:
          project: default
          name: web
      changes:
      - field:
          section: config
          name: limits.cpu
        before: {}
        after:
          ? ''
          : '2'
      after_restart: []
  consequences:
  - fact: 'step: limits.cpu · settings.plan.values[settings.value.unset, 2]'
    text: limits.cpu · not set → 2
  - fact: 'step: web · config.impact.changed'
    text: web · will get the new settings
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-5f35defb0adf454df4bcf66fb1732f2f24a60337a3f5e4a01866d26e34991d9e
