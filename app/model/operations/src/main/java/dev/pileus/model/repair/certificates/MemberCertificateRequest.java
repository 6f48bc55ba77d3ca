package dev.pileus.model.repair.certificates;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import java.util.List;

/// Renews a member's `server.crt` and `server.key`, or finishes an interrupted renewal.
@JsonTypeName("member-certificate")
public record MemberCertificateRequest(String member) implements PlanRequest {

    /// Adds what the request needs, for a caller that has already asked the members.
    public PlanFacts facts(PlanFacts known, DiagnosisService service, ClusterEvidence evidence) {
        return known.with(new HostNeed(member), new Reading(service, evidence));
    }

    @Override
    public Subject subject() {
        return new Entity.Member(member);
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of(new HostNeed(member));
    }

    /// Occupies all members, since each must learn the certificate and keep the quorum meanwhile.
    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, new Entity.Console()).on(facts.image().memberNames());
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        var reading = facts.get(new HostNeed(member));
        return MemberCertificatePlan.of(
                member, reading.service(), reading.evidence(), facts.image());
    }

    @Override
    public boolean plansRemainder() {
        return true;
    }

    private record Reading(DiagnosisService service, ClusterEvidence evidence) {}

    /// An answer from each member, and the state of this member's host. The member list would not
    /// do: it shows a daemon that the others refuse as Online.
    private record HostNeed(String member) implements Need<Reading> {
        @Override
        public Reading read(Sources sources, ClusterImage image) {
            var service = DiagnosisService.of(sources);
            return new Reading(service, service.evidence(member));
        }
    }
}
