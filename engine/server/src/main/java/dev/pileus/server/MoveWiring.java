package dev.pileus.server;

import dev.pileus.domain.Interrupts.Work;
import dev.pileus.domain.evacuation.Evacuation;
import dev.pileus.domain.evacuation.EvacuationService;
import dev.pileus.domain.evacuation.ReceivingMember;
import dev.pileus.domain.evacuation.Restoration;
import dev.pileus.domain.evacuation.ShutdownService;
import dev.pileus.domain.members.MaintenanceService;
import dev.pileus.domain.moves.IncomingCopies;
import dev.pileus.domain.moves.InstanceMigration;
import dev.pileus.domain.moves.MoveService;
import dev.pileus.domain.moves.MoveService.InstanceStart;
import dev.pileus.domain.moves.OutgoingCopies;
import dev.pileus.domain.moves.RunningMove;
import dev.pileus.domain.moves.StaleCopies;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.VolumeMoves;
import java.util.List;

/// Creates the services that move instances between members: migration, evacuation and healing.
final class MoveWiring {
    private final BaseWiring base;
    private final MaintenanceService maintenance;
    private final StaleCopies staleCopies;
    private final IncomingCopies incomingCopies;
    private final ReceivingMember receiver;
    private final RunningMove running;
    private final MoveService moves;
    private final Evacuation evacuation;
    private final EvacuationService evacuations;
    final SharedPoolWiring shared;
    private final RebalanceWiring rebalancing;

    /// Creates the migration, evacuation, healing and rebalancing services.
    ///
    /// @param instanceWiring provides the instance services
    MoveWiring(
            BaseWiring base,
            DefinitionWiring definitions,
            InstanceWiring instanceWiring,
            Peers peers) {
        this.base = base;
        maintenance = new MaintenanceService(base.global);
        staleCopies =
                new StaleCopies(
                        base.global,
                        base.here,
                        instanceWiring.work,
                        instanceWiring.volumes,
                        instanceWiring.containers,
                        peers);
        incomingCopies =
                new IncomingCopies(
                        base.global,
                        base.here,
                        instanceWiring.work,
                        instanceWiring.volumes,
                        base.differences);
        var migration =
                new InstanceMigration(
                        base.global,
                        base.here,
                        instanceWiring.power,
                        instanceWiring.volumes,
                        new OutgoingCopies(
                                instanceWiring.power,
                                instanceWiring.volumes,
                                instanceWiring.snapshots,
                                base.differences,
                                new VolumeMoves(base.global),
                                peers),
                        peers,
                        staleCopies,
                        base.events,
                        base.sources.ids());
        receiver =
                new ReceivingMember(
                        base.global,
                        base.here,
                        instanceWiring.work,
                        instanceWiring.power,
                        migration,
                        base.sources.time());
        running =
                new RunningMove(
                        base.global,
                        base.here,
                        instanceWiring.work,
                        instanceWiring.power,
                        migration,
                        peers,
                        base.sources.time());
        moves =
                new MoveService(
                        base.global,
                        base.here,
                        base.operations,
                        instanceWiring.placement,
                        instanceWiring.snapshots,
                        instanceWiring.work,
                        instanceWiring.power,
                        migration,
                        peers,
                        instanceWiring.relocation,
                        base.sources.time());
        evacuation =
                new Evacuation(
                        base.global,
                        base.here,
                        maintenance,
                        instanceWiring.placement,
                        instanceWiring.work,
                        instanceWiring.power,
                        receiver,
                        migration,
                        peers,
                        base.events,
                        base.sources.time());
        evacuations = evacuations(instanceWiring, peers);
        shared = new SharedPoolWiring(base, definitions, instanceWiring, peers);
        rebalancing =
                new RebalanceWiring(base, definitions.resources(), instanceWiring, running, peers);
    }

    private EvacuationService evacuations(InstanceWiring instanceWiring, Peers peers) {
        var restoration =
                new Restoration(
                        base.global,
                        base.here,
                        maintenance,
                        instanceWiring.power,
                        receiver,
                        peers,
                        base.events);
        return new EvacuationService(base.operations, evacuation, restoration);
    }

    MoveService moves() {
        return moves;
    }

    EvacuationService evacuations() {
        return evacuations;
    }

    /// Creates the service that prepares this member's stop.
    ShutdownService shutdown() {
        return new ShutdownService(
                base.clusterSettings,
                base.operations,
                evacuations::beginForShutdown,
                base.sources.time());
    }

    /// Registers the handlers of messages from other members.
    void answer(MessageHandlers handlers) {
        rebalancing.answer(handlers);
        handlers.on(RunningMove.Undo.class, (request, _) -> running.undo(request));
        shared.answer(handlers);
        handlers.on(
                        IncomingCopies.ReceiveFiles.class,
                        (part, stream) -> {
                            incomingCopies.receive(part, stream);
                            return new Done();
                        })
                .on(
                        IncomingCopies.Settled.class,
                        (settled, stream) -> {
                            incomingCopies.settle(settled.instance());
                            return new Done();
                        })
                .on(
                        StaleCopies.Clear.class,
                        (clear, stream) -> {
                            staleCopies.deleteStale();
                            return new Done();
                        })
                .on(
                        InstanceStart.class,
                        (start, stream) -> {
                            receiver.start(start.instance());
                            return new Done();
                        })
                .on(
                        ReceivingMember.Return.class,
                        (wanted, stream) ->
                                new ReceivingMember.Returned(receiver.sendHome(wanted.instance())));
    }

    /// Returns the startup steps that recover from moves and evacuations interrupted by a restart.
    List<Work> recovery() {
        return List.of(
                shared.staleMounts::run,
                evacuations::recover,
                running::recover,
                staleCopies::begin,
                staleCopies::deleteStale);
    }

    /// Retries deleting stale instance copies and finishing interrupted evacuations.
    void clearUp() throws InterruptedException {
        staleCopies.deleteStale();
        evacuations.resumeInterrupted();
    }

    /// Returns the periodic tasks of the leader.
    List<Runnable> chores() {
        return List.of(shared.healing::heal, rebalancing::rebalance);
    }
}
