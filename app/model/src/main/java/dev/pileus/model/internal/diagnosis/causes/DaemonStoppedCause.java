package dev.pileus.model.internal.diagnosis.causes;

import dev.pileus.model.internal.diagnosis.evidence.ClusterEvidence;
import dev.pileus.model.internal.diagnosis.evidence.DaemonUnit;
import dev.pileus.model.internal.diagnosis.evidence.HostState;
import dev.pileus.model.internal.diagnosis.evidence.MemberReading;
import java.util.Optional;
import java.util.regex.Pattern;

/// The host answers, and no daemon runs there.
final class DaemonStoppedCause implements OutageCause {
    private static final Pattern ERROR = Pattern.compile("^(Error|pileus|panic): ");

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
        var finding =
                found(member, EvidenceTexts.host(member))
                        .and(state.fatal(ERROR).map(line -> EvidenceTexts.logged(member, line)));
        return Optional.of(
                finding.withCommand(state.unit().map(DaemonUnit::startCommand).orElse("")));
    }
}
