# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Change the configuration of m2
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
    config.of-member:
      subject:
        name: m2
      update:
        roles:
        - database
        failure_domain: default
        description: edited
        config: {}
        groups:
        - default
      etag: 'e1'
  consequences:
  - fact: 'step: m2 · config.plan.step[m2]'
    text: m2 · Replace the configuration
checksum: sha256-99a4178ae31c1a5d03d0dd242824e9879f0aa9f34231b008bf182db6351b3df1
