pileus_record: 1
container:
  architecture: x86_64
  config:
    user.note: after
    volatile.apply_template: create
    volatile.idmap.base: '0'
    volatile.uuid: 5d05bdf1-15f7-44eb-983e-4fd0d19f119e
    volatile.uuid.generation: 5d05bdf1-15f7-44eb-983e-4fd0d19f119e
  created_at: '2027-01-05T14:22:46.285692842Z'
  description: ''
  devices:
    root:
      path: /
      pool: local
      type: disk
  ephemeral: false
  expanded_config:
    user.note: after
    volatile.apply_template: create
    volatile.idmap.base: '0'
    volatile.uuid: 5d05bdf1-15f7-44eb-983e-4fd0d19f119e
    volatile.uuid.generation: 5d05bdf1-15f7-44eb-983e-4fd0d19f119e
  expanded_devices:
    root:
      path: /
      pool: local
      type: disk
  last_used_at: '1970-01-01T00:00:00Z'
  location: none
  name: db
  profiles:
  - default
  project: default
  snapshots: null
  state: null
  stateful: false
  status: Stopped
  status_code: 102
  type: container
snapshots:
- architecture: x86_64
  config:
    user.note: before
    volatile.apply_template: create
    volatile.idmap.base: '0'
    volatile.uuid: 5d05bdf1-15f7-44eb-983e-4fd0d19f119e
    volatile.uuid.generation: 5d05bdf1-15f7-44eb-983e-4fd0d19f119e
  created_at: '2027-01-05T14:22:46.682845809Z'
  description: ''
  devices:
    root:
      path: /
      pool: local
      type: disk
  ephemeral: false
  expanded_config:
    user.note: before
    volatile.apply_template: create
    volatile.idmap.base: '0'
    volatile.uuid: 5d05bdf1-15f7-44eb-983e-4fd0d19f119e
    volatile.uuid.generation: 5d05bdf1-15f7-44eb-983e-4fd0d19f119e
  expanded_devices:
    root:
      path: /
      pool: local
      type: disk
  expires_at: '0001-01-01T00:00:00Z'
  last_used_at: '1970-01-01T00:00:00Z'
  name: first
  profiles:
  - default
  size: -1
  stateful: false
pool:
  config: {}
  driver: dir
  name: local
volume:
  config: {}
  description: ''
  name: db
  type: container
  used_by: []
  location: none
  content_type: filesystem
  project: default
  created_at: '2027-01-05T14:22:46.285692842Z'
volume_snapshots:
- name: first
  description: ''
  config: {}
  content_type: filesystem
  created_at: '2027-01-05T14:22:46.682845809Z'
  expires_at: '0001-01-01T00:00:00Z'
