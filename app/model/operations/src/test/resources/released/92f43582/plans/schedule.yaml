# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Snapshot schedule of web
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
    schedule:
      subject:
        instance:
          project: default
          name: web
      changes:
        snapshots.schedule: '@daily'
  consequences:
  - fact: 'step: web · schedule.plan.run[web] · snapshots.schedule=@daily'
    text: web · Save · snapshots.schedule=@daily
  - fact: 'caution: schedule.expiry.missing'
    text: Without an expiry, scheduled snapshots will never be deleted, and can fill the pool.
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-953f61b5bb5c628b3ebdeca750701c7209efaa5822be9a1e814aced40299876e
