package dev.pileus.model.repair.wayout;

import dev.pileus.model.change.StepPlan;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A repair that a diagnosis allows. None of them gives up a member or its data.
///
/// @param members those that it starts or restarts, gives a certificate, or no longer waits for
/// @param recommended false if it helps only after other work, or has a price that may be avoidable
public record WayOut(Kind kind, List<String> members, boolean recommended) {
    public WayOut {
        members = List.copyOf(members);
    }

    /// The repairs, the least harmful first.
    public enum Kind {
        START,
        RESTART,
        CERTIFICATE,
        UPDATE
    }

    /// Returns the ways out of a complete diagnosis: the recommended ones, and then the others.
    public static List<WayOut> of(ClusterDiagnosis diagnosis) {
        if (!diagnosis.complete()) {
            return List.of();
        }
        return Stream.of(
                        DaemonStartPlan.offers(diagnosis),
                        DaemonRestartPlan.offers(diagnosis),
                        CertificateRepairPlan.offer(diagnosis).stream(),
                        UpdateContinuationPlan.offer(diagnosis).stream())
                .flatMap(ways -> ways)
                .sorted(Comparator.comparing(way -> !way.recommended))
                .toList();
    }

    /// Returns the text of its button.
    public Phrase title() {
        return Phrase.of("diagnosis.way." + kind, names());
    }

    /// Says when to take it, and what it costs.
    public Phrase hint() {
        return Phrase.of("diagnosis.way." + kind + ".hint", names());
    }

    Phrase names() {
        return Phrase.firstOf(members, 4, ", ");
    }

    boolean isOfferedBy(ClusterDiagnosis diagnosis) {
        return of(diagnosis).stream()
                .anyMatch(way -> way.kind == kind && way.members.equals(members));
    }

    /// Computes the plan from the diagnosis that has offered this way. Blocks if hosts remain to be
    /// read.
    public StepPlan plan(DiagnosisService service, ClusterDiagnosis diagnosis)
            throws InterruptedException {
        var hosts =
                members.stream()
                        .flatMap(name -> diagnosis.member(name).stream())
                        .map(member -> member.reading().host());
        var current =
                hosts.anyMatch(HostReading.UNASKED::equals)
                        ? service.diagnose(members::contains, _ -> {})
                        : diagnosis;
        var steps = new HostRepairSteps(this, service, current);
        return switch (kind) {
            case START -> new DaemonStartPlan(steps);
            case RESTART -> DaemonRestartPlan.read(service, members.getFirst());
            case CERTIFICATE -> CertificateRepairPlan.of(steps);
            case UPDATE -> new UpdateContinuationPlan(steps);
        };
    }
}
