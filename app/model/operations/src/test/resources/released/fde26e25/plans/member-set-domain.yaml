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
    member.set-domain:
      members:
      - m2
      domain: rack2
  consequences:
  - fact: 'step: m2 · members.edit.domain[default, rack2]'
    text: m2 · failure domain default → rack2
checksum: sha256-18b7524efa356866bdd9cb84e43413a2f3ebfe9fc618ff9aa22a8693be3be870
