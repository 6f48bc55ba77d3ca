# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Add m3 to the cluster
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
    membership.join:
      target:
        name: m3
        server:
          connection: unix:/socket
          certificate: cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc
        address: ''
        settings:
          pool:data:source: /srv/data
      failure_domain: rack-c
      groups:
      - gpu
  consequences:
  - fact: 'step: web · joining.row.kept[data] · joining.row.loss[joining.loss.none]'
    text: 'web · stays in the pool data · lost: nothing'
  - fact: 'step: m3 · joining.step.begin'
    text: m3 · check again, and save the records
  - fact: 'step: m3 · joining.step.join · 10.0.0.4:8443'
    text: m3 · join the cluster · 10.0.0.4:8443
  - fact: 'step: m3 · joining.step.place · rack-c · default'
    text: m3 · set failure domain, groups and settings · rack-c · default
  - fact: 'step: m3 · joining.step.recover'
    text: m3 · register what its disks hold
  - fact: 'step: web · joining.step.start'
    text: web · start
  - fact: 'identity: INSTANCE/default/data/web uuid-web DISK'
    text: 'The plan relies on: INSTANCE/default/data/web uuid-web DISK'
checksum: sha256-252e94312ed66e1576d72c2250f64fc4f07801a0c1cca95343a7ed23feeb2bed
