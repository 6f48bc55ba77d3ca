package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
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
            return Optional.of(finding.withNext(withoutHost(member, cluster)));
        }
        return Optional.of(
                member.port().state() == PortReading.State.ACCEPTS
                        ? finding.withNext(Phrase.of("diagnosis.unknown.hangs", member.name()))
                        : finding);
    }

    private static Phrase withoutHost(MemberReading member, ClusterEvidence cluster) {
        var sentences = new ArrayList<Phrase>();
        if (member.port().state() == PortReading.State.CLOSED) {
            sentences.add(Phrase.of("diagnosis.unknown.refuses", member.name()));
        }
        if (CertificateDiffersCause.suggestsReinstallation(member, cluster)) {
            sentences.add(Phrase.of("diagnosis.unknown.reinstalled", member.name()));
        }
        if (cluster.roster().reports().onIncusOs()) {
            sentences.add(Phrase.of("diagnosis.unknown.incusOs", member.name()));
        } else if (member.host().equals(HostReading.NO_ACCESS)) {
            sentences.add(Phrase.of("diagnosis.unknown.noHost", member.name()));
        } else {
            sentences.add(Phrase.of("diagnosis.unknown.hostUnread", member.name()));
        }
        return new Phrase.Joined(" ", sentences);
    }
}
