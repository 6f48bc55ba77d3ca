# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Change the access of laptop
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
    access.restrict-client:
      fingerprint: of laptop
      before:
        restricted: false
        projects: []
      after:
        restricted: true
        projects:
        - team
  consequences:
  - fact: 'step: laptop · access.restrict.action[laptop, access.scope.full, access.scope.projects[1, team], of laptop]'
    text: laptop · full access → project team
  - fact: 'caution: access.remark.openProject[team] access.remark.openProject.detail[team]'
    text: 'Not every project confines its users: team. Without restricted=true on a project, a client can start a privileged container in it and become root on a member.'
checksum: sha256-97ed38c83d3820539736e3eb493c8bb48d81925c72adf02f013c16c32a64362c
