package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.warnings.WarningChange;
import java.util.List;

/// Acknowledges or deletes warnings of the servers.
///
/// @param uuids at least one
@JsonTypeName("warning")
public record WarningRequest(WarningChange.Kind kind, List<String> uuids) implements ChangeRequest {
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
    public boolean needsAdministrator() {
        return true;
    }

    @Override
    public WarningChange draft(ClusterImage image, PlanningContext context) {
        return WarningChange.of(kind, uuids, image, context.commands(image));
    }
}
