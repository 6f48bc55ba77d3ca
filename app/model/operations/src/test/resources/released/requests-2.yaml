# The requests that ReleasedPlans saves for the release of format 2, by file name.
archive-export:
  archive.export: {subject: {instance: {project: default, name: web}}, file: web.tar.gz, with_snapshots: true}
archive-import-instance:
  archive.import-instance: {subject: {project: default, name: new}, file: web.tar.gz, pool: default, member: m2}
archive-import-volume:
  archive.import-volume: {subject: {pool: default, project: default, name: new, location: m2}, file: data.tar.gz}
schedule:
  schedule: {subject: {instance: {project: default, name: web}}, changes: {snapshots.schedule: '@daily'}}
copy-from-snapshot:
  copy.from-snapshot: {instance: {project: default, name: web}, copy: {snapshot: before, name: new, target: m3}, starts: true}
copy-publish:
  copy.publish: {instance: {project: default, name: web}, publication: {snapshot: before, alias: new}}
copy-rebuild:
  copy.rebuild: {instance: {project: default, name: web}, source: {type: image, alias: debian}}
copy-to-pool:
  copy.to-pool: {instance: {project: default, name: web}, move: {pool: spare}}
copy-to-project:
  copy.to-project: {instance: {project: default, name: web}, move: {project: team}}
field-edit:
  field-edit: {subject: {instance: {project: default, name: web}}, changes: [{field: {section: config, name: limits.cpu}, after: {'': '2'}}]}
iso-eject:
  iso.eject: {instance: {project: default, name: old}, device: logs}
iso-upload:
  iso.upload: {subject: {pool: default, project: default, name: debian, location: m2}, file: debian.iso}
resource-create:
  resource.create: {subject: {acl: {project: default, name: new}}, content: {acl: {description: New}}}
resource-delete:
  resource.delete: {subjects: [{acl: {project: default, name: web}}]}
resource-edit:
  resource.edit: {subject: {acl: {project: default, name: web}}, content: {acl: {description: edited}}, etag: e1}
