# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Change the configuration of base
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
    config.of-profile:
      subject:
        project: default
        name: base
      update:
        description: edited
        config:
          user.note: edited
        devices: {}
      etag: 'e1'
  consequences:
  - fact: 'step: base · config.plan.step[base]'
    text: base · Replace the configuration
checksum: sha256-940dffd9b8f2cc86876a92bbca0d3f368355b64174f00869b193259e907f1f0c
