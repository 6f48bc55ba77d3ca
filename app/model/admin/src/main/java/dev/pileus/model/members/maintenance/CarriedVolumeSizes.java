package dev.pileus.model.members.maintenance;

import dev.pileus.api.MemberState;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.placement.ActionRule;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Reads the size of the local volumes that an evacuation would copy. Its value lacks those that
/// the server does not measure, as on `dir`, or on btrfs without quotas.
public record CarriedVolumeSizes(String member, Set<AttachedVolume> volumes)
        implements Need<Map<AttachedVolume, Long>> {
    /// From this size on the plan offers to leave an instance stopped instead.
    private static final long LARGE = 10L << 30;

    /// Returns the need of a member's evacuation; empty if no instance there has a local volume.
    public static Optional<CarriedVolumeSizes> of(ClusterImage image, String member) {
        var volumes =
                image.instancesOn(member).stream()
                        .flatMap(instance ->
                                AttachedVolume.movable(
                                        instance, image.definitions(), image.capabilities())
                                        .values()
                                        .stream())
                        .collect(Collectors.toUnmodifiableSet());
        return Optional.of(new CarriedVolumeSizes(member, volumes)).filter(_ -> !volumes.isEmpty());
    }

    @Override
    public Map<AttachedVolume, Long> read(Sources sources, ClusterImage image) {
        return Reads.byKey(volumes, volume -> volume.usage(sources.connection().api(), member));
    }

    /// Returns a note for each move that copies much.
    ///
    /// @param leaving gives the request that leaves an instance stopped instead
    public static List<Effect> effects(
            PlanFacts facts,
            EvacuationForecast forecast,
            Function<InstanceKey, PlanRequest> leaving) {
        var image = facts.image();
        var measured = of(image, forecast.member()).flatMap(facts::find).orElse(Map.of());
        var effects = new ArrayList<Effect>();
        for (var move : forecast.moves()) {
            boolean known = measured.keySet().containsAll(move.attached());
            long bytes =
                    known
                            ? move.attached().stream()
                                    .mapToLong(volume -> measured.getOrDefault(volume, 0L))
                                    .sum()
                            : inPools(image, move);
            if (bytes < LARGE) {
                continue;
            }
            var first = move.instances().getFirst();
            // Whole gibibytes, so that the plan does not change with every write.
            var size = new Phrase.Bytes(bytes >> 30 << 30);
            var effect =
                    Effect.of(Effect.Kind.NOTE, Affected.of(first), "move.large")
                            .because(
                                    Phrase.of(
                                            known ? "move.large.why" : "move.large.why.atMost",
                                            size));
            boolean mayStay =
                    image.instance(first)
                            .filter(instance ->
                                    !new ActionRule(image)
                                            .decide(instance, forecast.mode())
                                            .action()
                                            .moves())
                            .isPresent();
            effects.add(
                    mayStay
                            ? effect.withRemedy(
                                    Phrase.of("move.large.stay", first.title()),
                                    leaving.apply(first))
                            : effect);
        }
        return effects;
    }

    /// Returns the space in use in the pools of a move's volumes.
    private static long inPools(ClusterImage image, PlannedMove move) {
        var pools =
                image.member(move.from())
                        .flatMap(MemberImage::load)
                        .map(load -> load.pools())
                        .orElse(Map.of());
        return move.attached().stream()
                .map(AttachedVolume::pool)
                .distinct()
                .map(pools::get)
                .filter(Objects::nonNull)
                .mapToLong(MemberState.Usage::used)
                .sum();
    }
}
