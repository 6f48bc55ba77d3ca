-- archives that members store; a row without an owner marks a file that its member is to delete
-- file: the archive's name on its member
-- expiry_date: NULL if it does not expire
-- whole: 0 while the archive is being written
CREATE TABLE backups (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    instance_id INTEGER REFERENCES instances (id) ON DELETE SET NULL,
    storage_volume_id INTEGER REFERENCES storage_volumes (id) ON DELETE SET NULL,
    node_id INTEGER NOT NULL REFERENCES nodes (id) ON DELETE CASCADE,
    file TEXT NOT NULL UNIQUE,
    name TEXT NOT NULL,
    creation_date TEXT NOT NULL,
    expiry_date TEXT,
    without_snapshots INTEGER NOT NULL,
    whole INTEGER NOT NULL DEFAULT 0,
    UNIQUE (instance_id, name),
    UNIQUE (storage_volume_id, name));
