/// Adds a checked server to a cluster, or replaces a dead member by it, and keeps their data; start
/// with [MembershipRequest] and [MembershipPlanner]. The subpackage `server` reads the server,
/// `check` compares it with the cluster, `data` finds where data comes back from, and `run` holds
/// the steps. The subpackage `token` joins a server by a token without those checks, and `cloud`
/// builds a cluster from nearby servers.
@NullMarked
package dev.pileus.model.join;

import org.jspecify.annotations.NullMarked;
