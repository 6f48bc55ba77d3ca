# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Edit the group cuda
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
    group.edit:
      name: gpu
      new_name: cuda
      description: edited
      added:
      - m1
      removed:
      - m3
  consequences:
  - fact: 'step: cuda · groups.edit.run'
    text: cuda · Apply
checksum: sha256-abf896cd991dc17bb83f3b30b440bbd6aac48b0ac2fabe3f456bf1ebba793f18
