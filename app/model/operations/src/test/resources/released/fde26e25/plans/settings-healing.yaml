# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Change 1 setting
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
    settings:
      changes:
      - member: ''
        key: cluster.healing_threshold
        before: ''
        after: '60'
  consequences:
  - fact: 'step: cluster.healing_threshold · settings.plan.values[settings.value.default[0], 60] · settings.scope.cluster'
    text: cluster.healing_threshold · 0 (default) → 60 · cluster-wide
  - fact: 'caution: settings.risk.noSharedPool settings.risk.noSharedPool.detail'
    text: Healing can move no instance in this cluster. It needs a remote storage pool, such as Ceph. The member is only marked as evacuated, and you must restore it.
  - fact: 'caution: settings.risk.slowReboot[60] settings.risk.slowReboot.detail[60]'
    text: 'A reboot that takes over 60 seconds triggers healing. Evacuate a member before you reboot it: evacuated members are not healed.'
checksum: sha256-7ed57979975daacb8d365563e7301c8d68a9b13a4668b25c298a276d0076845e
