# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Replace the cluster certificate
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
    cluster-certificate:
      fingerprint: be981166afed36e5108c487c7e36faacf277318f01699cbcbc0fae3a08118be2
      files:
        certificate: /tmp/pileus-released/pair/cluster.crt
        key: /tmp/pileus-released/pair/cluster.key
  consequences:
  - fact: 'step: aaaaaaaaaaaa · certificate.plan.step[be981166afed] · certificate.plan.effect[be981166afed]'
    text: aaaaaaaaaaaa · Replace with be981166afed · Other clients will have to accept the new certificate
  - fact: 'identity: be981166afed36e5108c487c7e36faacf277318f01699cbcbc0fae3a08118be2'
    text: 'The plan relies on: be981166afed36e5108c487c7e36faacf277318f01699cbcbc0fae3a08118be2'
checksum: sha256-de66c5731f9c3b259e2b0ea9f3bb73ae234dad70c40d6ff5bcab2df64f6e544b
