# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Back up a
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
    backup:
      settings:
        folder: /tmp/pileus-released/new
        scope:
          projects: []
          names: []
        compression: gzip
        consistency:
          mode: snapshot
          max_pause_seconds: 120
          before: ''
          after: ''
      retention:
        last: 1
        daily: 0
        weekly: 0
        monthly: 0
  consequences:
  - fact: 'danger: backup.plan.incomplete'
    text: The backup will be incomplete.
  - fact: 'neutral: backup.room.folder.fits[*, *]'
    text: The backup will need about 0 B, and the folder has 76 GiB free.
  - fact: 'neutral: backup.room.member.none'
    text: The servers will need no room for temporary archives.
  - fact: 'danger: backup.omission.partial_view[]'
    text: This identity may not see everything that the backup should hold.
  - fact: 'danger: backup.omission.unread[/1.0/storage-pools] Not Found'
    text: Could not read /1.0/storage-pools. Not Found
  - fact: 'neutral: backupsettings.saved[0, 2, *]'
    text: 'The backup also holds the settings of the cluster, which can include secrets. Trusted clients: 0. Images without an update source: 2 (0 B).'
checksum: sha256-10ad3865a85908d5d0808712faad4f2e29096654b49fc0b90436ac782570e8e1
