package dev.pileus.model.shutdown;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import java.time.Duration;
import java.util.List;

/// Ends a shutdown, whether or not that was completed: brings the members back, and starts what
/// ran.
///
/// @param waitSeconds how long it waits for the members, and as long again for their storage
@JsonTypeName("cluster.startup")
public record StartupRequest(int waitSeconds) implements PlanRequest {
    /// Allows for servers that test their hardware for minutes before they boot.
    public static final StartupRequest USUAL = new StartupRequest(300);

    public StartupRequest {
        if (waitSeconds < 0) {
            throw new IllegalArgumentException("The time to wait is negative");
        }
    }

    @Override
    public Subject subject() {
        return new Entity.Console();
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of(Site.NEED);
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, subject());
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        return StartupPlan.of(Duration.ofSeconds(waitSeconds), facts);
    }

    @Override
    public boolean plansRemainder() {
        return true;
    }
}
