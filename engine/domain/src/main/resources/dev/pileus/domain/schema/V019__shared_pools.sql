-- Instances on shared pools that are being taken from an offline member.
-- stage: WAITING for a target, FENCING the source, or STARTING the moved instance
-- healing: 0 if a user asked for the move
-- error: why the last attempt failed
CREATE TABLE instances_takeovers (
    instance_id INTEGER PRIMARY KEY REFERENCES instances (id) ON DELETE CASCADE,
    source_id INTEGER NOT NULL,
    target_id INTEGER NOT NULL,
    stage TEXT NOT NULL,
    healing INTEGER NOT NULL,
    error TEXT NOT NULL);

-- Volumes of shared pools that a member may have mounted, and has lost or is to lose by fencing.
-- node_id refers to nothing: a removed member must still be fenced
-- owner_id: the row in instances or storage_volumes, which may be gone
-- name: the volume's name in the pool at that time
CREATE TABLE stale_mounts (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    node_id INTEGER NOT NULL,
    kind TEXT NOT NULL,
    owner_id INTEGER NOT NULL,
    pool TEXT NOT NULL,
    name TEXT NOT NULL,
    fenced INTEGER NOT NULL,
    UNIQUE (node_id, kind, owner_id, pool, name));
