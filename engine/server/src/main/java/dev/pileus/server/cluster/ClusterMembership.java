package dev.pileus.server.cluster;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.domain.Urls;
import dev.pileus.domain.config.ListenAddress;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.members.ClusterChange;
import dev.pileus.domain.members.ClusterService;
import dev.pileus.domain.members.JoinService;
import dev.pileus.domain.members.JoinService.JoinRequest;
import dev.pileus.domain.members.Liveness;
import dev.pileus.domain.members.MemberHooks;
import dev.pileus.domain.members.MemberVersion.EngineRelease;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Peers;
import dev.pileus.server.peers.ClusterPeers;
import dev.pileus.server.peers.DatabaseOpener;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.IdentityPem;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Bootstraps, joins and leaves a cluster, one change at a time. See section 8.2 of
/// `app/docs/contract.md`.
public final class ClusterMembership {
    private final ClusterPeers peers;
    private final Peers client;
    private final MemberEndpoints endpoints;
    private final ClusterService cluster;
    private final JoinService joins;
    private final List<MemberHooks> hooks;
    private final OperationsService operations;
    private final EventHub events;
    private final Liveness liveness;
    private final EngineRelease release;
    private final String architecture;
    private final Supplier<ClientIdentity> newIdentity;

    /// Creates the service.
    ///
    /// @param architecture this host's architecture
    /// @param newIdentity generates the certificate and key of a new cluster
    public ClusterMembership(
            ClusterPeers peers,
            Peers client,
            MemberEndpoints endpoints,
            ClusterService cluster,
            JoinService joins,
            List<MemberHooks> hooks,
            OperationsService operations,
            EventHub events,
            Liveness liveness,
            EngineRelease release,
            String architecture,
            Supplier<ClientIdentity> newIdentity) {
        this.peers = peers;
        this.client = client;
        this.endpoints = endpoints;
        this.cluster = cluster;
        this.joins = joins;
        this.hooks = List.copyOf(hooks);
        this.operations = operations;
        this.events = events;
        this.liveness = liveness;
        this.release = release;
        this.architecture = architecture;
        this.newIdentity = newIdentity;
    }

    /// Starts an operation that creates a cluster with this server as its first member.
    ///
    /// @throws ApiException 400 if the server is already clustered or has no non-wildcard address
    public Operation bootstrap(String name) {
        requireStandalone();
        var address = ownAddress();
        return operations.start(
                BackgroundTask.of(
                        "Creating bootstrap node",
                        progress -> alone(() -> bootstrap(name, address, progress))));
    }

    /// Starts an operation that joins a cluster.
    ///
    /// @throws ApiException 400 if the server is already clustered or `cluster.https_address` is
    ///   set to another address
    public Operation join(ClusterChange.Join join) {
        requireStandalone();
        requireCovered(join.address());
        return operations.start(
                BackgroundTask.of("Joining cluster", progress -> alone(() -> enter(join))));
    }

    /// Deletes this server's cluster state without notifying the other members. Does nothing on a
    /// standalone server.
    public void leave() {
        if (!peers.here().isClustered()) {
            return;
        }
        alone(() -> {
            new LeaveProcedure(peers, endpoints, hooks).run();
            liveness.told(Map.of());
        });
        events.publish(LifecycleEvent.of("cluster-disabled", "/1.0/cluster"));
    }

    /// Requests that a member leave the cluster because it is being removed.
    @JsonTypeName("ClusterMembership.Leave")
    record Leave() implements Message.Command, Message.Unversioned {}

    private void bootstrap(String name, ListenAddress address, Progress progress) {
        requireStandalone();
        var identity = newIdentity.get();
        peers.identity().save(identity);
        endpoints.listen(address);
        cluster.bootstrap(peers.here().id(), name, address, peers.tls().own().certificate());
        endpoints.present(identity);
        peers.tls().expect(identity.fingerprint());
        peers.here().changed();
        progress.put("certificate", IdentityPem.of(identity).certificate());
        events.publish(LifecycleEvent.of("cluster-enabled", "/1.0/cluster"));
    }

    private void enter(ClusterChange.Join join) {
        requireStandalone();
        var request =
                new JoinRequest(
                        join.name(),
                        join.address().text(),
                        release.name(),
                        release.version().schema(),
                        release.version().apiExtensions(),
                        architecture,
                        join.memberConfig());
        var joining = hooks.stream().map(MemberHooks::beforeJoin).toList();
        JoinFailures.explain(
                new JoinProcedure(peers, endpoints, joins, joining, join, request)::run);
        liveness.told(Map.of());
        RoleRequest.awaitRole(peers, client);
        events.publish(
                LifecycleEvent.of(
                        "cluster-member-added", Urls.of("cluster", "members", join.name())));
    }

    private void requireStandalone() {
        if (peers.here().isClustered()) {
            throw new ApiException(400, "This server is already clustered");
        }
    }

    /// Returns the address at which other members will reach this server once it has bootstrapped
    /// the cluster; 400 if it is unset or a wildcard.
    private ListenAddress ownAddress() {
        var text =
                endpoints.clusterAddress().isEmpty()
                        ? endpoints.httpsAddress()
                        : endpoints.clusterAddress();
        return ListenAddress.parse(text)
                .filter(address -> !text.isEmpty() && !address.isWildcard())
                .orElseThrow(() ->
                        new ApiException(
                                400,
                                "Cannot use wildcard core.https_address \"%s\" for cluster.https_address. Please specify a new cluster.https_address or core.https_address"
                                        .formatted(text)));
    }

    private void requireCovered(ListenAddress address) {
        var listening = endpoints.clusterAddress();
        if (!listening.isEmpty() && !ListenAddress.isSame(listening, address.text())) {
            throw new ApiException(
                    400,
                    "Server address \"%s\" is not covered by \"%s\" from \"cluster.https_address\""
                            .formatted(address.text(), listening));
        }
    }

    private synchronized void alone(Runnable change) {
        change.run();
    }

    /// Turns a member into a standalone server: deletes all cluster state but keeps its listen
    /// addresses.
    private static final class LeaveProcedure {
        private static final Logger LOG = LoggerFactory.getLogger(LeaveProcedure.class);

        private final ClusterPeers peers;
        private final MemberEndpoints endpoints;
        private final List<MemberHooks> hooks;

        LeaveProcedure(ClusterPeers peers, MemberEndpoints endpoints, List<MemberHooks> hooks) {
            this.peers = peers;
            this.hooks = hooks;
            this.endpoints = endpoints;
        }

        void run() {
            hooks.forEach(LeaveProcedure::leave);
            var databases = peers.databases();
            peers.database()
                    .change(() -> {
                        databases.folders().beginLeaving();
                        databases.folders().deleteCurrent();
                        peers.local().become(DatabaseOpener.FIRST, List.of());
                        peers.book().renew(List.of());
                        return databases.form();
                    });
            peers.identity().delete();
            databases.folders().endLeaving();
            var own = peers.tls().own();
            endpoints.present(own);
            peers.tls().expect(own.fingerprint());
            peers.here().changed();
            peers.changed();
        }

        /// Runs a hook that removes cluster state from this host. A failure is only logged, since
        /// the cluster has already released this member.
        private static void leave(MemberHooks owner) {
            try {
                owner.leave();
            } catch (ApiException e) {
                LOG.warn("Something of the cluster stays on this host: {}", e.text());
            }
        }
    }
}
