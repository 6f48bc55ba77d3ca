package dev.pileus.model.repair.causes;

import dev.pileus.client.HostAddress;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import java.net.InetAddress;
import java.util.Optional;

/// The member's address is a name that its own host cannot resolve, or takes for a loopback
/// address.
final class NameWrongCause implements OutageCause {

    @Override
    public String code() {
        return "NAME_WRONG";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var name =
                member.address().filter(address -> address.ip().isEmpty()).map(HostAddress::host);
        if (member.isUp() || member.port().answers() || name.isEmpty()) {
            return Optional.empty();
        }
        // A daemon that listens on all addresses works whatever its name means there.
        return member.state()
                .filter(state ->
                        state.pid().isPresent()
                                && state.listenersAt(member.address().orElseThrow()).isEmpty())
                .map(HostState::resolved)
                .filter(meant ->
                        meant.stream().allMatch(InetAddress::isLoopbackAddress)
                                && !name.get().equals("localhost"))
                .map(meant ->
                        meant.isEmpty()
                                ? Phrase.of("diagnosis.evidence.unresolved", name.get())
                                : Phrase.of(
                                        "diagnosis.evidence.loopback",
                                        name.get(),
                                        meant.getFirst().getHostAddress()))
                .map(evidence -> found(member, evidence, name.get()));
    }
}
