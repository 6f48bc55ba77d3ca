package dev.pileus.model.internal.forecast.start;

import dev.pileus.model.internal.forecast.ProcessorArchitectures;
import dev.pileus.model.internal.forecast.start.StartRisk.Cause;
import dev.pileus.model.store.ClusterImage;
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
