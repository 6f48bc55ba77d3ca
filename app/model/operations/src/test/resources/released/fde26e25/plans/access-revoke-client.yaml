# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Revoke the access of laptop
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
    access.revoke-client:
      fingerprint: of laptop
  consequences:
  - fact: 'step: laptop · access.revoke.action[laptop, of laptop]'
    text: laptop · Remove from the trust store
checksum: sha256-2084e324763e1688b1466fda89bfb69c4e12fb192d0c5195972f3d2618c064fb
