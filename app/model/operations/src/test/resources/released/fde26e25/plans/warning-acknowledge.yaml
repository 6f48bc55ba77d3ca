# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Acknowledge 1 warning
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
    warning:
      kind: acknowledge
      uuids:
      - w1
  consequences:
  - fact: 'step: Offline cluster member · warnings.acknowledge.action[1] · m1'
    text: Offline cluster member · Acknowledge · m1
checksum: sha256-a37c4acf4e540611b7418b567436db20b8157384fd30da6ed3a78495610fd419
