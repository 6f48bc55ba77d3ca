package dev.pileus.server;

import dev.pileus.base.Retry;
import dev.pileus.domain.evacuation.LoadShedding;
import dev.pileus.domain.evacuation.MemberLoad;
import dev.pileus.domain.evacuation.RebalanceMove;
import dev.pileus.domain.evacuation.RebalanceService;
import dev.pileus.domain.moves.RunningMove;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.resources.ResourcesService;

/// Creates the services that even out the load of the members.
final class RebalanceWiring {
    private final LoadShedding shedding;
    private final RebalanceService rounds;

    RebalanceWiring(
            BaseWiring base,
            ResourcesService resources,
            InstanceWiring instances,
            RunningMove running,
            Peers peers) {
        var time = base.sources.time();
        var move = new RebalanceMove(base.global, base.operations, instances.power, running, time);
        shedding =
                new LoadShedding(
                        base.global,
                        base.here,
                        base.clusterSettings,
                        instances.placement,
                        instances.power,
                        new LoadShedding.Host(
                                () -> MemberLoad.of(resources.resources()),
                                instances.containers,
                                Retry::pause),
                        move,
                        time);
        rounds =
                new RebalanceService(
                        base.global,
                        base.here,
                        base.clusterSettings,
                        peers,
                        shedding,
                        Thread.ofVirtual().name("rebalance")::start,
                        time);
    }

    /// Registers the handlers of messages from other members.
    void answer(MessageHandlers handlers) {
        handlers.on(RebalanceService.LoadQuery.class, (_, _) -> shedding.load())
                .on(RebalanceService.Shed.class, (request, _) -> shedding.shed(request));
    }

    /// Starts a round of load rebalancing if one is due; a periodic task of the leader.
    void rebalance() {
        rounds.rebalance();
    }
}
