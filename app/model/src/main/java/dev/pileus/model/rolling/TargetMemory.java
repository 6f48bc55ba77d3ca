package dev.pileus.model.rolling;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.health.internal.MemoryEstimate;
import dev.pileus.model.plan.EligibleMembers;
import dev.pileus.model.plan.EvacuationMode;
import dev.pileus.model.plan.EvacuationPlan;
import dev.pileus.model.plan.InstanceForecast;
import dev.pileus.model.plan.UserImpact;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
import dev.pileus.model.store.MemberImage.MemberLoad;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Adds the memory of evacuated instances to their predicted targets. Servers choose the member
/// with the fewest instances, whatever its free memory.
final class TargetMemory {
    private final ClusterImage image;
    private final List<String> leaving;
    private final EligibleMembers eligible;
    private final Map<String, Integer> counts = new HashMap<>();

    /// The bytes that each member receives in the likeliest placement.
    private final Map<String, Long> expected = new HashMap<>();

    /// The bytes of the largest instance that each member may receive in any placement.
    private final Map<String, Long> largest = new TreeMap<>();

    TargetMemory(ClusterImage image, EvacuationMode mode, List<String> leaving) {
        this.image = image;
        this.leaving = leaving;
        eligible = new EligibleMembers(image);
        image.instances().forEach(one -> counts.merge(one.location(), 1, Integer::sum));
        leaving.forEach(member -> add(EvacuationPlan.of(image, member, mode)));
    }

    /// Returns the targets that have less free memory than they may need.
    List<String> overfull() {
        return largest.keySet().stream()
                .filter(name ->
                        load(name)
                                .filter(load ->
                                        needed(name) > load.memoryTotal() - load.memoryUsed())
                                .isPresent())
                .toList();
    }

    /// Returns the targets that do not report their memory.
    List<String> unreported() {
        return largest.keySet().stream().filter(name -> load(name).isEmpty()).toList();
    }

    private long needed(String member) {
        return Math.max(expected.getOrDefault(member, 0L), largest.getOrDefault(member, 0L));
    }

    private void add(EvacuationPlan plan) {
        var moving =
                plan.instances().stream()
                        .filter(one -> one.action().moves() && needsMemory(one))
                        .flatMap(one -> image.instance(one.key()).stream())
                        .toList();
        var sizes =
                MemoryEstimate.of(
                        moving, load(plan.member()).map(MemberLoad::memoryUsed).orElse(0L));
        for (var one : plan.instances()) {
            var instance = image.instance(one.key()).orElseThrow();
            place(targets(one, instance), needsMemory(one) ? sizes.applyAsLong(instance) : 0);
        }
    }

    private static boolean needsMemory(InstanceForecast one) {
        return one.running() || one.meanwhile() == UserImpact.STARTS_THERE;
    }

    /// Returns the possible targets. A forecast assumes that one member leaves; if several do, any
    /// eligible member may be chosen.
    private List<String> targets(InstanceForecast one, Instance instance) {
        var predicted = one.destination().targets();
        boolean holds =
                leaving.size() == 1
                        || predicted.isEmpty()
                        || (one.scriptlet().isPresent()
                                && Collections.disjoint(predicted, leaving));
        return holds
                ? predicted
                : eligible.of(instance).stream()
                        .filter(name -> !leaving.contains(name))
                        .filter(name ->
                                image.member(name)
                                        .filter(it -> it.condition() == MemberStatus.ONLINE)
                                        .isPresent())
                        .toList();
    }

    private void place(List<String> targets, long bytes) {
        targets.stream()
                .min(Comparator.comparingInt(name -> counts.getOrDefault(name, 0)))
                .ifPresent(name -> {
                    counts.merge(name, 1, Integer::sum);
                    expected.merge(name, bytes, Long::sum);
                });
        if (bytes > 0) {
            targets.forEach(name -> largest.merge(name, bytes, Math::max));
        }
    }

    private Optional<MemberLoad> load(String member) {
        return image.member(member)
                .flatMap(MemberImage::load)
                .filter(load -> load.memoryTotal() > 0);
    }
}
