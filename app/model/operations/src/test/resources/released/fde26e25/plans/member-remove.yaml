# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Remove m3 from the cluster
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
    member.remove:
      member: m3
  consequences:
  - fact: 'step: m3 · members.remove.leave · members.remove.leave.effect'
    text: m3 · leave · its storage is deleted
  - fact: 'ok: members.quorum.same[3, 1, 1]'
    text: ◆ Afterwards the database has 3 voters and survives 1 failure, as now.
checksum: sha256-38a99c19f7d5a37e3b25ae5ed87afb5323e76d31f0f7b4e9dfad78336c0da2d2
