package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.LogFilter;
import dev.pileus.model.text.Tone;
import java.util.Optional;

/// The member serves, but cannot use a pool or network, as when the disk of a pool is missing.
final class UnavailableCause implements OutageCause {

    @Override
    public String code() {
        return "RESOURCE_UNAVAILABLE";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        return cluster.roster().reports().unavailable().stream()
                .filter(warning -> member.isUp() && warning.location().equals(member.name()))
                .findFirst()
                .map(warning ->
                        found(member, EvidenceTexts.said(LogFilter.text(warning.lastMessage())))
                                .withTone(Tone.CAUTION));
    }
}
