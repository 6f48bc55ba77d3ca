# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Change 2 settings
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
        key: oidc.issuer
        before: ''
        after: https://login.example.org
      - member: ''
        key: cluster.offline_threshold
        before: ''
        after: '30'
  consequences:
  - fact: 'step: oidc.issuer · settings.plan.values[settings.value.unset, https://login.example.org] · settings.scope.cluster'
    text: oidc.issuer · not set → https://login.example.org · cluster-wide
  - fact: 'step: cluster.offline_threshold · settings.plan.values[settings.value.default[20], 30] · settings.scope.cluster'
    text: cluster.offline_threshold · 20 (default) → 30 · cluster-wide
  - fact: 'danger: settings.caution.authentication settings.caution.authentication.detail'
    text: This changes who can log in. Users may be locked out, and those whom the provider or authority accepts may get full access.
  - fact: 'confirm: settings.plan.lockOut'
    text: I can reach a member through its unix socket if this locks me out.
checksum: sha256-803372c1a483ce77f7edaaabc395a251b22d358557456586d4b0f86f935647ed
