package dev.pileus.model.repair.causes;

import dev.pileus.api.UpgradeWait;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.DaemonLog;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The member serves nothing until all members have the same version. An ordinary start gives the
/// same 503.
final class AwaitsUpdateCause implements OutageCause {
    private static final String WAITS = "Wait for other cluster";
    private static final Pattern PROGRESS =
            Pattern.compile(WAITS + "|Failed connecting to global database");

    @Override
    public String code() {
        return "AWAITS_UPDATE";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        return evidence(member).map(evidence -> found(member, evidence).withTone(Tone.CAUTION));
    }

    /// Returns whether the member waits for older ones. Newer LXD also waits, to "align", if it is
    /// the older one itself.
    static boolean isAhead(MemberReading member) {
        return evidence(member).isPresent()
                && logged(member).filter(line -> line.text().contains("align")).isEmpty();
    }

    private static Optional<DaemonLog.Entry> logged(MemberReading member) {
        // Incus repeats the line every minute, but LXD may log it only once.
        boolean starting = member.port().state() == PortReading.State.STARTING;
        return member.state()
                .filter(_ -> member.listens())
                .map(HostState::log)
                .flatMap(log -> starting ? log.newest(PROGRESS) : log.recent(PROGRESS))
                .filter(line -> line.text().contains(WAITS));
    }

    private static Optional<Phrase> evidence(MemberReading member) {
        if (member.version().isPresent()) {
            return Optional.empty();
        }

        return Stream.of(member.port(), member.relayed())
                .map(PortReading::words)
                .filter(UpgradeWait::isRefusal)
                .findFirst()
                .map(EvidenceTexts::said)
                .or(() -> logged(member).map(line -> EvidenceTexts.logged(member, line)));
    }
}
