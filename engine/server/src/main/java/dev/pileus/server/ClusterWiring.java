package dev.pileus.server;

import dev.pileus.domain.Schema;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.certificates.Admission.MemberTokens;
import dev.pileus.domain.certificates.MemberTrust;
import dev.pileus.domain.certificates.MemberTrust.MemberCertificates;
import dev.pileus.domain.evacuation.EvacuationService;
import dev.pileus.domain.groups.GroupsService;
import dev.pileus.domain.groups.GroupsService.GroupUses;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.rules.InstanceReferences;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.members.ClusterService;
import dev.pileus.domain.members.ClusterSettings.ConfiguredCluster;
import dev.pileus.domain.members.Heartbeats;
import dev.pileus.domain.members.JoinService;
import dev.pileus.domain.members.JoinTokensService;
import dev.pileus.domain.members.Liveness;
import dev.pileus.domain.members.MemberHooks;
import dev.pileus.domain.members.MemberVersion;
import dev.pileus.domain.members.MemberVersion.EngineRelease;
import dev.pileus.domain.members.MembersService;
import dev.pileus.domain.members.RemovalService;
import dev.pileus.domain.members.RolesService;
import dev.pileus.domain.operations.LostOperations;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.projects.ProjectGroups;
import dev.pileus.domain.recovery.RunningInstancesGuard;
import dev.pileus.domain.resources.ResourcesService;
import dev.pileus.domain.warnings.IgnoredSettings;
import dev.pileus.domain.warnings.WarningsService;
import dev.pileus.domain.warnings.WarningsService.OfflineMembers;
import dev.pileus.server.cluster.CertificateRollout;
import dev.pileus.server.cluster.ClusterMembership;
import dev.pileus.server.cluster.ClusterMessageHandler;
import dev.pileus.server.cluster.ClusterRoutes;
import dev.pileus.server.cluster.GroupRoutes;
import dev.pileus.server.cluster.JoinRoutes;
import dev.pileus.server.cluster.LostOperationWatch;
import dev.pileus.server.cluster.MemberEndpoints;
import dev.pileus.server.cluster.MemberRoutes;
import dev.pileus.server.cluster.MemberTasks;
import dev.pileus.server.cluster.RaftNodeRoutes;
import dev.pileus.server.cluster.RemovalProcedure;
import dev.pileus.server.cluster.RestoredCopyCheck;
import dev.pileus.server.cluster.UpgradeGate;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.HostAddresses;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;
import dev.pileus.server.http.routes.ApiExtensions;
import dev.pileus.server.http.routes.OperationRoutes;
import dev.pileus.server.peers.ClusterIdentity;
import dev.pileus.server.peers.ClusterPeers;
import dev.pileus.server.peers.EventMesh;
import dev.pileus.server.peers.EventSources;
import dev.pileus.server.peers.HeartbeatDocument;
import dev.pileus.server.peers.HttpForwarder;
import dev.pileus.server.peers.LeaderForwarding;
import dev.pileus.server.peers.MemberTunnels.TunnelRoutes;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Creates the clustering services: membership, joins, roles, removal and request forwarding.
final class ClusterWiring {
    private final BaseWiring base;
    private final ClusterPeers peers;
    private final Peers client;
    private final List<MemberHooks> hooks;
    private final WarningsService warnings;
    private final IgnoredSettings ignored;
    private final ImageAndVolumeWiring storage;
    private final ConfiguredCluster settings;
    private final Liveness liveness;
    private final EngineRelease release;
    private final MembersService members;
    private final JoinService joins;
    private final JoinTokensService tokens;
    private final RolesService roles;
    private final RemovalService removal;
    private final EventSources eventSources = new EventSources();
    private final Forwarder forwarder;

    /// Creates the clustering services.
    ///
    /// @param client sends messages to the other members
    /// @param definitions provides the member hooks for pools, networks and instances
    /// @param storage provides the member hooks for images and volumes
    ClusterWiring(
            BaseWiring base,
            ClusterPeers peers,
            Peers client,
            DefinitionWiring definitions,
            ImageAndVolumeWiring storage) {
        this.base = base;
        this.peers = peers;
        this.client = client;
        this.storage = storage;
        this.hooks =
                Stream.of(
                                List.<MemberHooks>of(new MemberCertificates()),
                                definitions.memberHooks(),
                                storage.memberHooks())
                        .flatMap(List::stream)
                        .toList();
        this.warnings = definitions.warnings();
        ignored =
                new IgnoredSettings(warnings, base.clusterSettings, base.memberSettings, base.here);
        base.config.afterChange(ignored::reconcile);
        var time = base.sources.time();
        settings = base.cluster;
        liveness = base.liveness;
        release =
                new EngineRelease(
                        base.facts.version(),
                        new MemberVersion(Schema.version(), ApiExtensions.all().size()));
        members =
                new MembersService(
                        base.global, peers::roles, liveness, settings, hooks, base.events);
        tokens =
                new JoinTokensService(
                        base.global,
                        members,
                        peers::roles,
                        settings,
                        base.tokens,
                        new MemberTrust(),
                        base.events,
                        time,
                        base.sources.random());
        joins = new JoinService(base.global, hooks, new MemberTrust(), tokens, release, time);
        roles = new RolesService(base.global, peers.group(), liveness, settings, time);
        removal = new RemovalService(base.global, hooks);
        forwarder = new HttpForwarder(members, peers, eventSources);
    }

