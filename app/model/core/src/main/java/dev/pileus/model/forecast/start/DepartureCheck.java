package dev.pileus.model.forecast.start;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Finds what keeps an instance from leaving its member.
///
/// @param untrusted the members whose requests the others refuse
/// @param requested whether the console requests the move. An evacuation ignores stored backups
record DepartureCheck(
        ClusterImage image,
        Availability.Lookup availability,
        List<String> untrusted,
        boolean requested)
        implements StartCheck {
    @Override
    public boolean coversCopy() {
        return true;
    }

    @Override
    public boolean concerns(Arrival arrival) {
        return arrival.moves() && (!untrusted.isEmpty() || check(arrival).findAny().isPresent());
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        var instance = arrival.instance();
        var source = instance.location();
        boolean restores = image.isInMaintenance(arrival.target());
        var causes = new ArrayList<Cause>();
        if ((requested || restores) && StoredBackups.of(image).pin(instance)) {
            causes.add(Cause.certain(Hazard.BACKUPS, ""));
        }
        // A member that is restored requests the moves itself.
        if (restores && untrusted.contains(arrival.target())) {
            causes.add(Cause.certain(Hazard.UNTRUSTED, arrival.target()));
        }
        // A rescue does not involve the source.
        if (image.member(source).filter(MemberImage::answers).isPresent()) {
            if (untrusted.contains(source)) {
                causes.add(Cause.certain(Hazard.UNTRUSTED, source));
            }
            availability
                    .lostRootPool(source, instance.expandedDevices())
                    .filter(_ -> !RootDisks.shared(image).test(instance))
                    .ifPresent(pool -> causes.add(Cause.certain(Hazard.SOURCE_POOL, pool, source)));
        }
        return causes.stream().map(Cause::duringCopy);
    }
}
