package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.DaemonUnit;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// The host answers, and no daemon runs there.
final class DaemonStoppedCause implements OutageCause {
    /// Success, and SIGTERM as a signal and as the exit code of Java.
    private static final Set<String> ORDERLY = Set.of("0", "15", "143");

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
        var failure =
                state.unit()
                        .map(DaemonUnit::exitStatus)
                        .filter(status -> !ORDERLY.contains(status));
        var finding =
                found(member, EvidenceTexts.host(member))
                        .and(failure.map(status -> Phrase.of("diagnosis.evidence.failed", status)))
                        .and(member.fatal(ERROR).map(line -> EvidenceTexts.logged(member, line)));
        return Optional.of(
                finding.withCommand(state.unit().map(DaemonUnit::startCommand).orElse("")));
    }
}
