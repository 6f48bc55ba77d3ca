/// Adds a member by a join token, which is used either by hand on the server or through that
/// server's API, and forms a new cluster on a standalone server. Start with [JoinPlan] and
/// [JoinRunner] for a join, and with [FormationRequest] for a new cluster.
@NullMarked
package dev.pileus.model.join.token;

import org.jspecify.annotations.NullMarked;
