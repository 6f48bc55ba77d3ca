# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Issue a trust token for ci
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
    access.issue-token:
      name: ci
      scope:
        restricted: true
        projects:
        - team
  consequences:
  - fact: 'step: ci · access.issue.action[ci, access.scope.projects[1, team]] · access.expiry.never'
    text: 'ci · Issue a token: project team · never expires'
  - fact: 'caution: access.remark.openProject[team] access.remark.openProject.detail[team]'
    text: 'Not every project confines its users: team. Without restricted=true on a project, a client can start a privileged container in it and become root on a member.'
  - fact: 'caution: settings.caution.trustTokens settings.caution.trustTokens.detail'
    text: Trust tokens do not expire. A token that is forgotten gives access until it is used or revoked.
checksum: sha256-54bfe31b25e486a8bef93aa530e2ba148dca6021fdff7ae85816ae367dfef937
