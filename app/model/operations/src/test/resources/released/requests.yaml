# The requests that ReleasedPlans saves, by file name.
access-issue-token:
  access.issue-token: {name: ci, scope: {restricted: true, projects: [team]}}
access-restrict-client:
  access.restrict-client: {fingerprint: of laptop, after: {restricted: true, projects: [team]}}
access-revoke-client:
  access.revoke-client: {fingerprint: of laptop}
access-revoke-trust-token:
  access.revoke-trust-token: {name: guest, operation: trust}
cluster-form:
  cluster.form: {wanted: {name: m1, address: 'm1:8443', cluster_address: 'm1:8443'}}
cluster-revoke-token:
  cluster.revoke-token: {name: m5}
config-of-image:
  config.of-image: {subject: {project: default, fingerprint: abcdef012345}, etag: e1, update: {is_public: true, expires_at: '2027-01-01T00:00:00Z'}}
config-of-instance:
  config.of-instance: {subject: {project: default, name: web}, update: {description: edited, config: {user.note: edited}}, etag: e1}
config-of-member:
  config.of-member: {subject: {name: m2}, etag: e1, update: {description: edited, roles: [database], groups: [default], failure_domain: default}}
config-of-network:
  config.of-network: {subject: {project: default, name: lan}, update: {description: edited, config: {user.note: edited}}, etag: e1}
config-of-pool:
  config.of-pool: {subject: {name: default}, update: {description: edited, config: {user.note: edited}}, etag: e1}
config-of-profile:
  config.of-profile: {subject: {project: default, name: base}, update: {description: edited, config: {user.note: edited}}, etag: e1}
config-of-project:
  config.of-project: {subject: {name: team}, update: {description: edited, config: {user.note: edited}}, etag: e1}
definition-create-profile:
  definition.create-profile: {project: default, name: new, description: New}
definition-create-project:
  definition.create-project: {name: new, description: New, config: {features.images: 'false'}}
definition-define-network:
  definition.define: {wanted: {kind: network, project: default, name: br1, type: bridge, config: {ipv6.address: none}}}
definition-define-pool:
  definition.define: {wanted: {kind: pool, name: new, type: dir, members: {m1: {source: /srv/new}}}}
definition-delete-image:
  definition.delete: {entities: [{image: {project: default, fingerprint: abcdef012345}}]}
definition-delete-network:
  definition.delete: {entities: [{network: {project: default, name: spare}}]}
definition-delete-profile:
  definition.delete: {entities: [{profile: {project: default, name: spare}}]}
definition-delete-project:
  definition.delete: {entities: [{project: {name: team}}]}
definition-delete-storage-pool:
  definition.delete: {entities: [{storage-pool: {name: spare}}]}
group-create:
  group.create: {name: new, description: New, members: [m1]}
group-delete:
  group.delete: {name: empty}
group-edit:
  group.edit: {name: gpu, new_name: cuda, description: edited, added: [m1], removed: [m3]}
image-add-alias:
  image.add-alias: {subject: {project: default, fingerprint: abcdef012345}, alias: new}
image-copy:
  image.copy: {project: default, cluster: lab, name: alpine, alias: new}
image-download:
  image.download: {project: default, server: 'https://images.example.org', name: alpine, alias: new}
image-remove-alias:
  image.remove-alias: {subject: {project: default, fingerprint: abcdef012345}, alias: debian}
image-upload:
  image.upload: {project: default, file: image.tar, alias: new}
instance-change-power-freeze:
  instance.change-power: {instances: [{project: default, name: web}], last_start: '1970-01-01T00:00:00Z', power: freeze}
instance-change-power-restart:
  instance.change-power: {instances: [{project: default, name: web}], last_start: '1970-01-01T00:00:00Z', power: restart}
instance-change-power-start:
  instance.change-power: {instances: [{project: default, name: old}], last_start: '1970-01-01T00:00:00Z', power: start}
instance-change-power-stop:
  instance.change-power: {instances: [{project: default, name: web}], last_start: '1970-01-01T00:00:00Z', power: stop}
instance-change-power-unfreeze:
  instance.change-power: {instances: [{project: default, name: frozen}], last_start: '1970-01-01T00:00:00Z', power: unfreeze}
instance-create:
  instance.create: {project: default, target: m3, starts: true, instance: {name: new, type: container, source: {type: image, alias: debian}}}
instance-delete:
  instance.delete: {instances: [{project: default, name: old}, {project: default, name: web}]}
instance-delete-snapshot:
  instance.delete-snapshot: {instance: {project: default, name: web}, snapshot: before}
instance-move:
  instance.move: {instances: [{project: default, name: web}], member: m3}
instance-rename:
  instance.rename: {instance: {project: default, name: old}, name: new}
instance-revert:
  instance.revert: {instance: {project: default, name: web}, snapshot: before}
instance-snapshot:
  instance.snapshot: {instances: [{project: default, name: web}], snapshot: new}
member-add-to-group:
  member.add-to-group: {members: [m1], group: gpu}
member-edit:
  member.edit: {changes: [{member: m2, before: {roles: [database], groups: [default], failure_domain: default}, after: {description: edited, roles: [database], groups: [default], failure_domain: default}}]}
member-evacuate:
  member.evacuate: {member: m2, mode: automatic}
member-evacuate-stop:
  member.evacuate: {member: m1, mode: stop}
member-remove:
  member.remove: {member: m3}
member-restore:
  member.restore: {member: m4, mode: everything}
member-set-domain:
  member.set-domain: {members: [m2], domain: rack2}
settings:
  settings: {changes: [{key: oidc.issuer, after: 'https://login.example.org'}, {key: cluster.offline_threshold, after: '30'}]}
settings-healing:
  settings: {changes: [{key: cluster.healing_threshold, after: '60'}]}
volume-attach:
  volume.attach: {subject: {pool: default, project: default, name: data, location: m1}, instance: {project: default, name: db}, path: /data}
volume-batch:
  volume.batch: {kind: delete, volumes: [{pool: default, project: default, name: data, location: m1}]}
volume-copy:
  volume.copy: {subject: {pool: default, project: default, name: data, location: m1}, pool: spare, name: new, member: m2}
volume-create:
  volume.create: {subject: {pool: default, project: default, name: new, location: m1}, content_type: filesystem, size: 1GiB}
volume-delete:
  volume.delete: {subject: {pool: default, project: default, name: data, location: m1}}
volume-delete-snapshot:
  volume.delete-snapshot: {subject: {pool: default, project: default, name: data, location: m1}, snapshot: before}
volume-detach:
  volume.detach: {subject: {pool: default, project: default, name: logs, location: m1}, instance: {project: default, name: old}}
volume-move:
  volume.move: {subject: {pool: default, project: default, name: data, location: m1}, member: m2}
volume-resize:
  volume.resize: {subject: {pool: default, project: default, name: data, location: m1}, size: 2GiB}
volume-revert:
  volume.revert: {subject: {pool: default, project: default, name: data, location: m1}, snapshot: before}
volume-snapshot:
  volume.snapshot: {subject: {pool: default, project: default, name: data, location: m1}, snapshot: new}
warning-acknowledge:
  warning: {kind: acknowledge, uuids: [w1]}
warning-delete:
  warning: {kind: delete, uuids: [w1]}
