# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Evacuate m1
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
    member.evacuate:
      member: m1
      mode: stop
  consequences:
  - fact: 'step: away · plan.action.stop · plan.to.stays[m1] · plan.meanwhile.stoppedUntilRestore'
    text: away · stop · stays on m1 · stopped until restore
  - fact: 'step: db · plan.action.stop · plan.to.stays[m1] · plan.meanwhile.stoppedUntilRestore'
    text: db · stop · stays on m1 · stopped until restore
  - fact: 'step: frozen · plan.action.stop · plan.to.stays[m1] · plan.meanwhile.stoppedUntilRestore'
    text: frozen · stop · stays on m1 · stopped until restore
  - fact: 'step: old · plan.action.stop · plan.to.stays[m1] · plan.meanwhile.wasStopped'
    text: old · stop · stays on m1 · stays stopped
  - fact: 'ok: ◆ plan.quorum.stays[3, 3, plan.quorum.down[m1, 2, 3]]'
    text: '◆ Quorum stays 3 of 3; if m1 goes down afterwards: 2 of 3.'
  - fact: 'caution: plan.caution.stops[away, db, frozen, 3] plan.caution.stops.detail[m1, 3]'
    text: away, db, frozen are stopped. They stay on m1 and start again when it is restored.
  - fact: 'caution: plan.caution.others[m4, 1] plan.caution.others.detail'
    text: m4 is in maintenance as well. Fewer members are left to take instances.
  - fact: 'caution: plan.caution.origin[away, m4, 1] plan.caution.origin.detail[m4]'
    text: away came from m4, which is evacuated as well. Restoring this member does not bring such instances back. They return when m4 is restored.
checksum: sha256-c750718be4013286f3eaea2bc3464f28c26a3764ce274be2e3ca0b5ea9832d09
