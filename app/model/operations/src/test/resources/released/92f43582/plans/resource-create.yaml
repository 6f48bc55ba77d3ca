# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Create new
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
    resource.create:
      subject:
        acl:
          project: default
          name: new
      content:
        acl:
          description: New
          ingress: []
          egress: []
          config: {}
  consequences:
  - fact: 'step: new · definitions.resource.run[new, 1] · default'
    text: new · Create · default
checksum: sha256-99c583f69f987b246358003096746027b5debc81d503cb226fd3d0983a415d3b
