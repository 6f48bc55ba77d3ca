package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;

/// Stands for the lack of evidence, and lists what was seen.
final class UnknownCause implements OutageCause {

    @Override
    public String code() {
        return "UNKNOWN";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        if (member.isUp()) {
            return Optional.empty();
        }
        var words =
                Optional.of(member.port().words())
                        .filter(text ->
                                member.port().answers()
                                        && member.version().isEmpty()
                                        && !text.isEmpty());
        var finding =
                found(member, EvidenceTexts.port(member))
                        .and(words.map(EvidenceTexts::said))
                        .and(
                                member.listed()
                                        .map(entry ->
                                                Phrase.of(
                                                        "diagnosis.evidence.listed",
                                                        entry.status(),
                                                        entry.message())))
                        .and(
                                Optional.of(member.relayed().words())
                                        .filter(text -> !text.isEmpty())
                                        .map(text -> Phrase.of("diagnosis.evidence.relayed", text)))
                        .and(Optional.of(EvidenceTexts.host(member)));
        if (member.state().isEmpty()) {
            var next = Phrase.of("diagnosis.unknown.noHost", member.name());
            var usually = Phrase.of("diagnosis.unknown.refuses", member.name());
            return Optional.of(
                    finding.withNext(
                            member.port().state() == PortReading.State.CLOSED
                                    ? new Phrase.Joined(" ", List.of(usually, next))
                                    : next));
        }
        return Optional.of(
                member.port().state() == PortReading.State.ACCEPTS
                        ? finding.withNext(Phrase.of("diagnosis.unknown.hangs", member.name()))
                        : finding);
    }
}
