# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Move a:web to b:web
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
    transfer:
      instance:
        project: default
        name: web
      target:
        connection: unix:/tmp/pileus-released/no-b
        certificate: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
      options:
        kind: move
        mode: push
        place:
          project: default
          name: web
          pool: local
          member: m3
        folder: /tmp/pileus-released
  consequences:
  - fact: 'step: a:web · transfer.step.stop · transfer.step.stop.effect[local · m3, transfer.mode.push]'
    text: a:web · Shut down · will not be forced
  - fact: 'step: b:web · transfer.step.send · transfer.step.send.effect[local · m3, transfer.mode.push]'
    text: 'b:web · Transfer · into pool local · m3; mode: Push'
  - fact: 'step: b:web · transfer.step.verify · transfer.step.verify.files[local · m3, transfer.mode.push]'
    text: b:web · Verify · will be exported and compared
  - fact: 'step: b:web · transfer.step.start · transfer.step.start.effect[local · m3, transfer.mode.push]'
    text: b:web · Start · must be running afterwards
  - fact: 'step: a:web · transfer.step.delete · transfer.step.delete.effect[local · m3, transfer.mode.push]'
    text: a:web · Delete · with its snapshots, if another export shows no change
  - fact: 'neutral: transfer.verifies.move transfer.verifies.move.detail'
    text: The original will be deleted only if the copy has the same files, and nothing has changed the original meanwhile. Contents, links, owners, modes, ACLs and extended attributes will be compared, also in snapshots and volumes. If they differ, both instances will stay stopped, without autostart. Services will not be checked.
  - fact: 'caution: copies.stops[a:web]'
    text: a:web will be shut down, and will be unavailable until the work is done.
  - fact: 'caution: restore.check.roomUnknown[local · m3]'
    text: The free space of local · m3 is not known.
  - fact: 'neutral: transfer.room.unknown'
    text: The amount of data is not known, so the room on the target has not been checked.
  - fact: 'confirm: transfer.move.consent[a:web]'
    text: a:web may be deleted once the copy is verified.
  - fact: 'instance: planfile.fact.created[web, 1970-01-01T00:00:00Z]'
    text: web is the instance that was created on 1970-01-01 00:00.
checksum: sha256-b568c9c310f82f62e340278fd4fe85e7e1b670f6fbe333a16d850be7820d32e0
