package dev.pileus.server.cluster;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.base.Retry;
import dev.pileus.domain.members.roles.DatabaseRole;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Peers;
import dev.pileus.server.peers.ClusterPeers;
import java.time.Duration;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks the leader to assign the database roles now, for a member that has just joined.
@JsonTypeName("RoleRequest")
record RoleRequest(long member) implements Message<RoleRequest.Assigned> {
    private static final Logger LOG = LoggerFactory.getLogger(RoleRequest.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final int POLLS = 500;

    /// The leader's reply: the database role that the joined member has after the assignment.
    record Assigned(DatabaseRole role) {}

    @Override
    public Class<Assigned> answer() {
        return Assigned.class;
    }

    /// Returns two minutes, which allows for sending a database snapshot to the new member.
    @Override
    public Duration timeout() {
        return Duration.ofMinutes(2);
    }

    /// Asks the leader to assign this newly joined member its database role, and waits until the
    /// member reports that role. A failure is only logged: the join is complete, and the leader's
    /// next round assigns the role.
    static void awaitRole(ClusterPeers peers, Peers client) {
        var own = peers.here().id();
        var leader = peers.roles().leader();
        try {
            peers.book().holders().stream()
                    .filter(holder -> leader.equals(OptionalLong.of(holder.id())))
                    .findFirst()
                    .map(holder -> client.ask(holder, new RoleRequest(own)))
                    .ifPresent(assigned -> awaitReported(peers, own, assigned.role()));
        } catch (ApiException e) {
            LOG.warn("This member gets its database role later: {}", e.text());
        }
    }

    private static void awaitReported(ClusterPeers peers, long own, DatabaseRole role) {
        Retry.every(POLL_INTERVAL).times(POLLS).until(() -> peers.roles().of(own) == role);
    }
}
