package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import java.util.Optional;

/// The daemon runs, but has not opened the member's address, as when that came after its start.
final class NotListeningCause implements OutageCause {

    @Override
    public String code() {
        return "NOT_LISTENING";
    }

    @Override
    public boolean isSymptom() {
        return true;
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var address = member.address().filter(known -> known.ip().isPresent());
        return member.state()
                .filter(_ -> !member.isUp() && member.port().state() == PortReading.State.CLOSED)
                .filter(state ->
                        address.filter(known -> state.listenersAt(known).isEmpty()).isPresent())
                .flatMap(HostState::process)
                .filter(HostState.DaemonProcess::hasStarted)
                .map(_ ->
                        found(member, EvidenceTexts.port(member))
                                .and(Optional.of(EvidenceTexts.host(member))));
    }
}
