# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Replace m3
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
    membership.replace:
      target:
        name: m3
        server:
          connection: unix:/socket
          certificate: cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc
        address: ''
        settings:
          pool:data:source: /srv/data
      from:
        folder: /tmp/pileus-released
        id: ''
        cluster: ''
  consequences:
  - fact: 'step: web · joining.row.from[joining.from.NOWHERE[data]] · joining.row.loss[joining.loss.all]'
    text: 'web · comes back from nowhere: the pool data does not hold it · lost: everything'
  - fact: 'step: m3 · joining.step.begin'
    text: m3 · check again, and save the records
  - fact: 'step: m3 · joining.step.prepare'
    text: m3 · open the pools on the new host
  - fact: 'step: m3 · joining.step.remove'
    text: m3 · remove the old member by force
  - fact: 'step: m3 · joining.step.join · 10.0.0.4:8443'
    text: m3 · join the cluster · 10.0.0.4:8443
  - fact: 'step: m3 · joining.step.place · rack-c · default'
    text: m3 · set failure domain, groups and settings · rack-c · default
  - fact: 'neutral: joining.note.host'
    text: 'What only the old state directory held does not return: server settings of that member, such as core.metrics_address, and backups stored on the server.'
  - fact: 'confirm: joining.confirm.off[m3] joining.confirm.loss'
    text: The old m3 is switched off or reinstalled, and will not return. I accept the losses above.
  - fact: 'identity: INSTANCE/default/data/web uuid-web NOWHERE'
    text: 'The plan relies on: INSTANCE/default/data/web uuid-web NOWHERE'
checksum: sha256-060bf493d4959aa865a4abfac6b9aab4bb88c2938e355950dd5a0ebb8d6ca1b6
