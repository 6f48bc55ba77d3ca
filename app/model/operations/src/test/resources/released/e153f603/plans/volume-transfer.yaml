# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Copy a:local/data to b:local/data
  saved_at: '2026-11-20T15:42:10Z'
  cluster:
    name: prod
    address: https://m1:8443
    certificate: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    members:
    - m1 https://m1:8443
    - m2 https://m2:8443
    - m3 https://m3:8443
  request:
    volume-transfer:
      volume:
        pool: local
        project: default
        name: data
        location: m1
      target:
        connection: unix:/tmp/pileus-released/no-b
        certificate: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
      place:
        project: default
        name: data
        pool: local
        member: m3
      folder: /tmp/pileus-released
  consequences:
  - fact: 'step: b:local/data · transfer.step.send · transfer.step.send.effect[local · m3, transfer.mode.archive]'
    text: 'b:local/data · Transfer · into pool local · m3; mode: Archive'
  - fact: 'caution: restore.check.roomUnknown[local · m3]'
    text: The free space of local · m3 is not known.
  - fact: 'neutral: transfer.archive[/tmp/pileus-released]'
    text: The archive will need room on both servers and in /tmp/pileus-released, and will be deleted afterwards. Sparse files may take their full size, and snapshots may lose their expiry dates.
  - fact: 'neutral: transfer.room.unknown'
    text: The amount of data is not known, so the room on the target has not been checked.
  - fact: 'identity: local/data 1970-01-01T00:00:00Z'
    text: 'The plan relies on: local/data 1970-01-01T00:00:00Z'
checksum: sha256-34f74bcc253f9f3d52c9a8e5f9c7fa92f51b6627e10fd0c50acca683b7e38031
