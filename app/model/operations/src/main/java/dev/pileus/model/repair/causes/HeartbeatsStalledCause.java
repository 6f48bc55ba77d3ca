package dev.pileus.model.repair.causes;

import dev.pileus.api.ClusterMember;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;

/// The leader serves, but records no heartbeats. A hung member causes that under any leader, so the
/// members that are down come first.
final class HeartbeatsStalledCause implements OutageCause {

    @Override
    public String code() {
        return "HEARTBEATS_STALLED";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        if (!member.stalled()
                || !member.isUp()
                || member.listed().filter(ClusterMember::isLeader).isEmpty()) {
            return Optional.empty();
        }
        var finding = found(member, Phrase.of("health.heartbeats.evidence")).withTone(Tone.CAUTION);
        var down = cluster.members().stream().filter(other -> !other.isUp()).toList();
        return Optional.of(
                down.isEmpty()
                        ? finding
                        : finding.withNext(
                                Phrase.of(
                                        "diagnosis.stalled.others",
                                        member.name(),
                                        EvidenceTexts.names(down.stream()))));
    }
}
