package dev.pileus.model.members.maintenance;

import dev.pileus.api.ClusterMember;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerClient;
import dev.pileus.client.Timeouts;
import dev.pileus.model.forecast.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Reads the true state of a cluster's database, apart from the console's image.
///
/// @param down the members whose daemons do not run; a live view
record DatabaseWitness(ServerClient server, Set<String> down) {
    private static final Duration BRIEF = Duration.ofSeconds(5);

    Quorum quorum() {
        var voters = server.members().list().stream().filter(ClusterMember::isVoter).toList();
        return Quorum.counted(
                (int) voters.stream().filter(one -> !down.contains(one.serverName())).count(),
                voters.size());
    }

    /// Returns whether a member that runs votes despite a role.
    boolean hasVoterWith(String role) {
        return server.members().list().stream()
                .filter(one -> one.roles().contains(role) && !down.contains(one.serverName()))
                .anyMatch(ClusterMember::isVoter);
    }

    /// Creates and deletes a group, which needs the database but no other member.
    boolean writes() {
        var name = "probe-" + Long.toHexString(System.nanoTime());
        try {
            var groups = server.within(new Timeouts(BRIEF, BRIEF, BRIEF)).groups();
            groups.create(name, "", List.of());
            groups.delete(name);
            return true;
        } catch (ClientException failure) {
            return false;
        }
    }
}
