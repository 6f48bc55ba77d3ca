# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Change the configuration of lan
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
    config.of-network:
      subject:
        project: default
        name: lan
      update:
        description: edited
        config:
          user.note: edited
      etag: 'e1'
  consequences:
  - fact: 'step: lan · config.plan.step[lan]'
    text: lan · Replace the configuration
checksum: sha256-c8461753e852655812e0528a8f565f4f1f5319fbcde815e2a572a388f3af77f2
