/// Runs commands as root on the members' hosts, and keeps the saved access to them. Start with
/// [Hosts] and [SavedHosts]. The subpackage `services` asks Ceph, OVN and the other services on
/// those hosts.
@NullMarked
package dev.pileus.model.hosts;

import org.jspecify.annotations.NullMarked;
