-- The address that each member has in the underlay of a bridge in fan mode.
CREATE TABLE networks_fan_members (
    network_id INTEGER NOT NULL REFERENCES networks (id) ON DELETE CASCADE,
    node_id INTEGER NOT NULL REFERENCES nodes (id) ON DELETE CASCADE,
    address TEXT NOT NULL,
    PRIMARY KEY (network_id, node_id));

-- The host names, in lower case, in the DHCP leases that each member has issued on a fan.
CREATE TABLE networks_fan_names (
    network_id INTEGER NOT NULL REFERENCES networks (id) ON DELETE CASCADE,
    node_id INTEGER NOT NULL REFERENCES nodes (id) ON DELETE CASCADE,
    name TEXT NOT NULL,
    address TEXT NOT NULL,
    PRIMARY KEY (network_id, node_id, name));
