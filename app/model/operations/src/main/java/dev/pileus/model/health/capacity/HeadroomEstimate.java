package dev.pileus.model.health.capacity;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.api.UpgradeWait;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.MemberMemory;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.MemoryPacking;
import dev.pileus.model.forecast.placement.EligibleMembers;
import dev.pileus.model.forecast.placement.InstancePrediction;
import dev.pileus.model.forecast.start.MemoryEstimate;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes [Headroom]: whether the best placement has room for the figures of [MemoryEstimate].
/// Plans check the same figures on the targets that the server will choose. Not thread-safe.
final class HeadroomEstimate {
    /// The number of members or instances that a text names before it counts the rest.
    static final int MAX_NAMED = 3;

    private final Map<String, List<Instance>> instances;
    private final EligibleMembers eligible;
    private final InstancePrediction prediction;
    private final MemoryEstimate memory;
    private final List<Doubt> doubts = new ArrayList<>();

    /// The free memory in bytes of each member that can receive instances; empty if the member does
    /// not report it.
    private final Map<String, OptionalLong> free = new HashMap<>();

    private final Map<Set<EligibleMembers.Needs>, Targets> targets = new HashMap<>();

    HeadroomEstimate(ClusterImage image) {
        instances = image.instancesByMember();
        eligible = new EligibleMembers(image);
        prediction = new InstancePrediction(image);
        memory = new MemoryEstimate(image, instances);
        doubts.addAll(Doubt.aboutMemberList(image));
        doubts.addAll(Doubt.aboutInstances(image, List.of()));
        Stream.of(Part.POOLS, Part.NETWORKS, Part.PROJECTS)
                .forEach(part -> Doubt.about(image, part).ifPresent(doubts::add));
        for (var member : image.members()) {
            if (member.answers()
                    && !member.condition().inMaintenance()
                    && !UpgradeWait.isWaiting(member.member())) {
                free.put(member.name(), memory.free(member.name()));
            }
        }
    }

    /// The members that can receive a set of instances, sorted by free memory in descending order,
    /// and their total free bytes.
    private record Targets(Set<String> members, long free, List<String> untold) {}

    /// Instances with the same placement requirements, and the memory that each is estimated to
    /// need.
    private static final class Demand {
        private final List<Instance> instances = new ArrayList<>();
        private final List<Long> sizes = new ArrayList<>();

        /// The bytes that may all belong to one instance, by member.
        private final Map<String, Long> guessed = new HashMap<>();

        long bytes() {
            return sizes.stream().mapToLong(Long::longValue).sum();
        }
    }

    Headroom without(Set<String> leaving) {
        if (!doubts.isEmpty()) {
            return new Headroom.Unknown(DoubtTexts.of(doubts));
        }
        var demands = new LinkedHashMap<EligibleMembers.Needs, Demand>();
        int staying = 0;
        for (var member : new TreeSet<>(leaving)) {
            var there = instances.getOrDefault(member, List.of());
            var unclear =
                    there.stream()
                            .filter(one -> !one.isUp() && one.statusCode() != StatusCode.STOPPED)
                            .map(InstanceKey::of)
                            .toList();
            if (!unclear.isEmpty()) {
                return new Headroom.Unknown(DoubtTexts.of(new Doubt.InstanceStates(unclear)));
            }
            var running = there.stream().filter(Instance::isUp).toList();
            var moving =
                    running.stream()
                            .filter(one -> prediction.hindrance(one).isEmpty())
                            .filter(one -> prediction.lostPool(one).isEmpty())
                            .toList();
            staying += running.size() - moving.size();

            if (!moving.isEmpty() && memory.free(member).isEmpty()) {
                return untold(List.of(member));
            }
            add(demands, moving);
        }
        return place(demands, leaving, staying);
    }

    private void add(Map<EligibleMembers.Needs, Demand> demands, List<Instance> moving) {
        for (var instance : moving) {
            var demand = demands.computeIfAbsent(eligible.needs(instance), _ -> new Demand());
            demand.instances.add(instance);
            demand.sizes.add(memory.needed(instance));
            if (memory.isGuessed(instance)) {
                demand.guessed.merge(instance.location(), demand.sizes.getLast(), Long::sum);
            }
        }
    }

