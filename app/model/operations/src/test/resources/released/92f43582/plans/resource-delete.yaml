# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Delete web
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
    resource.delete:
      subjects:
      - acl:
          project: default
          name: web
  consequences:
  - fact: 'step: web · definitions.delete.kind.acl · default'
    text: web · delete the network ACL · default
checksum: sha256-adbf74d915aa05bb963b01c966639616bd7090761bc0a0df44eed638ecfe4bbf
