# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Keep replica apart as “db”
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
    apart:
      instances:
      - project: default
        name: replica
      rule: db
  consequences:
  - fact: 'step: replica · forms.keys.set[user.pileus.apart=db]'
    text: replica · Set user.pileus.apart=db
  - fact: 'ok: apart.join.kept'
    text: No move is needed for them to keep the rule.
  - fact: 'instance: planfile.fact.created[replica, 1970-01-01T00:00:00Z]'
    text: replica is the instance that was created on 1970-01-01 00:00.
checksum: sha256-6c18bdc677a8ad46942a3ca3fdc7b810a22c97bec970b1880d7c500614448e33
