package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// The daemon's process exists, but is suspended, or has long stopped to answer connections.
final class DaemonHungCause implements OutageCause {

    @Override
    public String code() {
        return "DAEMON_HUNG";
    }

    @Override
    public boolean isSymptom() {
        return true;
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var process =
                member.state().flatMap(HostState::process).filter(_ -> !member.isUp()).orElse(null);
        if (process == null) {
            return Optional.empty();
        }
        var pid = Long.toString(process.pid());
        if (process.isSuspended()) {
            return Optional.of(
                    found(member, Phrase.of("diagnosis.evidence.suspended", pid))
                            .withNext(Phrase.of("diagnosis.hung.resume", member.name()))
                            .withCommand("kill -CONT " + pid));
        }
        // Without a quorum, a sound daemon may be just as deaf.
        return process.hasStarted()
                        && cluster.roster().hasLeader()
                        && member.port().state() == PortReading.State.ACCEPTS
                ? Optional.of(
                        found(member, EvidenceTexts.port(member))
                                .and(Optional.of(EvidenceTexts.host(member))))
                : Optional.empty();
    }
}
