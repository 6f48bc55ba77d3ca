# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 1
plan:
  title: Form a cluster with m1
  saved_at: '2026-11-20T15:42:10Z'
  cluster:
    name: prod
    address: https://m1:8443
    certificate: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    members:
    - ''
  request:
    cluster.form:
      wanted:
        name: m1
        address: m1:8443
        cluster_address: m1:8443
        pool: ''
        root: ''
        bridge: ''
  consequences:
  - fact: 'step: m1:8443 · formation.step.address'
    text: m1:8443 · listen on this address
  - fact: 'step: m1 · formation.step.cluster'
    text: m1 · become the first member
checksum: sha256-b04ea530540ecbf311729e2965b05d4dbdfca8cf172046d9d47c88629aacadfc
