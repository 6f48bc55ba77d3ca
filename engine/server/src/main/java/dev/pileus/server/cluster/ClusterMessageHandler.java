package dev.pileus.server.cluster;

import dev.pileus.api.ApiException;
import dev.pileus.database.DatabaseException;
import dev.pileus.domain.members.Liveness;
import dev.pileus.domain.members.RolesService;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.server.cluster.CertificateRollout.Step;
import dev.pileus.server.cluster.ClusterMembership.Leave;
import dev.pileus.server.cluster.MemberTasks.Departing;
import dev.pileus.server.cluster.MemberTasks.Started;
import dev.pileus.server.cluster.MemberTasks.Stopping;
import dev.pileus.server.peers.ClusterPeers;
import dev.pileus.server.peers.HeartbeatDocument;
import java.time.InstantSource;

/// Handles the cluster's control messages: heartbeats, start and stop notices, leave requests and
/// certificate rollout.
public final class ClusterMessageHandler {
    private final ClusterPeers peers;
    private final Liveness liveness;
    private final RolesService roles;
    private final ClusterMembership membership;
    private final CertificateRollout certificates;
    private final RecoveredDatabase recovered;

    public ClusterMessageHandler(
            ClusterPeers peers,
            Liveness liveness,
            RolesService roles,
            ClusterMembership membership,
            CertificateRollout certificates,
            InstantSource time) {
        this.certificates = certificates;
        this.recovered = new RecoveredDatabase(peers, time);
        this.peers = peers;
        this.liveness = liveness;
        this.roles = roles;
        this.membership = membership;
    }

    /// Registers the handlers of the cluster's control messages, such as heartbeats and leave
    /// requests.
    public void answer(MessageHandlers handlers) {
        handlers.on(HeartbeatDocument.class, (beat, stream) -> hear(beat))
                .on(
                        Started.class,
                        (started, stream) -> {
                            liveness.heard(started.member());
                            roles.started(started.member());
                            return new Done();
                        })
                .on(
                        Departing.class,
                        (departing, stream) -> {
                            roles.stopping(departing.member());
                            return new Done();
                        })
                .on(Stopping.class, (stopping, stream) -> relieve(stopping.member()))
                .on(
                        RoleRequest.class,
                        (request, stream) -> {
                            roles.rebalance();
                            return new RoleRequest.Assigned(peers.roles().of(request.member()));
                        })
                .on(
                        Leave.class,
                        (leave, stream) -> {
                            membership.leave();
                            return new Done();
                        })
                .on(
                        Step.class,
                        (step, stream) -> {
                            certificates.take(step);
                            return new Done();
                        });
    }

    /// Reassigns a stopping member's database voter role; 503 if that fails, as when the leader is
    /// stopping too.
    private Done relieve(long member) {
        try {
            roles.beforeStop(member);
            return new Done();
        } catch (DatabaseException e) {
            throw new ApiException(503, String.valueOf(e.getMessage()));
        }
    }

    private Done hear(HeartbeatDocument document) {
        if (!peers.shares(document.group())) {
            recovered.heardOf(document);
            throw new ApiException(
                    409,
                    "This member's database is not that of %s any more: it has to follow"
                            .formatted(document.group()));
        }
        var beat = document.beat();
        liveness.told(beat.silentTo(peers.here().id()));
        peers.told(beat.database());
        // Fails the heartbeat if this member's database has failed, so that the member counts as
        // offline and its database role is reassigned.
        peers.database()
                .current()
                .failure()
                .ifPresent(failure -> {
                    throw failure;
                });
        return new Done();
    }
}
