# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Change the configuration of team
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
    config.of-project:
      subject:
        name: team
      update:
        description: edited
        config:
          user.note: edited
      etag: 'e1'
  consequences:
  - fact: 'step: team · config.plan.step[team]'
    text: team · Replace the configuration
checksum: sha256-361c760ee94b76f0f706dd6cd6a4f8e9f7ca9e89d94395fc7e1f42621e7ef6e9
