# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Test backup 19700101T000000Z
  saved_at: '2026-11-20T15:42:10Z'
  cluster:
    name: prod
    address: https://m1:8443
    certificate: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
    members:
    - m1 https://m1:8443
    - m2 https://m2:8443
    - m3 https://m3:8443
  request:
    backup-proof:
      from:
        folder: /tmp/pileus-released/backup
        id: ''
        cluster: ''
      options:
        scope:
          projects: []
          names: []
        command: 'true'
        limit: PT5M
        pool: ''
        member: m3
        privileged: false
  consequences:
  - fact: 'step: default/web · proof.step.check · true'
    text: default/web · Restore, start and check · true
  - fact: 'caution: restore.check.roomUnknown[local · m3]'
    text: The free space of local · m3 is not known.
  - fact: 'identity: 19700101T000000Z oldoldoldoldoldoldoldold'
    text: 'The plan relies on: 19700101T000000Z oldoldoldoldoldoldoldold'
checksum: sha256-f8e97f17212df5cd16241186b9892da1a855a9cecf7b7606e2a8f1dc09b6bc0a
