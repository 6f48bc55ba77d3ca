package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;

/// The daemon answers, but too few voters work. The fault is that of other members.
final class AwaitsQuorumCause implements OutageCause {

    @Override
    public String code() {
        return "AWAITS_QUORUM";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var missing = OutageCauses.missingVoters(cluster);
        if (missing.isEmpty()
                || !member.listens()
                || member.port().state() == PortReading.State.ACCEPTS) {
            return Optional.empty();
        }
        var evidence =
                Phrase.of("diagnosis.evidence.quorum", cluster.majority(), cluster.voters().size());
        return Optional.of(
                found(member, evidence, EvidenceTexts.names(missing.stream()))
                        .withTone(Tone.NEUTRAL));
    }
}
