# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: New storage pool new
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
        kind: pool
        project: ''
        name: new
        type: dir
        description: ''
        config: {}
        members:
          m1:
            source: /srv/new
        corrects: false
        wiped: []
        unread: []
  consequences:
  - fact: 'step: m1 · definitions.step.define · source=/srv/new'
    text: m1 · prepare · source=/srv/new
  - fact: 'step: m2 · definitions.step.define'
    text: m2 · prepare
  - fact: 'step: m3 · definitions.step.define'
    text: m3 · prepare
  - fact: 'step: m4 · definitions.step.define'
    text: m4 · prepare
  - fact: 'step: new · definitions.step.create'
    text: new · create on all members
checksum: sha256-c4b5632cc92301f193136cf14a74b279c920e3061c6a089eebf6a08c26851ee0
