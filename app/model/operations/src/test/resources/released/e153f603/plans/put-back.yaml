# Run this plan with: pileus apply FILE
# An edited file is refused.
pileus_plan: 2
plan:
  title: Put files back into web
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
    put-back:
      from:
        folder: /tmp/pileus-released/files/20261229T020000Z
        id: ''
        cluster: ''
      archive: default/web
      instance:
        project: default
        name: web
      paths:
      - /motd
  consequences:
  - fact: 'step: /motd · putback.action.create · putback.plan.file[*, 2023-11-14 22:13, 0:0 0755]'
    text: /motd · Create · 5 B, 2023-11-14 22:13, 0:0 0755
  - fact: 'caution: putback.plan.namesake[default/web]'
    text: The backup is of another instance named default/web.
  - fact: 'caution: putback.plan.running[web]'
    text: web is running. Its programs may keep using or overwrite these files; stop it first if they belong to a database.
  - fact: 'caution: extract.running[default/web]'
    text: default/web was read while running, so a file that was being written may be corrupt.
  - fact: 'neutral: putback.plan.limits'
    text: Nothing is deleted, and equal content is not written again. A rewritten file loses its hard links and extended attributes. Folders and links do not keep their times.
  - fact: 'instance: planfile.fact.created[web, 1970-01-01T00:00:00Z]'
    text: web is the instance that was created on 1970-01-01 00:00.
  - fact: 'identity: default/web e8542f7fbaa8168a9b3c861747eca5a55612f232032d883356285fb191fcb87b'
    text: 'The plan relies on: default/web e8542f7fbaa8168a9b3c861747eca5a55612f232032d883356285fb191fcb87b'
checksum: sha256-2b7eaf55467abd0e96d2fba6a6dea0371d15d2731f9dcfb79438e5e8ccd33bdf
