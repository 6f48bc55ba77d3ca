-- settings: description, config and ports as JSON, in the shape of the API
CREATE TABLE networks_forwards (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    network_id INTEGER NOT NULL REFERENCES networks (id) ON DELETE CASCADE,
    node_id INTEGER NOT NULL REFERENCES nodes (id) ON DELETE CASCADE,
    listen_address TEXT NOT NULL,
    settings TEXT NOT NULL,
    UNIQUE (node_id, listen_address));
