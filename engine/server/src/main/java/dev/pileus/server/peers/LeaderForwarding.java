package dev.pileus.server.peers;

import dev.pileus.api.ApiException;
import dev.pileus.base.Retry;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersService;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Request;
import java.time.Duration;
import java.util.OptionalLong;

/// Forwards requests that only the database leader can handle.
public final class LeaderForwarding {
    private static final int TRIES = 30;
    private static final int ELECTION_TRIES = 100;
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(100);

    private final ClusterPeers peers;
    private final MembersService members;
    private final Forwarder forwarder;

    public LeaderForwarding(ClusterPeers peers, MembersService members, Forwarder forwarder) {
        this.peers = peers;
        this.members = members;
        this.forwarder = forwarder;
    }

    /// Returns whether this member is the leader, after waiting up to 10 seconds for an election to
    /// end. A member that has just been elected cannot change roles until its first entry is
    /// committed.
    public boolean awaitHere() {
        Retry.every(BETWEEN_TRIES).times(ELECTION_TRIES + 1).until(() -> !isElecting());
        return isHere();
    }

    private boolean isElecting() {
        return peers.roles().leader().isEmpty()
                || (isHere() && !peers.database().current().leads());
    }

    private boolean isHere() {
        return peers.roles().isLeader(peers.here().id());
    }

    /// Forwards a request to the leader. A request is forwarded at most once.
    ///
    /// @throws ApiException 503 if another member already forwarded it, or no leader is known
    ///   within about 3 seconds
    public ApiResponse forward(Request request) {
        if (request.caller().isMember()) {
            throw leaderless();
        }
        return forward(request, awaitLeader().orElseThrow(LeaderForwarding::leaderless));
    }

    /// Polls briefly for the leader, which is unknown during an election and just after a join.
    private OptionalLong awaitLeader() {
        return Retry.every(BETWEEN_TRIES)
                .times(TRIES + 1)
                .poll(() -> peers.roles().leader(), OptionalLong::isPresent);
    }

    /// Forwards a request to the leader with the given id.
    ///
    /// @throws ApiException 503 if no member has that id
    public ApiResponse forward(Request request, long leader) {
        var name =
                members.members().stream()
                        .filter(member -> member.id() == leader)
                        .map(Member::name)
                        .findFirst()
                        .orElseThrow(LeaderForwarding::leaderless);
        return forwarder.forward(request, name);
    }

    /// Returns the 503 error for a database without a leader.
    public static ApiException leaderless() {
        return new ApiException(503, "The database has no leader at the moment");
    }
}
