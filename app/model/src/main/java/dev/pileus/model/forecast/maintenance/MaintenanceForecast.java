package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.InstanceForecast;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartRisk;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The forecast of an evacuation or a restore. The released plans are derived from it.
///
/// @param plan the instances, steps and obstacles, and the cautions that have a released type. It
///   lacks the other components, so it must not be run or returned to a caller by itself
/// @param moves what the console moves before the server's operation, in order
/// @param shutdowns the limits of the moves that restart their instance
/// @param sharing the replicas that may meet in one member or failure domain despite the moves
public record MaintenanceForecast<P extends Plan>(
        P plan,
        List<StartRisk> risks,
        List<ReplicaMove> moves,
        List<ShutdownLimit> shutdowns,
        List<StartRisk> sharing) {
    public MaintenanceForecast {
        risks = List.copyOf(risks);
        moves = List.copyOf(moves);
        shutdowns = List.copyOf(shutdowns);
        sharing = List.copyOf(sharing);
    }

    /// Creates a forecast in which the server makes all moves.
    public MaintenanceForecast(P plan, List<StartRisk> risks) {
        this(plan, risks, List.of(), List.of(), List.of());
    }

    /// Returns the risks that a copy or a start fails.
    public List<StartRisk> failures() {
        return risks.stream().filter(risk -> !risk.cause().isOutage()).toList();
    }

    /// Returns the [#failures], and that of the restore which must follow an evacuation.
    public List<StartRisk> failuresWithReturn(ClusterImage image) {
        var all = new ArrayList<>(failures());
        if (plan instanceof EvacuationPlan evacuation) {
            var backups = StoredBackups.of(image);
            var pinned =
                    evacuation.instances().stream()
                            .filter(MaintenanceForecast::leaves)
                            .map(InstanceForecast::key)
                            .filter(key -> image.instance(key).filter(backups::pin).isPresent())
                            .toList();
            if (!pinned.isEmpty()) {
                var cause = StartRisk.Cause.certain(Hazard.NO_WAY_BACK, "").duringCopy();
                all.addFirst(new StartRisk(cause, pinned, List.of(plan.member())));
            }
        }
        return all;
    }

    private static boolean leaves(InstanceForecast instance) {
        return instance.destination() instanceof Destination.NotPredictable(var cause)
                ? cause != Destination.Cause.POOL_KIND
                : !instance.destination().targets().isEmpty();
    }

    /// Returns what breaks although the plan succeeds.
    public List<StartRisk> outages() {
        return Stream.concat(risks.stream(), sharing.stream())
                .filter(risk -> risk.cause().isOutage())
                .toList();
    }
}
