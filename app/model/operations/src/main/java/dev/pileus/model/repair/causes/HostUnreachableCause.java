package dev.pileus.model.repair.causes;

import dev.pileus.model.hosts.Dial;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// Nothing responds at the member's address, neither to this computer nor to another host.
final class HostUnreachableCause implements OutageCause {

    @Override
    public String code() {
        return "HOST_UNREACHABLE";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var dials =
                cluster.witnesses().stream().flatMap(other -> other.dial(member).stream()).toList();
        boolean silentHere =
                member.port().state() == PortReading.State.SILENT && cluster.reachesMembers();
        if (member.responds()
                || !dials.stream().allMatch(Dial.SILENT::equals)
                || (!silentHere && dials.isEmpty())) {
            return Optional.empty();
        }
        var witnesses =
                cluster.witnesses().stream().filter(other -> other.dial(member).isPresent());
        return Optional.of(
                found(member, EvidenceTexts.port(member))
                        .and(Optional.of(EvidenceTexts.host(member)))
                        .and(
                                Optional.of(
                                                Phrase.of(
                                                        "diagnosis.evidence.unreached",
                                                        EvidenceTexts.names(witnesses)))
                                        .filter(_ -> !dials.isEmpty()))
                        .and(
                                Optional.of(Phrase.of("diagnosis.evidence.split"))
                                        .filter(_ -> !cluster.roster().hasLeader())));
    }
}
