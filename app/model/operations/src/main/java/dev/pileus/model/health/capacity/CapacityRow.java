package dev.pileus.model.health.capacity;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/// A line of the capacity table: a failure domain, or a member if all are in one domain.
///
/// @param load the load average per processor, above 1 when processes wait; empty if not reported
/// @param overloaded the members whose own load is above 1
public record CapacityRow(DomainCapacity capacity, OptionalDouble load, List<String> overloaded) {
    public CapacityRow {
        overloaded = List.copyOf(overloaded);
    }

    public static CapacityRow of(DomainCapacity capacity, ClusterImage image) {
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
                overloaded);
    }
}
