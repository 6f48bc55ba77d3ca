package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import java.util.Optional;

/// The member answers, but this connection may send it no request: it leads to another member's
/// socket, or expects another certificate.
final class NotAskedCause implements OutageCause {
    @Override
    public String code() {
        return "NOT_ASKED";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var port = member.port();
        boolean unsent =
                port.state() == PortReading.State.ANSWERS
                        && port.words().isEmpty()
                        && !cluster.roster().hasLeader();
        return port.certificate()
                .filter(_ -> unsent)
                .map(shown ->
                        found(member, EvidenceTexts.port(member), Fingerprint.of(shown).shortForm())
                                .withTone(Tone.CAUTION));
    }
}
