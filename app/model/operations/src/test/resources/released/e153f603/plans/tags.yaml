# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Change the tags of tagged
  saved_at: '2026-11-20T15:42:10Z'
  cluster:
    name: prod
    address: https://m1:8443
    certificate: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    members:
    - m1 https://m1:8443
    - m2 https://m2:8443
    - m3 https://m3:8443
  request:
    tag:
      instances:
      - project: default
        name: tagged
      added:
      - db
      removed: []
  consequences:
  - fact: 'step: tagged · forms.keys.set[user.tag.db=true]'
    text: tagged · Set user.tag.db=true
  - fact: 'instance: planfile.fact.created[tagged, 1970-01-01T00:00:00Z]'
    text: tagged is the instance that was created on 1970-01-01 00:00.
checksum: sha256-e2702e7ade050358d3ef03fd071bf9da847cf8ae3eaef967534696b598461f0b
