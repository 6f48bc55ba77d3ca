# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Delete old backups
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
    prune:
      folder: /tmp/pileus-released/gone
      retention:
        last: 1
        daily: 0
        weekly: 0
        monthly: 0
  consequences:
  - fact: 'step: 19700101T000000Z · retention.delete · 1970-01-01 00:00 · backup.scope.everything'
    text: 19700101T000000Z · Delete · 1970-01-01 00:00 · everything
  - fact: 'identity: 19700101T000000Z []'
    text: 'The plan relies on: 19700101T000000Z []'
checksum: sha256-daf2f38e94b87b4b7bad9a42e537a15d963858fc2eedbf0686e97194247b6607
