package dev.pileus.model.health.internal;

import dev.pileus.api.StoragePool;
import dev.pileus.model.health.DomainCapacity;
import dev.pileus.model.health.Headroom;
import dev.pileus.model.plan.Quorum;
import dev.pileus.model.server.Capabilities;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/// A line of the capacity table: a failure domain, or a member if all are in one domain.
///
/// @param load the load average per processor, above 1 when processes wait; empty if not reported
/// @param overloaded the members whose own load is above 1
/// @param stranded the number of instances whose root disk is not on shared storage
public record CapacityRow(
        DomainCapacity capacity, OptionalDouble load, List<String> overloaded, int stranded) {
    public CapacityRow {
        overloaded = List.copyOf(overloaded);
    }

    /// Returns one row for each capacity.
    public static List<CapacityRow> of(List<DomainCapacity> capacities, ClusterImage image) {
        var capabilities = Capabilities.of(image.server());
        var shared =
                image.definitions().pools().stream()
                        .filter(capabilities::isShared)
                        .map(StoragePool::name)
                        .collect(Collectors.toSet());
        var local = new HashMap<String, Integer>();
        for (var instance : image.instances()) {
            if (instance.expandedDevices().values().stream()
                    .noneMatch(disk ->
                            "/".equals(disk.get("path"))
                                    && shared.contains(disk.getOrDefault("pool", "")))) {
                local.merge(instance.location(), 1, Integer::sum);
            }
        }
        return capacities.stream().map(one -> of(one, image, local)).toList();
    }

    private static CapacityRow of(
            DomainCapacity capacity, ClusterImage image, Map<String, Integer> local) {
        double load = 0;
        int processors = 0;
        var overloaded = new ArrayList<String>();
        for (var name : capacity.members()) {
            var figures =
                    image.member(name)
                            .flatMap(MemberImage::load)
                            .filter(one -> one.processorShare().isPresent());
            if (figures.isPresent()) {
                double average = figures.get().load().orElseThrow();
                load += average;
                processors += figures.get().processors();
                if (average > figures.get().processors()) {
                    overloaded.add(name);
                }
            }
        }
        return new CapacityRow(
                capacity,
                processors == 0 ? OptionalDouble.empty() : OptionalDouble.of(load / processors),
                overloaded,
                capacity.members().stream().mapToInt(name -> local.getOrDefault(name, 0)).sum());
    }

    /// Returns whether the other members could take the running instances in an evacuation.
    public Remark ifEvacuated() {
        var room = capacity.headroom();
        var tone =
                switch (room) {
                    case Headroom.Fits(_, var staying) when staying == 0 -> Tone.OK;
                    case Headroom.Unknown _ -> Tone.NEUTRAL;
                    default -> Tone.CAUTION;
                };
        return new Remark(tone, room.brief(), room.detail());
    }

    /// Returns the effect of a failure, after which local disks cannot be copied.
    public Remark ifItFails() {
        return stranded == 0
                        || capacity.quorum() == Quorum.State.LOST
                        || capacity.quorum() == Quorum.State.UNKNOWN
                ? capacity.ifItFails()
                : new Remark(
                        Tone.CAUTION,
                        Phrase.of("health.room.stranded", stranded),
                        Phrase.of("status.fails.local", stranded));
    }
}
