# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: New network br1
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
    definition.define:
      wanted:
        kind: network
        project: default
        name: br1
        type: bridge
        description: ''
        config:
          ipv6.address: none
        members: {}
        corrects: false
        wiped: []
        unread: []
  consequences:
  - fact: 'step: m1 · definitions.step.define'
    text: m1 · prepare
  - fact: 'step: m2 · definitions.step.define'
    text: m2 · prepare
  - fact: 'step: m3 · definitions.step.define'
    text: m3 · prepare
  - fact: 'step: m4 · definitions.step.define'
    text: m4 · prepare
  - fact: 'step: br1 · definitions.step.create · ipv6.address=none'
    text: br1 · create on all members · ipv6.address=none
checksum: sha256-cee216020e9f1b858a3bfb121c766de4e66584801affa4c4a07e57ba8f50b5c8
