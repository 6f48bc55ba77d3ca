package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// Another process listens at the member's address and port.
final class AddressTakenCause implements OutageCause {
    /// Process 1 holds the socket of a daemon that it starts on demand.
    private static final long SYSTEMD = 1;

    @Override
    public String code() {
        return "ADDRESS_TAKEN";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        if (member.listens() || member.state().isEmpty() || member.address().isEmpty()) {
            return Optional.empty();
        }
        var address = member.address().get();
        var state = member.state().get();
        // A daemon that has begun to listen while the host was read is no other process.
        boolean known = state.isStopped() || state.pid().isPresent();
        return state.listenersAt(address).stream()
                .filter(listener -> known && listener.pid() != SYSTEMD)
                .findFirst()
                .map(listener ->
                        found(
                                member,
                                Phrase.of(
                                        "diagnosis.evidence.listener",
                                        listener.program(),
                                        Long.toString(listener.pid()),
                                        address.toString()),
                                listener.program()));
    }
}