    MemberTokens joinTokens() {
        return tokens::redeem;
    }

    Forwarder forwarder() {
        return forwarder;
    }

    MembersService members() {
        return members;
    }

    /// Begins to follow the events of other members.
    EventMesh follow() {
        return EventMesh.start(peers, members, base.events, eventSources);
    }

    /// Starts the watcher that reports the end of operations whose member is gone.
    LostOperationWatch watchOperations() {
        return LostOperationWatch.start(
                base.global,
                new LostOperations(
                        base.global,
                        peers.here(),
                        base.events,
                        name -> members.isOnline(members.member(name)),
                        base.sources.time()));
    }

    /// Creates the API routes for clustering and operations, and registers their message handlers.
    ///
    /// @param handlers receives the handlers of cluster and operation messages
    /// @param trusted tests whether a caller still has the trust that it had when it connected
    List<Routes> routes(
            EvacuationService evacuations,
            Containers containers,
            ResourcesService resources,
            TargetForwarding forwarding,
            MessageHandlers handlers,
            Predicate<Caller> trusted) {
        var cluster = new ClusterService(base.global, new MemberTrust(), hooks);
        var endpoints =
                new MemberEndpoints(base.memberSettings, base.config, base.listeners, base.tls);
        var membership = membership(cluster, endpoints, containers);
        var certificates =
                new CertificateRollout(peers, client, endpoints, members, warnings, base.events);
        var leader = new LeaderForwarding(peers, members, forwarder);
        var removals = new RemovalProcedure(peers, client, leader, removal, roles, base.events);
        new ClusterMessageHandler(
                        peers, liveness, roles, membership, certificates, base.sources.time())
                .answer(handlers);
        var operations = new OperationRoutes(base.operations, client, forwarder);
        operations.answer(handlers);
        var groups = GroupUses.of(new ProjectGroups(), new InstanceReferences().ofGroups());
        return List.of(
                operations,
                new ClusterRoutes(peers, cluster, membership, certificates),
                new MemberRoutes(
                        members,
                        tokens,
                        base.network,
                        removals,
                        evacuations,
                        resources,
                        forwarding),
                new GroupRoutes(new GroupsService(base.global, groups, base.events)),
                new RaftNodeRoutes(peers, client, leader, members, roles),
                new JoinRoutes(peers, joins),
                new TunnelRoutes(peers.database()::current, base.global, trusted));
    }

    /// Starts the heartbeats and the other background tasks. The membership tasks also run while
    /// this member waits for a schema upgrade, and so must work on the schema of every earlier
    /// release.
    ///
    /// @param chores additional periodic tasks for the leader
    MemberTasks start(UpgradeGate gate, List<Runnable> chores) {
        var heartbeats =
                new Heartbeats(
                        base.global,
                        peers::roles,
                        liveness,
                        settings,
                        (others, beat) ->
                                client.askAll(
                                                others,
                                                HeartbeatDocument.of(
                                                        peers.database().current(), beat))
                                        .keySet(),
                        new OfflineMembers(warnings, peers.here()),
                        base.sources.time());
        return MemberTasks.start(
                peers,
                client,
                join(
                        List.of(
                                peers.database().withoutSwitch(base.operations::forgetEarlier),
                                () -> gate.whenOpen(ignored::reconcile),
                                peers.database().withoutSwitch(this::announce)),
                        each(
                                join(
                                        storage.startupTasks(),
                                        List.of(new RestoredCopyCheck(peers, warnings))),
                                gate::whenOpen)),
                heartbeats,
                roles,
                join(
                        List.of(
                                gate::migrate,
                                tokens::removeExpired,
                                joins::forgetVanished,
                                joins::forgetStrangers,
                                removal::endAbandoned,
                                warnings::forgetResolved),
                        each(
                                join(storage.chores(), chores),
                                chore -> {
                                    if (gate.isOpen()) {
                                        chore.run();
                                    }
                                })));
    }

    private void announce() {
        members.announce(peers.here().id(), release.version(), architecture());
        members.announceAddress(
                peers.here().id(), base.memberSettings.value("cluster.https_address"));
    }

    /// Wraps each task so that running it passes the task to `runner`, which decides when it runs.
    private static List<Runnable> each(List<Runnable> tasks, Consumer<Runnable> runner) {
        return tasks.stream().<Runnable>map(task -> () -> runner.accept(task)).toList();
    }

    private static <T> List<T> join(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    private ClusterMembership membership(
            ClusterService cluster, MemberEndpoints endpoints, Containers containers) {
        return new ClusterMembership(
                peers,
                client,
                endpoints,
                cluster,
                joins,
                join(hooks, List.of(new RunningInstancesGuard(base.global, containers))),
                base.operations,
                base.events,
                liveness,
                release,
                architecture().word(),
                () ->
                        ClusterIdentity.create(
                                base.facts.hostName(),
                                HostAddresses.addresses(),
                                base.sources.time(),
                                base.sources.random()));
    }

    private Architecture architecture() {
        return Architecture.named(base.facts.architectures().getFirst());
    }
}
