package dev.pileus.model.instances.move;

import dev.pileus.api.Instance;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.ForcedStops;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.instances.mover.InstanceWork;
import dev.pileus.model.text.Phrase;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Offers to repeat moves or an evacuation that a guest has failed by ignoring its shutdown. The
/// new plan stops that guest by force where it would have shut it down, and changes none of its
/// keys.
public final class ForcedRetry {
    private ForcedRetry() {}

    /// Returns the offer after a run; empty if no instance has ignored its shutdown.
    ///
    /// @param remainder plans what the run has left to do
    public static Optional<FollowUp> offer(
            ForcedStops stops, Function<ClusterImage, PlannedChange> remainder) {
        var needed = stops.needed();
        if (needed.isEmpty()) {
            return Optional.empty();
        }
        var titles = needed.stream().map(InstanceKey::title).sorted().toList();
        return Optional.of(
                new FollowUp(
                        Phrase.of("pause.force.offer", titles.getFirst(), titles.size()),
                        image -> remainder.apply(forcing(needed, image))));
    }

    private static ClusterImage forcing(Set<InstanceKey> needed, ClusterImage image) {
        var instances =
                image.instances().stream()
                        .map(instance ->
                                needed.contains(InstanceKey.of(instance))
                                        ? ShutdownLimit.withoutTime(instance)
                                        : instance)
                        .toList();
        return ReplicaReadiness.inform(PlanFacts.of(image.withInstances(instances), ""));
    }

    /// Prepares a run for the stops by force among its plan's limits. Blocks, and throws as a task
    /// does.
    ///
    /// Incus refuses every change of an instance until an ignored shutdown has ended, so the failed
    /// run could not remove its mark. Only a stop ends that shutdown: such an instance is forced
    /// off and started first.
    public static void prepare(StepContext context, List<ShutdownLimit> limits) {
        context.forcedStops().plan(limits);
        var work = new InstanceWork(context.uncancellable());
        for (var limit : limits) {
            if (limit.isImmediate() && isLeftShuttingDown(work.read(limit.instance()))) {
                InstanceStop.force(work.context(), limit.instance());
                work.start(limit.instance());
            }
        }
    }

    private static boolean isLeftShuttingDown(Instance instance) {
        var now = InstantSource.system().instant();
        boolean ofMove =
                MoveMark.of(instance)
                        .filter(mark ->
                                mark.isAbandoned(now)
                                        && mark.runs()
                                        && mark.from().equals(instance.location()))
                        .isPresent();
        return instance.isUp()
                && (ofMove || PauseMark.of(instance).filter(PauseMark::isOfOwnWork).isPresent());
    }

    /// Returns the harm of those limits that leave no time for a shutdown.
    public static List<Effect> effects(List<ShutdownLimit> limits) {
        return limits.stream()
                .filter(ShutdownLimit::isImmediate)
                .map(limit ->
                        Effect.of(
                                        Effect.Kind.DATA_CHANGED,
                                        Affected.of(limit.instance()),
                                        "pause.force.effect")
                                .certainIf(false)
                                .because(Phrase.of("instances.effect.forced")))
                .toList();
    }
}
