package dev.pileus.model.internal.diagnosis.causes;

import dev.pileus.api.UpgradeWait;
import dev.pileus.model.internal.diagnosis.evidence.ClusterEvidence;
import dev.pileus.model.internal.diagnosis.evidence.MemberReading;
import dev.pileus.model.internal.diagnosis.evidence.PortReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The member has a newer version than others, and serves nothing until they have it too. An
/// ordinary start gives the same 503.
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

    static boolean waits(MemberReading member) {
        return evidence(member).isPresent();
    }

    private static Optional<Phrase> evidence(MemberReading member) {
        if (member.version().isPresent()) {
            return Optional.empty();
        }
        // Incus and LXD repeat the line every minute.
        return Stream.of(member.port(), member.relayed())
                .map(PortReading::words)
                .filter(UpgradeWait::isRefusal)
                .findFirst()
                .map(EvidenceTexts::said)
                .or(() ->
                        member.state()
                                .filter(_ -> member.listens())
                                .flatMap(state -> state.log().recent(PROGRESS))
                                .filter(line -> line.text().contains(WAITS))
                                .map(line -> EvidenceTexts.logged(member, line)));
    }
}
