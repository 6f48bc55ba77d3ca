package dev.pileus.model.definitions.warnings;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.util.List;

/// Acknowledges or deletes warnings of the servers.
///
/// @param uuids at least one
@JsonTypeName("warning")
public record WarningRequest(WarningChange.Kind kind, List<String> uuids) implements PlanRequest {
    /// Creates the request for at least one warning.
    ///
    /// @throws IllegalArgumentException if no warning is named
    public WarningRequest {
        uuids = List.copyOf(uuids);
        if (uuids.isEmpty()) {
            throw new IllegalArgumentException("No warning is named");
        }
    }

    @Override
    public Entity subject() {
        return Entity.of(uuids.stream().<Entity>map(Entity.Warning::new).toList()).orElseThrow();
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, subject());
    }

    @Override
    public WarningChange draft(PlanFacts facts) {
        return WarningChange.of(kind, uuids, facts.image(), facts.commands());
    }

    @Override
    public boolean plansRemainder() {
        return false;
    }
}
