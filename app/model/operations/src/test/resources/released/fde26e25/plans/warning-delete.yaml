# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Delete 1 warning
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
      kind: delete
      uuids:
      - w1
  consequences:
  - fact: 'step: Offline cluster member · warnings.delete.action[1] · m1'
    text: Offline cluster member · Delete · m1
  - fact: 'caution: warnings.unresolved warnings.unresolved.detail'
    text: The cause may still be there. The server has not marked this as resolved. It warns again only when it next notices the cause, which for some warnings is its next start. Until then, Health cannot report it.
checksum: sha256-854437ec91af05d5bbc0eda7044272766bc294449977f176184b98d69059fbb8
