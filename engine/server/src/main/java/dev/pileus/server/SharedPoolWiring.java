package dev.pileus.server;

import dev.pileus.domain.Interrupts.Work;
import dev.pileus.domain.evacuation.HealingService;
import dev.pileus.domain.evacuation.MemberHealing;
import dev.pileus.domain.evacuation.OfflineMoveService;
import dev.pileus.domain.evacuation.StaleMountCleanup;
import dev.pileus.domain.evacuation.TakeoverService;
import dev.pileus.domain.moves.SharedMigration;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.SharedOrphans;
import dev.pileus.domain.volumes.SharedPoolUpkeep;
import dev.pileus.domain.volumes.VolumeCustody;
import java.time.Duration;
import java.util.function.BiConsumer;

/// Creates the services for shared storage pools: healing of offline members, takeover of their
/// instances, and periodic cleanup.
final class SharedPoolWiring {
    private static final Duration OFTEN = Duration.ofSeconds(10);

    final OfflineMoveService offlineMoves;
    final HealingService healing;
    final StaleMountCleanup staleMounts;
    private final VolumeCustody custody;
    private final TakeoverService takeovers;
    private final SharedPoolUpkeep upkeep;

    SharedPoolWiring(
            BaseWiring base, DefinitionWiring definitions, InstanceWiring instances, Peers peers) {
        var time = base.sources.time();
        var warnings = definitions.warnings();
        custody = instances.custody;
        takeovers =
                new TakeoverService(
                        base.global,
                        base.here,
                        instances.work,
                        instances.power,
                        instances.volumes,
                        custody,
                        warnings,
                        base.events);
        offlineMoves =
                new OfflineMoveService(
                        base.global,
                        base.here,
                        base.operations,
                        instances.placement,
                        takeovers,
                        peers);
        healing =
                new HealingService(
                        base.global,
                        base.here,
                        base.liveness,
                        base.clusterSettings,
                        base.operations,
                        peers,
                        new MemberHealing(
                                base.global,
                                instances.placement,
                                takeovers,
                                warnings,
                                peers,
                                base.events),
                        time);
        staleMounts =
                new StaleMountCleanup(
                        base.global,
                        base.here,
                        instances.work,
                        instances.power,
                        definitions.pools(),
                        peers);
        upkeep =
                new SharedPoolUpkeep(
                        base.global,
                        base.here,
                        base.liveness,
                        peers,
                        custody,
                        new SharedOrphans(base.global, definitions.pools(), time));
    }

    /// Registers the handlers of messages from other members.
    void answer(MessageHandlers handlers) {
        custody.answer(handlers);
        takeovers.answer(handlers);
        handlers.on(
                SharedMigration.ReleaseStale.class,
                (_, _) -> {
                    staleMounts.run();
                    return new Done();
                });
    }

    /// Passes each periodic task, with its interval, to a scheduler.
    void schedule(BiConsumer<Duration, Work> every) {
        every.accept(OFTEN, staleMounts::run);
        every.accept(OFTEN, takeovers::resume);
        every.accept(OFTEN, custody::releaseUnused);
        every.accept(Duration.ofMinutes(1), upkeep::run);
    }
}
