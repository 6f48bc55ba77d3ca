# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Restore from backup 19700101T000000Z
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
    restore:
      from:
        folder: /tmp/pileus-released/backup
        id: ''
        cluster: ''
      selection:
        kind: instance
        project: ''
        pool: ''
        name: web
        member: ''
      mapping:
        pools: {}
        networks: {}
        members: {}
      new_name: ''
      starts: true
      settings: false
  consequences:
  - fact: 'step: web · restore.step.instance · local · m2 · * · backup.capture.running'
    text: web · Restore instance · local · m2 · 1 B · read while running
  - fact: 'step: web · restore.step.start'
    text: web · Start
  - fact: 'caution: backup.capture.running.caution[default/web] backup.capture.remedy'
    text: 'Read while running, so databases and the disks of virtual machines may be corrupt: default/web. To get one moment, back up with --consistency pause, or set user.pileus.backup.consistency=pause on the instance.'
  - fact: 'caution: restore.differs.unread[web]'
    text: 'This computer cannot look into the archives of: web. If snapshots in them have expired, the server may delete those. Is zstd or xz missing?'
  - fact: 'caution: restore.differs.moved[web]'
    text: 'These may lose their hard links, ACLs and security attributes, since this computer cannot reach their member: web. To keep them, restore through that member’s own address or socket.'
  - fact: 'caution: restore.kept.pool[local, driver]'
    text: 'The existing pool local will be kept. It differs from the backup in: driver.'
  - fact: 'caution: restore.check.roomUnknown[local · m2]'
    text: The free space of local · m2 is not known.
  - fact: 'neutral: restore.note.originals'
    text: Instances will keep their MAC addresses and static IP addresses. Do not run the originals on the same network.
  - fact: 'neutral: restore.differs.sparse[web]'
    text: 'Sparse files come back at their full size, and hard links to symbolic links as separate links, in: web.'
  - fact: 'identity: 19700101T000000Z oldoldoldoldoldoldoldold'
    text: 'The plan relies on: 19700101T000000Z oldoldoldoldoldoldoldold'
  - fact: 'identity: default/web 2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881'
    text: 'The plan relies on: default/web 2d711642b726b04401627ca9fbac32f5c8530fb1903cc4db02258717921a4881'
checksum: sha256-e921e54859a1e73845acd750fb839abeeb4512d975ea44a647a3bbd193e53398
