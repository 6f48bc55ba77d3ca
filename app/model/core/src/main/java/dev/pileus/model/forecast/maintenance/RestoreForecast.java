package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.start.StartRisk;
import java.util.List;

/// The predicted course of restoring a member, computed from one reading of the cluster.
///
/// @param returning instances that come back from other members, in the server's order
/// @param starting instances on the member that start again
public record RestoreForecast(
        String member,
        RestoreMode mode,
        List<ReturnForecast> returning,
        List<InstanceKey> starting,
        List<MemberCount> counts,
        List<Caution> cautions,
        List<PlanStep> steps,
        List<Obstacle> obstacles,
        List<StartRisk> risks,
        List<PlannedMove> moves,
        WorkClaim claim)
        implements MaintenanceForecast {
    public RestoreForecast {
        returning = List.copyOf(returning);
        starting = List.copyOf(starting);
        counts = List.copyOf(counts);
        cautions = List.copyOf(cautions);
        steps = List.copyOf(steps);
        obstacles = List.copyOf(obstacles);
        risks = List.copyOf(risks);
        moves = List.copyOf(moves);
    }

    /// Computes a forecast whose stock client commands name no remote.
    public static RestoreForecast of(ClusterImage image, String member, RestoreMode mode) {
        return of(image, member, mode, "");
    }

    /// Computes a forecast whose stock client commands address the given remote.
    ///
    /// @param remote name of this cluster in the stock client, empty when it has none
    public static RestoreForecast of(
            ClusterImage image, String member, RestoreMode mode, String remote) {
        var rules = ServerRules.of(image.server());
        return new RestoreForecaster(MoveMark.withoutTemporary(image), member, mode, remote, rules)
                .forecast();
    }

    /// Returns the restore modes that the server supports, the default first.
    public static List<RestoreMode> modesOf(ClusterImage image) {
        return ServerRules.of(image.server()).restoreModes();
    }

    /// An instance that a restore brings back.
    ///
    /// @param from the instance's current member
    /// @param meanwhile [UserImpact#RESTARTS], [UserImpact#STAYS_UP], [UserImpact#STARTS_THERE] or
    ///   [UserImpact#WAS_STOPPED], unless its copy or its start may fail
    public record ReturnForecast(
            String project, String instance, boolean running, String from, UserImpact meanwhile) {
        public InstanceKey key() {
            return new InstanceKey(project, instance);
        }
    }
}
