# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Change the configuration of abcdef012345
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
    config.of-image:
      subject:
        project: default
        fingerprint: abcdef012345
      update:
        auto_update: false
        properties: {}
        is_public: true
        expires_at: '2027-01-01T00:00:00Z'
        profiles: []
      etag: 'e1'
  consequences:
  - fact: 'step: abcdef012345 · config.plan.step[abcdef012345]'
    text: abcdef012345 · Replace the configuration
checksum: sha256-c5797a42c119f62f2d839e62aa7955f7d87cad06a1df71f2f2d939765322806d
