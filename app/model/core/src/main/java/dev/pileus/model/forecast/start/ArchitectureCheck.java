package dev.pileus.model.forecast.start;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.ProcessorArchitectures;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.stream.Stream;

/// Finds a target of another architecture, which only a move to a named member can have.
record ArchitectureCheck(ClusterImage image) implements StartCheck {
    @Override
    public Stream<Cause> check(Arrival arrival) {
        var needed = arrival.instance().architecture();
        return image.member(arrival.target()).stream()
                .filter(one -> !ProcessorArchitectures.runs(one.member().architecture(), needed))
                .map(_ -> Cause.certain(Hazard.ARCHITECTURE, needed));
    }
}
