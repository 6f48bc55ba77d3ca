package dev.pileus.model.repair.diagnosis;

import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.ConnectionEvidence;
import dev.pileus.model.repair.evidence.EvidenceRun;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Diagnoses the cluster of a connection, which no server need have answered. It changes nothing.
/// All methods block. Thread-safe.
public record DiagnosisService(Sources sources, Hosts hosts) {
    /// Limits a whole diagnosis, however many members are silent.
    public static final Duration TIMEOUT = EvidenceRun.MEMBER_TIMEOUT.multipliedBy(2);

    /// Returns the service with the cluster's saved host access, if there is any.
    public static DiagnosisService of(Sources sources) {
        return of(
                sources,
                SavedHosts.duringOutage(sources.connection(), sources.book().directory())
                        .settings());
    }

    public static DiagnosisService of(Sources sources, HostSettings settings) {
        return new DiagnosisService(sources, Hosts.of(sources.connection().route(), settings));
    }

    /// Asks all members, and the hosts of those that are down.
    ///
    /// @param wanted selects, by name, the members whose hosts are read in any case
    /// @param progress receives incomplete diagnoses, a few times a second and on the calling
    ///   thread
    public ClusterDiagnosis diagnose(Predicate<String> wanted, Consumer<ClusterDiagnosis> progress)
            throws InterruptedException {
        var source =
                new ConnectionEvidence(
                        sources.connection(), hosts, sources.book().directory(), sources.clock());
        var evidence =
                new EvidenceRun(source, wanted, sources.clock())
                        .run(
                                TIMEOUT,
                                partial -> progress.accept(ClusterDiagnosis.of(partial, false)));
        return ClusterDiagnosis.of(evidence, true);
    }

    /// Asks all members and one member's host, for a plan.
    ///
    /// @throws FailedException after an interrupt, with the interrupt flag set
    public ClusterEvidence evidence(String member) {
        try {
            return diagnose(member::equals, _ -> {}).evidence();
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new FailedException(Phrase.of("plan.result.interrupted"));
        }
    }
}
