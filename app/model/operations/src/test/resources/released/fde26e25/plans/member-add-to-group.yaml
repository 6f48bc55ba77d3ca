# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Edit m1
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
    member.add-to-group:
      members:
      - m1
      group: gpu
      left: ''
  consequences:
  - fact: 'step: m1 · members.edit.groups[+ gpu]'
    text: m1 · groups + gpu
checksum: sha256-73784cbddb3aadf15c3a6a8d43ebe69c2b864a2fdb0337fd8b816d1fb8f63128
