package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.Quorum.QuorumForecast;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartRisk;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/// The predicted course of evacuating a member, computed from one reading of the cluster.
///
/// @param instances the member's instances, in the order in which they are handled
/// @param counts the instance counts of every member, in the server's order; an instance with
///   several possible targets is counted at the first, one with an unpredictable target nowhere
public record EvacuationForecast(
        String member,
        EvacuationMode mode,
        List<InstanceForecast> instances,
        List<MemberCount> counts,
        QuorumForecast quorum,
        List<Caution> cautions,
        List<PlanStep> steps,
        List<Obstacle> obstacles,
        List<StartRisk> risks,
        List<PlannedMove> moves,
        List<ShutdownLimit> stops,
        List<StartRisk> sharing,
        WorkClaim claim)
        implements MaintenanceForecast {
    public EvacuationForecast {
        instances = List.copyOf(instances);
        counts = List.copyOf(counts);
        cautions = List.copyOf(cautions);
        steps = List.copyOf(steps);
        obstacles = List.copyOf(obstacles);
        risks = List.copyOf(risks);
        moves = List.copyOf(moves);
        stops = List.copyOf(stops);
        sharing = List.copyOf(sharing);
    }

    /// Computes a forecast whose stock client commands name no remote.
    public static EvacuationForecast of(ClusterImage image, String member, EvacuationMode mode) {
        return of(image, member, mode, "");
    }

    /// Computes a forecast whose stock client commands address the given remote.
    ///
    /// @param remote name of this cluster in the stock client, empty when it has none
    public static EvacuationForecast of(
            ClusterImage image, String member, EvacuationMode mode, String remote) {
        return of(image, member, mode, remote, List.of());
    }

    /// Computes a forecast in which some instances stay stopped with their local volumes.
    public static EvacuationForecast of(
            ClusterImage image,
            String member,
            EvacuationMode mode,
            String remote,
            List<InstanceKey> staying) {
        var rules = ServerRules.of(image.server());
        var scriptlet = ScriptletSetup.saved(image);
        return new EvacuationForecaster(
                        MoveMark.withoutTemporary(image),
                        member,
                        mode,
                        staying,
                        remote,
                        rules,
                        scriptlet)
                .forecast();
    }

    /// Computes what the server does in the automatic mode if the cluster had another scriptlet.
    public static EvacuationForecast under(
            ClusterImage image, String member, ScriptletSetup scriptlet) {
        var rules = ServerRules.of(image.server());
        return new EvacuationForecaster(
                        image, member, EvacuationMode.AUTOMATIC, List.of(), "", rules, scriptlet)
                .byServer();
    }

    /// Returns how many instances each member receives, e.g. for badges while dragging. Omits
    /// members that receive none.
    public SequencedMap<String, Integer> arrivals() {
        SequencedMap<String, Integer> arrivals = new LinkedHashMap<>();
        counts.stream()
                .filter(count -> count.change() > 0)
                .forEach(count -> arrivals.put(count.member(), count.change()));
        return Collections.unmodifiableSequencedMap(arrivals);
    }

    /// Returns the evacuation modes that the server supports, the default first.
    public static List<EvacuationMode> modesOf(ClusterImage image) {
        return ServerRules.of(image.server()).evacuationModes();
    }

    public Optional<InstanceForecast> forecast(InstanceKey instance) {
        return instances.stream().filter(forecast -> forecast.key().equals(instance)).findFirst();
    }

    @Override
    public List<StartRisk> failuresWithReturn(ClusterImage image) {
        var failures = new ArrayList<>(failures());
        var backups = StoredBackups.of(image);
        var pinned =
                instances.stream()
                        .filter(InstanceForecast::leaves)
                        .map(InstanceForecast::key)
                        .filter(key -> image.instance(key).filter(backups::pin).isPresent())
                        .toList();
        if (!pinned.isEmpty()) {
            var cause = StartRisk.Cause.certain(Hazard.NO_WAY_BACK, "").duringCopy();
            failures.addFirst(new StartRisk(cause, pinned, List.of(member)));
        }
        return failures;
    }
}
