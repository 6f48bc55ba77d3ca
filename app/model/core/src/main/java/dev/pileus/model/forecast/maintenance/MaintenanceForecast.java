package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.start.StartRisk;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The predicted course of an evacuation or a restore, computed from one reading of the cluster.
public sealed interface MaintenanceForecast permits EvacuationForecast, RestoreForecast {

    /// Returns the name of the member that is evacuated or restored.
    String member();

    /// Returns the instance counts of every member, in the server's order.
    List<MemberCount> counts();

    /// Returns the requests in execution order. Also filled if they cannot run, for display.
    List<PlanStep> steps();

    /// Returns the warnings to show before the user confirms the plan.
    List<Caution> cautions();

    /// Returns the reasons why the plan cannot run; empty if it can.
    List<Obstacle> obstacles();

    /// Returns why instances will not, or may not, run or serve on their targets.
    List<StartRisk> risks();

    /// Returns what the console moves itself, in order: before the server's evacuation, or after
    /// its restore.
    List<PlannedMove> moves();

    /// Returns what other jobs must leave alone meanwhile.
    WorkClaim claim();

    /// Returns the limits of the instances that the console shuts down and leaves in place.
    default List<ShutdownLimit> stops() {
        return List.of();
    }

    /// Returns the limits of all instances that the console shuts down.
    default List<ShutdownLimit> shutdowns() {
        return Stream.concat(
                        moves().stream().flatMap(move -> move.shutdowns().stream()),
                        stops().stream())
                .toList();
    }

    /// Returns the console's own move of an instance, if it has one.
    default Optional<PlannedMove> move(InstanceKey instance) {
        return moves().stream().filter(move -> move.part(instance).isPresent()).findFirst();
    }

    /// Returns the replicas that may meet in one member or failure domain despite the [#moves].
    default List<StartRisk> sharing() {
        return List.of();
    }

    default boolean canRun() {
        return obstacles().isEmpty();
    }

    /// Returns the risks that a copy or a start fails.
    default List<StartRisk> failures() {
        return risks().stream().filter(risk -> !risk.cause().isOutage()).toList();
    }

    /// Returns the [#failures], and that of the restore which must follow an evacuation.
    default List<StartRisk> failuresWithReturn(ClusterImage image) {
        return failures();
    }

    /// Returns what breaks although the plan succeeds.
    default List<StartRisk> outages() {
        return Stream.concat(risks().stream(), sharing().stream())
                .filter(risk -> risk.cause().isOutage())
                .toList();
    }
}
