package dev.pileus.server.cluster;

import dev.pileus.api.ApiException;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.RemovalService;
import dev.pileus.domain.members.RolesService;
import dev.pileus.domain.peers.Peers;
import dev.pileus.server.cluster.ClusterMembership.Leave;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Request;
import dev.pileus.server.peers.ClusterPeers;
import dev.pileus.server.peers.LeaderForwarding;

/// Removes members from the cluster: the leader checks the member, demotes it, requests that it
/// leave, and deletes it. Other members forward the request to the leader.
public final class RemovalProcedure {
    private static final int HANDOVERS = 3;

    private final ClusterPeers peers;
    private final Peers client;
    private final LeaderForwarding leader;
    private final RemovalService removal;
    private final RolesService roles;
    private final EventHub events;

    public RemovalProcedure(
            ClusterPeers peers,
            Peers client,
            LeaderForwarding leader,
            RemovalService removal,
            RolesService roles,
            EventHub events) {
        this.peers = peers;
        this.client = client;
        this.leader = leader;
        this.removal = removal;
        this.roles = roles;
        this.events = events;
    }

    /// Handles `DELETE /1.0/cluster/members/NAME`, and responds once the member has been removed.
    ApiResponse remove(Request request) {
        var force = isForced(request);
        var member = removal.check(request.parameter("name"), force);
        if (!leader.awaitHere()) {
            return leader.forward(request);
        }
        if (member.id() == peers.here().id()) {
            return leader.forward(request, handLeadOver());
        }
        try {
            remove(member, force);
        } catch (DatabaseException e) {
            throw unfinished(e);
        }
        return ApiResponse.done();
    }

    static boolean isForced(Request request) {
        return request.query("force").equals("1") || request.query("force").equals("true");
    }

    /// Transfers the database leadership to another member, and returns the new leader's id. Tries
    /// up to three times: on a busy host a transfer may time out, and may still take effect
    /// afterwards.
    private long handLeadOver() {
        var own = peers.here().id();
        for (var attempt = 1; ; attempt++) {
            try {
                return leader.awaitHere()
                        ? roles.handLeadOver(own).orElseThrow(LeaderForwarding::leaderless)
                        : peers.roles().leader().orElseThrow(LeaderForwarding::leaderless);
            } catch (DatabaseException e) {
                if (attempt == HANDOVERS) {
                    throw unfinished(e);
                }
            }
        }
    }

    private static ApiException unfinished(DatabaseException cause) {
        return new ApiException(
                503,
                "The removal did not finish; check the members and try again: "
                        + cause.getMessage());
    }

    private void leave(Member member) {
        removal.whileClosed(
                member,
                () ->
                        roles.without(
                                member.id(),
                                () -> {
                                    removal.beginFarewell(member);
                                    client.ask(member, new Leave());
                                    removal.remove(member.name(), false);
                                }));
    }

    private void remove(Member member, boolean force) {
        if (!force && !client.answers(member)) {
            throw new ApiException(
                    500,
                    "Cannot reach member \"%s\" to have it leave; a forced removal leaves it alone"
                            .formatted(member.name()));
        }
        if (force) {
            roles.without(member.id(), () -> removal.remove(member.name(), true));
        } else {
            leave(member);
        }
        events.publish(
                LifecycleEvent.of(
                        "cluster-member-removed", Urls.of("cluster", "members", member.name())));
    }
}
