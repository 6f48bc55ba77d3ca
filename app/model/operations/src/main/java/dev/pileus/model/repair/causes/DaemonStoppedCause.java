package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.DaemonUnit;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// The host answers, and no daemon runs there.
final class DaemonStoppedCause implements OutageCause {
    @Override
    public String code() {
        return "DAEMON_STOPPED";
    }

    @Override
    public boolean isSymptom() {
        return true;
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var state =
                member.state()
                        .filter(HostState::isStopped)
                        .filter(_ -> !member.isUp() && !member.port().answers())
                        .orElse(null);
        if (state == null) {
            return Optional.empty();
        }
        var failure = state.unit().filter(DaemonUnit::hasFailed).map(DaemonUnit::exitStatus);
        var finding =
                found(member, EvidenceTexts.host(member))
                        .and(failure.map(status -> Phrase.of("diagnosis.evidence.failed", status)))
                        .and(
                                member.fatal(StartFailsCause.ERROR)
                                        .map(line -> EvidenceTexts.logged(member, line)));
        return Optional.of(
                finding.withCommand(state.unit().map(DaemonUnit::startCommand).orElse("")));
    }
}
