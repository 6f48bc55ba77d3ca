# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Publish web/before as new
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
    copy.publish:
      instance:
        project: default
        name: web
      publication:
        snapshot: before
        alias: new
        description: ''
  consequences:
  - fact: 'step: web/before · copies.publish.run · copies.effect.none'
    text: web/before · Publish · nothing will stop
  - fact: 'caution: copies.publish.secrets[default]'
    text: The image will hold every file, including keys and passwords. All users of the images of project default can read them.
  - fact: 'instance: planfile.fact.created[web, 2026-01-01T00:00:00Z]'
    text: web is the instance that was created on 2026-01-01 00:00.
checksum: sha256-e8e80be9423e792c41a9b5eac4e05078cd13ba158cc05b7cd294957f10f8d41a
