# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Change the configuration of default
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
    config.of-pool:
      subject:
        name: default
      update:
        description: edited
        config:
          user.note: edited
      etag: 'e1'
  consequences:
  - fact: 'step: default · config.plan.step[default]'
    text: default · Replace the configuration
checksum: sha256-df50bd250fc8e1f8c8580abbf781c8826e0815eb2e8846b299fcb4f1f323a20b
