package dev.pileus.model.repair.wayout;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanReadingRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.repair.diagnosis.DiagnosisService;

/// Restarts a member's daemon through the host access.
@JsonTypeName("restart-daemon")
public record DaemonRestartRequest(String member) implements PlanReadingRequest<DaemonRestartPlan> {

    @Override
    public Subject subject() {
        return new Entity.Member(member);
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, new Entity.Console()).on(member);
    }

    @Override
    public DaemonRestartPlan read(Sources sources, ClusterImage image) {
        return DaemonRestartPlan.read(DiagnosisService.of(sources), member);
    }

    @Override
    public boolean plansRemainder() {
        return true;
    }
}
