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
    resource.edit:
      subject:
        acl:
          project: default
          name: web
      content:
        acl:
          description: edited
          ingress: []
          egress: []
          config: {}
      etag: 'e1'
  consequences:
  - fact: 'step: description · settings.plan.values[settings.value.unset, edited]'
    text: description · not set → edited
checksum: sha256-8d380a850ecb1df020d51e79f9fac04dcbbaaa2c73fac735d399b73963e3be22
