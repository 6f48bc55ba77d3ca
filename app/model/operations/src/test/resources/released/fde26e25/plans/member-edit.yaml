# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Edit m2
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
    member.edit:
      changes:
      - member: m2
        before:
          roles:
          - database
          failure_domain: default
          description: ''
          config: {}
          groups:
          - default
        after:
          roles:
          - database
          failure_domain: default
          description: edited
          config: {}
          groups:
          - default
  consequences:
  - fact: 'step: m2 · members.edit.description[edited]'
    text: m2 · description “edited”
checksum: sha256-d9e668295b0478ef1be873186af9ddf8072cbc6b7a052aa3383a781b35d6f22c