    /// Checks that each instance fits on one of the members eligible for it, and that all together
    /// fit into the total free memory of those members.
    private Headroom place(
            Map<EligibleMembers.Needs, Demand> demands, Set<String> leaving, int staying) {
        var all = targets(demands);
        long spare = room(all, leaving) - demands.values().stream().mapToLong(Demand::bytes).sum();
        long unplaced = 0;
        var packing = new MemoryPacking<String>(this::free);
        var homeless = new ArrayList<InstanceKey>();
        var unmeasured = new ArrayList<String>();
        for (var entry : demands.entrySet()) {
            var demand = entry.getValue();
            var own = targets(Map.of(entry.getKey(), demand));
            Predicate<String> stays = name -> !leaving.contains(name);
            var first = own.members().stream().filter(stays).findFirst();
            if (first.isEmpty()) {
                demand.instances.forEach(one -> homeless.add(InstanceKey.of(one)));
            } else {
                unplaced += packing.place(demand.sizes, own.members().stream().filter(stays));
                long roomiest = free(first.get());
                if (demand.guessed.values().stream().anyMatch(bytes -> bytes > roomiest)) {
                    demand.instances.stream()
                            .filter(memory::isGuessed)
                            .forEach(one -> unmeasured.add(InstanceKey.of(one).title()));
                }
            }
        }
        long missing = Math.max(-spare, unplaced);
        if (!homeless.isEmpty()) {
            return new Headroom.NoTarget(homeless);
        }
        if (missing <= 0) {
            return unmeasured.isEmpty() ? new Headroom.Fits(spare, staying) : untold(unmeasured);
        }
        var untold = all.untold().stream().filter(name -> !leaving.contains(name)).toList();
        return untold.isEmpty() ? lacking(missing, all, demands.values(), leaving) : untold(untold);
    }

    /// Reports a lack as certain only if no cache can explain it. A cache takes room on a target,
    /// and raises the estimates for the containers on a source.
    private Headroom lacking(
            long missing, Targets among, Collection<Demand> demands, Set<String> leaving) {
        var sources =
                demands.stream()
                        .flatMap(demand -> demand.instances.stream())
                        .filter(memory::mayIncludeCache)
                        .map(Instance::location);
        var doubtful =
                Stream.concat(
                                among.members().stream().filter(name -> !leaving.contains(name)),
                                sources)
                        .distinct()
                        .flatMap(name -> memory.of(name).stream())
                        .filter(figure -> figure.doubt() > 0)
                        .toList();
        if (missing > doubtful.stream().mapToLong(MemberMemory::doubt).sum()) {
            return new Headroom.Lacks(missing);
        }
        return new Headroom.Unknown(
                Phrase.of(
                        MemoryEstimate.SHORT_OR_CACHED,
                        new Phrase.Bytes(missing),
                        doubtful.getFirst().cache()));
    }

    private Targets targets(Map<EligibleMembers.Needs, Demand> demands) {
        return targets.computeIfAbsent(
                Set.copyOf(demands.keySet()),
                _ -> {
                    var members =
                            demands.values().stream()
                                    .flatMap(demand ->
                                            eligible.of(demand.instances.getFirst()).stream())
                                    .filter(free::containsKey)
                                    .sorted(
                                            Comparator.<String>comparingLong(this::free)
                                                    .reversed()
                                                    .thenComparing(Comparator.naturalOrder()))
                                    .collect(Collectors.toCollection(LinkedHashSet::new));
                    return new Targets(
                            members,
                            members.stream().mapToLong(this::free).sum(),
                            members.stream().filter(name -> memory.free(name).isEmpty()).toList());
                });
    }

    private long room(Targets among, Set<String> leaving) {
        return among.free()
                - leaving.stream().filter(among.members()::contains).mapToLong(this::free).sum();
    }

    private long free(String member) {
        return free.getOrDefault(member, OptionalLong.empty()).orElse(0);
    }

    private static Headroom untold(List<String> names) {
        return new Headroom.Unknown(
                Phrase.of(
                        "health.room.untold", Phrase.firstOf(List.copyOf(names), MAX_NAMED, ", ")));
    }
}
