package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;

/// The member's daemon listens, but all connections between its host and the others fail in one
/// direction or both.
final class CutOffCause implements OutageCause {

    @Override
    public String code() {
        return "CUT_OFF";
    }

    @Override
    public boolean isSymptom() {
        return true;
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        if (member.isUp() || !member.listens()) {
            return Optional.empty();
        }
        var outward =
                member.state().isEmpty()
                        ? List.<MemberReading>of()
                        : cluster.members().stream()
                                .filter(other -> other.responds() && member.dial(other).isPresent())
                                .toList();
        if (outward.stream().anyMatch(MemberReading::listens)
                && outward.stream().noneMatch(other -> reaches(member, other))) {
            return Optional.of(
                    found(
                            member,
                            Phrase.of(
                                    "diagnosis.evidence.unreaching",
                                    EvidenceTexts.names(outward.stream()))));
        }
        var inward =
                cluster.witnesses().stream()
                        .filter(other -> other.dial(member).isPresent())
                        .toList();
        return inward.isEmpty() || inward.stream().anyMatch(other -> reaches(other, member))
                ? Optional.empty()
                : Optional.of(
                        found(
                                member,
                                Phrase.of(
                                        "diagnosis.evidence.unreached",
                                        EvidenceTexts.names(inward.stream()))));
    }

    /// A refusal comes from the other host if nothing listens there, and otherwise from a firewall.
    private static boolean reaches(MemberReading from, MemberReading to) {
        return switch (from.dial(to).orElseThrow()) {
            case OPEN -> true;
            case REFUSED -> !to.listens() || to.port().state() != PortReading.State.SERVES;
            case SILENT -> false;
        };
    }
}
