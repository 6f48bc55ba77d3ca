# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Revoke the token for guest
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
    access.revoke-trust-token:
      operation: trust
      name: guest
  consequences:
  - fact: 'step: guest · access.revokeToken.action[guest]'
    text: guest · Revoke the token
checksum: sha256-cbc0fbe025de7b3c67dc4d14bf452397a031a785f3b6262ada73025b8d513836
